import Basics
import Failures
import Findings
import Health

/// The activity of a service while it worked, as its good state keeps it: without any text of a log.
struct UsualActivity: Equatable, Sendable {
  /// Its requests, its complaints, and the ordinary lines that came after the start.
  private var activity = Activity()
  /// The paths with an id that it has served, the newest first; a route does not tell ids apart.
  private(set) var servedPaths: [UInt64] = []
  /// The seconds between two lines of work that it logs by the clock; nil without such work.
  private(set) var period: Double?

  private static let maxPaths = 400
  private static let periods = 0.5...60.0
  /// So many even gaps show work by the clock.
  private static let minBeats = 8
  /// Lines in the first seconds of a run show that it starts, and not that it works.
  static let startSeconds: Double = 10

  init(_ log: [TailLine], now: Timestamp) {
    let late = log.filter { $0.time.seconds(since: log[0].time) > Self.startSeconds }
    let lateKinds = Set(late.map(\.kind))
    var complaints: [UInt64: Bool] = [:]
    for line in log {
      if let status = line.status {
        addRequest(line.kind, status: status)
        continue
      }
      let isComplaint = complaints[line.kind] ?? line.isComplaint
      complaints[line.kind] = isComplaint
      if isComplaint || lateKinds.contains(line.kind) {
        addLine(line.kind, isComplaint ? .suspicious : .ordinary, at: line.time)
      }
    }
    let paths = log.reversed().filter(\.isSuccess).compactMap(\.exactPath)
    servedPaths = Array(paths.distinct().prefix(Self.maxPaths))
    period = Dictionary(grouping: log.filter { $0.status == nil }, by: \.kind).values
      .compactMap { Self.period(of: $0, now: now) }.min()
  }

  private mutating func addLine(_ kind: UInt64, _ role: Activity.LineRole, at time: Timestamp) {
    let place = Occurrence(record: 0, line: 0, time: time)
    activity.lines.add(role.sort, role, hash: kind, at: place) { _, _ in }
  }

  private mutating func addRequest(_ kind: UInt64, status: Int) {
    activity.addRequest(
      status: status, hash: kind, segments: 0, at: Occurrence(record: 0, line: 0, time: nil),
      route: { "" }, sample: { Evidence(source: "") })
    // A good state is made of several looks at a log, so the order of its requests means nothing.
    activity.lastRequests.skipLines()
  }

  private static func period(of lines: [TailLine], now: Timestamp) -> Double? {
    let gaps = zip(lines.dropFirst(), lines).map { $0.time.seconds(since: $1.time) }.sorted()
    guard gaps.count >= minBeats, let last = lines.last else { return nil }
    let usual = gaps[gaps.count / 2]
    let isEven = gaps.count { abs($0 - usual) <= usual / 10 } * 4 >= gaps.count * 3
    let goesOn = now.seconds(since: last.time) <= 2 * usual + startSeconds
    return isEven && goesOn && periods.contains(usual) && !last.isComplaint ? usual : nil
  }

  /// Adds what an earlier look at the same state has seen.
  mutating func add(_ earlier: UsualActivity) {
    var joined = earlier.activity
    joined.append(activity)
    activity = joined
    servedPaths = Array((servedPaths + earlier.servedPaths).distinct().prefix(Self.maxPaths))
  }

  // MARK: Questions

  var servesRequests: Bool { activity.routes.contains { $0.successes > 0 } }

  func hasServed(_ kind: UInt64) -> Bool {
    activity.routes(hash: kind).contains { $0.successes > 0 }
  }

  func hasRefused(_ kind: UInt64) -> Bool {
    activity.routes(hash: kind).contains { $0.refusals.count + $0.failures.count > 0 }
  }

  func hasLogged(_ kind: UInt64) -> Bool { !activity.lines.kinds(hash: kind).isEmpty }

  /// Whether a kind of line is ordinary and has come at two times; two looks may count one line twice.
  func isWork(_ kind: UInt64) -> Bool {
    activity.lines.kinds(hash: kind).contains { kind in
      kind.role == .ordinary
        && kind.bursts.kept.first?.first.time != kind.bursts.kept.last?.last.time
    }
  }

  /// Whether a log shows that this work succeeds: one of its routes, or else the task behind its lines.
  func isShown(by log: [TailLine], _ history: WorkHistory, since start: Timestamp) -> Bool {
    let run = log.filter { line in line.time >= start }
    if servesRequests {
      let served = Set(run.filter(\.isSuccess).compactMap(\.route))
      return served.contains { route in history.recovery(of: .named(route)) == .recovered }
    }
    let knownKinds = Set(run.map(\.kind)).filter(hasLogged)
    let known = run.filter { line in knownKinds.contains(line.kind) && !line.isComplaint }.recurring
    let endOfStart = start.adding(seconds: Int64(Self.startSeconds))
    let goesOn = known.contains { line in line.time >= endOfStart && !WorkSign.idle.isIn(line.text)
    }
    return goesOn && history.recovery(of: .anyTask, since: endOfStart) == .recovered
  }
}

extension UsualActivity: Codable {
  private enum CodingKeys: String, CodingKey {
    case activity, servedPaths, period
    /// Version 1 has lists of hashes in place of the activity.
    case lines, work, served, refused
  }

  init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    func hashes(_ key: CodingKeys) throws -> [UInt64] {
      try values.decodeIfPresent([UInt64].self, forKey: key) ?? []
    }
    servedPaths = try hashes(.servedPaths)
    period = try values.decodeIfPresent(Double.self, forKey: .period)
    activity =
      try values.decodeIfPresent(Activity.Stored.self, forKey: .activity)?.activity ?? Activity()
    guard activity.isPlausible else {
      throw DecodingError.dataCorruptedError(
        forKey: .activity, in: values, debugDescription: "counts that no log has")
    }
    // Version 1 does not say which lines are complaints; only those that are work are surely none.
    let work = Set(try hashes(.work))
    for kind in try hashes(.lines) where !work.contains(kind) {
      addLine(kind, .suspicious, at: Timestamp(nanoseconds: 0))
    }
    for kind in work {
      for time: Int64 in [0, 1] { addLine(kind, .ordinary, at: Timestamp(nanoseconds: time)) }
    }
    for kind in try hashes(.served) { addRequest(kind, status: 200) }
    for kind in try hashes(.refused) { addRequest(kind, status: 400) }
  }

  func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: CodingKeys.self)
    try values.encode(activity, forKey: .activity)
    try values.encode(servedPaths, forKey: .servedPaths)
    try values.encodeIfPresent(period, forKey: .period)
  }
}
