import Findings

/// The last requests of an access log or of a client's log, which show their present rate and order.
///
/// `Activity` has the counts.
struct RecentRequests: Equatable, Sendable {
  struct Request: Codable, Equatable, Sendable {
    /// See `LoggedRequest.kind`.
    var kind: UInt64
    var status: Int
    /// The number of its record; 0 in parts of earlier releases.
    var record: Int
    var time: Timestamp?

    var isSuccess: Bool { status < 400 }
    /// A body that is too large is refused by a limit of the server.
    var isServerError: Bool { status >= 500 || status == 413 }
  }

  /// The requests since the last skipped line, since the successes may be among the skipped ones.
  ///
  /// `--grep` skips lines, and earlier releases did in the parts of long logs.
  private(set) var requests = RecentItems<Request>()
  private(set) var hasGaps = false
  /// The last line with a server error, and the last with any other error.
  private(set) var lastFailure: Evidence?
  private(set) var lastRefusal: Evidence?

  mutating func take(_ logged: LoggedRequest, in record: FailureTally.Input, number: Int) {
    let request = Request(
      kind: logged.kind, status: logged.status, record: number, time: record.time)
    requests.append(request)
    guard !request.isSuccess else { return }
    let line = record.evidence
    if request.isServerError { lastFailure = line } else { lastRefusal = line }
  }

  /// Notes that lines were counted and not read.
  mutating func skipLines() {
    requests.removeAll()
    (hasGaps, lastFailure, lastRefusal) = (true, nil, nil)
  }

  /// Appends the later part of the same log, which begins after so many records and lines.
  mutating func append(_ next: RecentRequests, records: Int, lines: Int) {
    if next.hasGaps { skipLines() }
    for var request in next.requests.items {
      request.record += records
      requests.append(request)
    }
    func moved(_ line: Evidence?) -> Evidence? {
      guard var line else { return nil }
      line.line = line.line.map { $0 + lines }
      return line
    }
    lastFailure = moved(next.lastFailure) ?? lastFailure
    lastRefusal = moved(next.lastRefusal) ?? lastRefusal
  }

  /// Gives the requests of an earlier release's part the last records of their log.
  mutating func numberOldRequests(before end: Int) {
    let all = requests.items
    guard all.contains(where: { $0.record == 0 }) else { return }
    requests.removeAll()
    for (index, var request) in all.enumerated() {
      request.record = max(1, end - all.count + index + 1)
      requests.append(request)
    }
  }
}

extension RecentRequests: Codable {
  private enum CodingKeys: String, CodingKey {
    case requests, hasGaps, lastFailure, lastRefusal
    /// Parts of earlier releases have the last failure and success of each kind, and a total.
    case failed, served, failures
  }

  private struct LastOfKind: Decodable {
    var kind: UInt64
    var time: Int64
  }

  init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    hasGaps = try values.decodeIfPresent(Bool.self, forKey: .hasGaps) ?? false
    lastFailure = try values.decodeIfPresent(Evidence.self, forKey: .lastFailure)
    lastRefusal = try values.decodeIfPresent(Evidence.self, forKey: .lastRefusal)
    requests = try values.decodeIfPresent(RecentItems.self, forKey: .requests) ?? RecentItems()
    guard !hasGaps, let failed = try values.decodeIfPresent([LastOfKind].self, forKey: .failed)
    else { return }
    let served = try values.decode([LastOfKind].self, forKey: .served)
    let total = try values.decode(Int.self, forKey: .failures)
    let each = min(max(1, total / max(1, failed.count)), RecentItems<Request>.capacity)
    let all = failed.flatMap { Array(repeating: ($0, 500), count: each) } + served.map { ($0, 200) }
    for (last, status) in all.sorted(by: { $0.0.time < $1.0.time }) {
      requests.append(
        Request(kind: last.kind, status: status, record: 0, time: Timestamp(nanoseconds: last.time))
      )
    }
  }

  func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: CodingKeys.self)
    try values.encode(requests, forKey: .requests)
    try values.encode(hasGaps, forKey: .hasGaps)
    try values.encodeIfPresent(lastFailure, forKey: .lastFailure)
    try values.encodeIfPresent(lastRefusal, forKey: .lastRefusal)
  }
}
