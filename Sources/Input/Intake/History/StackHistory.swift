import Essentials
package import Findings

/// `history.json` of a bundle: the evidence that earlier looks at a running stack have kept.
package struct StackHistory: Sendable, Codable {
  /// What was done to a service when its failures ended; later edits hide that in the files.
  package struct Ending: Equatable, Sendable, Codable {
    package let service: String
    package let time: Timestamp
    package let text: String
    /// Whether `fix --apply` did it; the time is then that of its diagnosis.
    package let isRepair: Bool
    /// Nil unless the repair is known to have worked although the log cannot show that.
    package var resolution: Resolution?

    package init(of service: String, at time: Timestamp, _ text: String, isRepair: Bool = false) {
      self.service = service
      self.time = time
      self.text = text
      self.isRepair = isRepair
    }
  }

  /// The fact that the errors of some services up to a time are resolved.
  ///
  /// The user has confirmed a repair, or a migration has succeeded outside of the service's log.
  package struct Resolution: Equatable, Sendable, Codable {
    package let services: [String]
    package let time: Timestamp

    package init(of services: [String], until time: Timestamp) {
      self.services = services
      self.time = time
    }
  }

  package var logs: [KeptLog] = []
  package var sightings: [Sighting] = []
  package var endings: [Ending] = []

  package static let name: String = "history.json"
  package static let schema: String = "logtriage.history/2"
  /// The most entries of each list.
  package static let maxCount: Int = 100

  package init() {}

  package var isEmpty: Bool { logs.isEmpty && sightings.isEmpty && endings.isEmpty }

  /// Keeps what concerns some services in a period; a missing bound is open.
  package mutating func select(
    since: Timestamp? = nil, until: Timestamp? = nil, isWanted: (_ service: String) -> Bool
  ) {
    func isChosen(_ service: String, _ first: Timestamp, _ last: Timestamp) -> Bool {
      isWanted(service) && since ?? last <= last && first <= until ?? first
    }
    logs = logs.filter { log in isChosen(log.service, log.start, log.activity.end ?? log.seen) }
    sightings = sightings.filter { seen in isChosen(seen.service, seen.first, seen.last) }
    endings = endings.filter { ending in isChosen(ending.service, ending.time, ending.time) }
  }

  /// Whether a repair has resolved what a service logged at a time.
  package func isResolved(_ service: String, at time: Timestamp?) -> Bool {
    guard let time else { return false }
    return endings.compactMap(\.resolution).contains { resolution in
      resolution.services.contains(service) && time <= resolution.time
    }
  }

  /// The times at which reports first found each cause of the failures of a service.
  ///
  /// A later look at the same cause may already see the failures of its repair.
  package func diagnoses(of service: String, behind servers: [String] = []) -> [Timestamp] {
    let explained = sightings.filter { seen in seen.causeID != nil && seen.statedSize == nil }
    let firstLooks = explained.filter { seen in
      (seen.service == service || seen.front == service || servers.contains(seen.service))
        && !explained.contains { earlier in
          earlier.causeID == seen.causeID && earlier.first < seen.first
            && seen.first.seconds(since: earlier.last) <= Sighting.tolerance
        }
    }
    return firstLooks.map(\.first)
  }

  package mutating func dropImplausible() {
    logs = logs.suffix(Self.maxCount).filter(\.isPlausible)
    sightings = sightings.suffix(Self.maxCount).filter(\.isPlausible)
    endings = endings.suffix(Self.maxCount)
  }

  // MARK: The file

  /// Whether a text begins like this file.
  static func begins(_ text: Substring) -> Bool { text.prefix(80).contains("\"\(schema)\"") }

  /// Reads the file; nil if it is damaged.
  package init?(json bytes: [UInt8]) {
    guard let file = try? JSONDecoder().decode(Self.self, from: Data(bytes)) else { return nil }
    self = file
    dropImplausible()
  }

  /// The file's bytes, with `schema` first.
  package var json: [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = .withoutEscapingSlashes
    let members = ((try? encoder.encode(self)) ?? Data()).dropFirst()
    return Array("{\"schema\":\"\(Self.schema)\",".utf8) + members + [UInt8(ascii: "\n")]
  }
}
