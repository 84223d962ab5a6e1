import Basics
import JSON
import Weaviate

/// What the replicas of one object say about it; a replica that never had it is in no list.
struct ReplicaStates {
  enum Kind {
    case alike
    /// A read at ALL gives every replica the right version.
    case lag
    /// Only the user can tell which replica is right.
    case conflict
  }

  let id: String
  /// By service, the time of the version that it holds, in milliseconds since 1970.
  private(set) var writes: [String: Int] = [:]
  /// By service, the time of its delete; 0 after a REST batch delete, or a restart that erased it.
  private(set) var deletes: [String: Int] = [:]
  /// By service, the content of what it holds, once that is read.
  private(set) var versions: [String: ObjectVersion] = [:]
  /// Whether a replica of its shard never had it.
  var isLacked: Bool = false
  /// The services that are known to have missed nothing; none if that is unknown.
  var reliable: [String] = []

  var holders: [String] { writes.keys.sorted() }
  var deleters: [String] { deletes.keys.sorted() }
  var lastWrite: Int { writes.values.max() ?? 0 }
  var lastDelete: Int { deletes.values.max() ?? 0 }

  init(id: String) { self.id = id }

  /// Adds the answer of one replica.
  mutating func add(_ digest: ReplicaDigest, of service: String) {
    switch digest {
    case .held(let time): writes[service] = time
    case .deleted(let time): deletes[service] = time
    case .neverHeld: break
    }
  }

  /// Sets what a holder has; nil if its object is gone, as after its expiry.
  mutating func set(_ version: ObjectVersion?, of service: String) {
    (versions[service], writes[service]) = (version, version?.written)
    if version == nil { deletes[service] = 0 }
  }

  /// The holders with the same content.
  var holdersByContent: [[String]] {
    Dictionary(grouping: holders) { versions[$0]?.parts }.values.sorted { $0[0] < $1[0] }
  }

  /// A holder of the newest version, if at least half have its content, and the others are older.
  var leadingHolder: String? {
    let newest: [[String]] = holdersByContent.filter { $0.contains { writes[$0] == lastWrite } }
    guard newest.count == 1, newest[0].count * 2 >= writes.count else { return nil }
    return newest[0].first { writes[$0] == lastWrite }
  }

  var kind: Kind {
    guard !writes.isEmpty else { return .alike }
    guard deletes.isEmpty, let leader = leadingHolder else { return .conflict }
    // A batch of references can make a stale copy the newest, which at factor 2 looks like lag.
    let witnesses = holders.filter(reliable.contains).map { versions[$0]?.parts }
    guard witnesses.isEmpty || witnesses.contains(versions[leader]?.parts) else { return .conflict }
    return isLacked || holdersByContent.count > 1 ? .lag : .alike
  }

  /// Whether a client's read would replace one version by another, whatever the strategy is.
  var yieldsToRead: Bool {
    holdersByContent.count > 1 && Set(writes.values).count > 1
  }

  /// What the replicas have, in one phrase for each version, with a service that has it.
  var facts: [(service: String, phrase: String)] {
    let names: [String] = Set(versions.values.flatMap(\.parts.keys)).sorted().filter { name in
      Set(versions.values.map { $0.parts[name] }).count > 1
    }
    let held = holdersByContent.enumerated().map { index, services -> (String, String) in
      let present: [String] = names.filter { versions[services[0]]?.parts[$0] != nil }
      let absent: [String] = names.filter { !present.contains($0) }
      let parts: [String] =
        (present.isEmpty ? [] : ["version \(index + 1) of \(present.listed(max: 4))"])
        + (absent.isEmpty ? [] : ["without \(absent.listed(max: 4))"])
      let phrase: String = (["held by \(services.listed(max: 9))"] + parts).joined(separator: "; ")
      return (services[0], phrase)
    }
    return held + deleters.prefix(1).map { ($0, "deleted on \(deleters.listed(max: 9))") }
  }
}

/// What one replica knows about one id; the public API gives 404 for the last two alike.
enum ReplicaDigest: Equatable {
  case held(time: Int)
  case deleted(time: Int)
  case neverHeld

  /// The answers in a response of `_digest`, in the order of the ids; nil unless each id has one.
  static func all(in body: [UInt8], for ids: [String]) -> [ReplicaDigest]? {
    var byID: [String: ReplicaDigest] = [:]
    for row in JSONValue(body)?.elements ?? [] {
      guard let id = row["ID"]?.string, let isDeleted = row["Deleted"]?.bool,
        let time = row["UpdateTime"]?.integer, (row["Err"]?.string ?? "").isEmpty
      else { return nil }
      if isDeleted {
        byID[id.lowercased()] = .deleted(time: max(0, time))
      } else {
        byID[id.lowercased()] = time > 0 ? .held(time: time) : .neverHeld
      }
    }
    let digests: [ReplicaDigest] = ids.compactMap { byID[$0] }
    return digests.count == ids.count ? digests : nil
  }
}
