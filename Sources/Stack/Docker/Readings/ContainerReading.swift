package import Findings

/// What stands still in a running container, what it uses up, and who uses it.
///
/// Bundles store it. It holds no argument of a process and no statement; nil means not observed.
package struct ContainerReading: Codable, Equatable, Sendable {
  package var processes: ProcessStates?
  /// The processes and threads, where they have a limit.
  package var tasks: LimitUse?
  /// The share of the time in which it was held at its CPU limit.
  package var throttledPercent: Int?
  package var memory: LimitUse?
  package var files: OpenFiles?
  package var connections: ConnectionCounts?
  /// The resources of which the second sample showed more in use.
  package var climbing: [Resource]?
  package var silence: Silence?
  package var answer: QueryAnswer?
  /// Why a server that `--exec` should ask has no `answer`.
  package var missingAnswer: MissingAnswer?

  package enum MissingAnswer: String, Codable, Sendable {
    /// It refused the login, now or earlier in this run.
    case loginRefused
    /// It was too slow or too busy, or there was no client, socket or password to ask with.
    case noAnswer
  }

  package enum Resource: String, Codable, Sendable {
    case memory, tasks, files
  }

  package init() {}

  /// Whether it shows what the processes have open; only root may read that of all users.
  package var knowsOpenFiles: Bool { files != nil && files?.isIncomplete != true }

  /// This second sample with what climbs since the first, and without states that did not last.
  package func following(_ first: ContainerReading) -> ContainerReading {
    var reading = self
    let uses: [(resource: Resource, old: Int?, new: Int?)] = [
      (.memory, first.memory.map { $0.used + (1 << 20) }, memory?.used),
      (.tasks, first.tasks?.used, tasks?.used), (.files, first.files?.use.used, files?.use.used),
    ]
    reading.climbing = uses.filter { $0.new ?? 0 > $0.old ?? .max }.map(\.resource)
    reading.processes?.keepLasting(since: first.processes)
    return reading
  }
}

/// A name, and how often it occurs.
package struct NameCount: Codable, Equatable, Sendable {
  package var name: String
  package var count: Int

  private static let maxNames = 16

  /// The most frequent names, in descending order.
  package static func ranking(_ names: [String]) -> [NameCount] {
    let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
    return counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(maxNames)
      .map { NameCount(name: String($0.key.prefix(200)), count: $0.value) }
  }
}

/// The descriptors of the process that is nearest to its limit.
package struct OpenFiles: Codable, Equatable, Sendable {
  package var use: LimitUse
  /// The file that it has open most often.
  package var commonest: NameCount?
  /// True if what some process has open could not be read, so that a leak may be hidden.
  package var isIncomplete: Bool?

  /// Takes what the descriptors lead to; that needs more rights than counting them.
  package init(_ use: LimitUse, targets: [String]) {
    self.use = use
    commonest = NameCount.ranking(targets.filter { $0.hasPrefix("/") }).first
    if targets.isEmpty, use.used > 0 { isIncomplete = true }
  }

  /// Reads, for each process, its line `Max open files` and then `ls -l` of its descriptors.
  package init?(listing: String) {
    let processes = listing.split(separator: "Max open files").map { $0.split(separator: "\n") }
    let listed = processes.compactMap { lines -> OpenFiles? in
      let limit = lines.first?.split(separator: " ").first.flatMap { Int($0) }
      // `ls` prints nothing for a process that it may not look into.
      guard let limit, lines.count > 1 else { return nil }
      let links = lines.filter { $0.hasPrefix("l") }
      let targets = links.compactMap { link in
        link.firstRange(of: " -> ").map { String(link[$0.upperBound...]) }
      }
      return OpenFiles(LimitUse(used: links.count, limit: limit), targets: targets)
    }
    guard let fullest = listed.max(by: { $0.use.share < $1.use.share }) else { return nil }
    self = fullest
    if listed.count < processes.count { isIncomplete = true }
  }
}

/// The end of a series of lines in which a container reported its work.
package struct Silence: Codable, Equatable, Sendable {
  /// A kind of line of another service that each of those lines used to follow.
  package struct Input: Codable, Equatable, Sendable {
    package var service: String
    /// The path; nil for a line that is no request.
    package var request: String?
    /// How many have come since, at least.
    package var unanswered: Int

    package init(service: String, request: String?, unanswered: Int) {
      (self.service, self.request, self.unanswered) = (service, request, unanswered)
    }
  }

  package var since: Timestamp
  package var seconds: Int
  package var inputs: [Input]

  package init(since: Timestamp, seconds: Int, inputs: [Input]) {
    (self.since, self.seconds, self.inputs) = (since, seconds, inputs)
  }
}
