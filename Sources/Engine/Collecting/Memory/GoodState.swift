import Docker
import Findings

/// The files, image and behaviour of one service at a time when nothing was wrong with it.
struct GoodState: Codable, Equatable, Sendable {
  /// A keyed hash of its resolved settings, mounted files and image; equal states have the same.
  var identity: UInt64
  /// The key in `ProjectMemory.texts` of each file, by its path in the project.
  var files: [String: String]
  var container: String
  var image: String
  var imageID: String
  /// What stays the same when an unchanged image is built again.
  var imageContent: String
  /// The volumes and host paths to which it could write.
  var mounts: [String]
  var behaviour: UsualActivity
  var firstSeen: Timestamp
  var lastSeen: Timestamp
  /// Whether the service has shown work, and not merely no fault.
  var isProven: Bool
  /// Whether it had run to its end, as a job does; nil if unknown.
  var hasEnded: Bool?
  /// For each service that was seen to fail since, the changes that the stack had at that time.
  var failures: [String: Set<UInt64>]?
  /// The version of a published image, or the packages of a built one; nil where that is not known.
  var version: String?
  var contents: ImageContents?
}

/// The good states of one project's services; one file of the store.
struct ProjectMemory: Codable, Equatable, Sendable {
  static let schemaPrefix: String = "logtriage.good-states/"
  static let schema: String = schemaPrefix + "3"
  /// States that were not used for so many seconds are deleted.
  static let maxSeconds: Double = 30 * 86_400
  private static let maxStates = 3
  /// A service that never shows work is compared with a state that has lasted so many seconds.
  private static let lastingSeconds = 86_400.0

  var schema: String = Self.schema
  /// Nil where version 0.3.0 wrote the texts, which then have e-mail addresses and the like.
  var coversPersonalData: Bool? = true
  /// That of the key of its hashes.
  var fingerprint: UInt64?
  var project: String
  var folder: String
  /// The oldest first.
  var services: [String: [GoodState]] = [:]
  /// The files of all states as ``SealedText``, each text once.
  var texts: [String: String] = [:]

  /// The stored form of a present state, and the best state before it.
  func states(of service: String, around identity: UInt64) -> (same: GoodState?, before: GoodState?)
  {
    let all = services[service] ?? []
    let earlier = all.prefix { $0.identity != identity }
    let lasting = earlier.last {
      $0.isProven || $0.lastSeen.seconds(since: $0.firstSeen) >= Self.lastingSeconds
    }
    return (all.dropFirst(earlier.count).first, lasting ?? earlier.first)
  }

  /// Adds a state; a return to an earlier one forgets those between, which were given up.
  mutating func add(_ state: GoodState, of service: String) {
    var state = state
    let (same, before) = states(of: service, around: state.identity)
    if let same {
      if same.hasEnded == true { state.hasEnded = true }
      (state.firstSeen, state.isProven) = (same.firstSeen, same.isProven || state.isProven)
      state.behaviour.add(same.behaviour)
    }
    var kept = Array((services[service] ?? []).prefix { $0.identity != state.identity })
    while kept.count >= Self.maxStates, let oldest = kept.firstIndex(where: { $0 != before }) {
      kept.remove(at: oldest)
    }
    services[service] = kept + [state]
  }

  /// Notes a failure in the states with which a later edit will be compared.
  ///
  /// An earlier note stays while its changes do, since the later ones then did not begin the failure.
  mutating func addFailure(of failing: String, with changes: Set<UInt64>) {
    for (name, states) in services {
      for index in states.indices.dropFirst(states.lastIndex(where: \.isProven) ?? 0) {
        services[name]?[index].failures = (states[index].failures ?? [:])
          .merging([failing: changes]) { earlier, now in earlier.isSubset(of: now) ? earlier : now }
      }
    }
  }

  /// Forgets the states that a proven one has replaced so long ago that they have expired.
  mutating func dropExpired(at now: Timestamp) {
    services = services.mapValues { states in
      let settled = states.lastIndex { state in
        state.isProven && now.seconds(since: state.firstSeen) > Self.maxSeconds
      }
      return Array(states.dropFirst(settled ?? 0))
    }
  }

  /// Keeps exactly the texts that a state needs.
  mutating func keepTexts(adding new: [String: SealedText]) {
    let used = Set(services.values.joined().flatMap(\.files.values))
    texts = texts.merging(new.mapValues(\.text)) { $1 }.filter { used.contains($0.key) }
  }
}
