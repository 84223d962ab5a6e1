extension Activity {
  /// One request of an access log, or of a client's log.
  package struct Request: Codable, Equatable, Sendable {
    /// The hash of its route.
    package var kind: UInt64
    package var status: Int
    /// The number of its record.
    package var record: Int
    package var time: Timestamp?

    package var outcome: WorkOutcome { WorkOutcome(status: status) }
    package var isSuccess: Bool { outcome == .done }
    package var isServerError: Bool { outcome == .failed }
  }

  /// The end of the log, request by request.
  ///
  /// Counts cannot tell whether failures still come at their rate, or which request followed which.
  /// These requests tell that. How many failed, and since when, is read from the routes.
  package struct LastRequests: Equatable, Sendable {
    /// The requests since the last skipped line, since the successes may be among the skipped ones.
    private var window = RecentItems<Request>()
    /// Answered probes are kept apart, so that they push no work out.
    private var probeWindow = RecentItems<Request>()
    /// Successes are kept once more, so that no failures or refusals push them out.
    private var successWindow = RecentItems<Request>()
    /// Whether lines were skipped, as with `--grep`.
    package private(set) var hasGaps: Bool = false
    /// The last line with a server error, and the last with any other error.
    package private(set) var lastFailure: Evidence?
    package private(set) var lastRefusal: Evidence?

    package init() {}

    /// Oldest first.
    package var all: [Request] { window.items }

    package var probes: [Request] { probeWindow.items }

    /// The last successes, however long ago; they are more than any threshold asks for.
    package var successes: [Request] { successWindow.items }

    /// The successes before the first of `all`.
    private var earlierSuccesses: [Request] {
      successes.dropLast(all.count(where: \.isSuccess))
    }

    /// Whether earlier requests may have been dropped.
    package var isFull: Bool { window.stored.count >= RecentItems<Request>.capacity }

    mutating func add(_ request: Request, line: () -> Evidence) {
      append(request)
      guard !request.isSuccess else { return }
      if request.isServerError { lastFailure = line() } else { lastRefusal = line() }
    }

    private mutating func append(_ request: Request) {
      window.append(request)
      if request.isSuccess { successWindow.append(request) }
    }

    mutating func addProbe(_ probe: Request) { probeWindow.append(probe) }

    /// Notes that lines were counted and not read.
    package mutating func skipLines() {
      window.removeAll()
      successWindow.removeAll()
      (hasGaps, lastFailure, lastRefusal) = (true, nil, nil)
    }

    /// Appends those of a later part of the log, which begins after `earlier`.
    mutating func append(_ later: LastRequests, after earlier: Occurrence) {
      if later.hasGaps { skipLines() }
      for var success in later.earlierSuccesses {
        success.record += earlier.record
        successWindow.append(success)
      }
      for var request in later.all {
        request.record += earlier.record
        append(request)
      }
      for var probe in later.probes {
        probe.record += earlier.record
        probeWindow.append(probe)
      }
      func moved(_ line: Evidence?) -> Evidence? {
        guard var line else { return nil }
        line.line = line.line.map { $0 + earlier.line }
        return line
      }
      lastFailure = moved(later.lastFailure) ?? lastFailure
      lastRefusal = moved(later.lastRefusal) ?? lastRefusal
    }

    /// Gives the requests of an earlier release's part the last records of their log.
    package mutating func numberOldRequests(before end: Int) {
      let old = all
      guard old.contains(where: { $0.record == 0 }) else { return }
      window.removeAll()
      successWindow.removeAll()
      for (index, var request) in old.enumerated() {
        request.record = max(1, end - old.count + index + 1)
        append(request)
      }
    }

    var isPlausible: Bool {
      let lines = [lastFailure?.line ?? 0, lastRefusal?.line ?? 0]
      return ((all + probes + successes).map(\.record) + lines).allSatisfy(\.isPlausibleCount)
    }
  }
}

extension Activity.LastRequests: Codable {
  private enum CodingKeys: String, CodingKey {
    case requests, probes, earlierSuccesses, hasGaps, lastFailure, lastRefusal
    /// Parts of earlier releases have the last failure and success of each kind, and a total.
    case failed, served, failures
  }

  private struct LastOfKind: Decodable {
    var kind: UInt64
    var time: Int64
  }

  package init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    hasGaps = try values.decodeIfPresent(Bool.self, forKey: .hasGaps) ?? false
    lastFailure = try values.decodeIfPresent(Evidence.self, forKey: .lastFailure)
    lastRefusal = try values.decodeIfPresent(Evidence.self, forKey: .lastRefusal)
    successWindow =
      try values.decodeIfPresent(RecentItems.self, forKey: .earlierSuccesses) ?? RecentItems()
    let requests = try values.decodeIfPresent(RecentItems<Activity.Request>.self, forKey: .requests)
    for request in requests?.items ?? [] { append(request) }
    probeWindow = try values.decodeIfPresent(RecentItems.self, forKey: .probes) ?? RecentItems()
    guard !hasGaps, let failed = try values.decodeIfPresent([LastOfKind].self, forKey: .failed)
    else { return }
    let served = try values.decode([LastOfKind].self, forKey: .served)
    let total = try values.decode(Int.self, forKey: .failures)
    let each = min(max(1, total / max(1, failed.count)), RecentItems<Activity.Request>.capacity)
    let all = failed.flatMap { Array(repeating: ($0, 500), count: each) } + served.map { ($0, 200) }
    for (last, status) in all.sorted(by: { $0.0.time < $1.0.time }) {
      append(
        Activity.Request(
          kind: last.kind, status: status, record: 0, time: Timestamp(nanoseconds: last.time))
      )
    }
  }

  package func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: CodingKeys.self)
    try values.encode(window, forKey: .requests)
    if !probes.isEmpty { try values.encode(probeWindow, forKey: .probes) }
    if !earlierSuccesses.isEmpty { try values.encode(earlierSuccesses, forKey: .earlierSuccesses) }
    try values.encode(hasGaps, forKey: .hasGaps)
    try values.encodeIfPresent(lastFailure, forKey: .lastFailure)
    try values.encodeIfPresent(lastRefusal, forKey: .lastRefusal)
  }
}
