import Basics
import Findings
import LogStream
import Rules

/// Links the lines of one container that tell of the same work, so that it counts once.
///
/// It is sendable because it writes to `lent` only while no copy shares that.
struct WorkLinks: @unchecked Sendable {
  /// A request that one line has reported, and that other loggers may report too.
  private struct Report {
    /// The hash of its path; nil for the line of PHP-FPM, which names only the script.
    var path: UInt64?
    let status: Int
    /// The forms of its lines, the newest first; two lines of one form are two requests.
    var forms: SIMD4<UInt64>
    let id: UInt64?
    let seconds: Double?
    let time: Int64?
    var isCounted = true

    /// Where only one of the lines has a time, no other request may lie between two that count.
    func isRepeated(by later: Report, isNext: Bool) -> Bool {
      guard status == later.status, path ?? later.path == later.path ?? path,
        all(forms .!= later.forms.x)
      else { return false }
      if let id, let other = later.id { return id == other }
      guard seconds == nil || later.seconds == nil || seconds == later.seconds || path != later.path
      else { return false }
      guard let time, let other = later.time else {
        return isNext || !isCounted || time == later.time
      }
      let distance = Double((other &- time).magnitude) / 1e9
      // A time in whole seconds is cut, and may be that of the request's start.
      guard time % 1_000_000_000 == 0 || other % 1_000_000_000 == 0, isNext || !isCounted else {
        return distance < 0.1
      }
      return path == nil || distance < 1 + (seconds ?? later.seconds ?? 0)
    }
  }

  /// The method and the path of requests that have started, the newest last.
  private var starts: [(id: UInt64?, request: [UInt8])] = []
  private(set) var hasSeenStart = false
  private var reports: [Report] = []
  /// Whether a web server repeats the lines of a script, so that its own, which have the routes, count.
  private var awaitsServer = false
  /// Lends the texts of a start to the event of its end.
  private var lent = ByteStore(capacity: 16)

  private static let maxStarts = 128
  private static let maxReports = 8

  /// The work that ends with a record; nil if the record only starts work, or tells of none.
  mutating func work(of parts: WorkParts, in record: Record) -> Work? {
    var work = Work(
      method: parts.method, target: parts.path, status: parts.status, outcome: .done,
      seconds: parts.seconds, id: parts.id, client: parts.client, hasRemark: parts.hasSentence)
    (work.category, work.isUnanswered) = (parts.category, parts.isUnanswered)
    if case .query = parts.category { return Self.query(of: parts) }
    let id = parts.id.map(Self.hash)
    guard let status = parts.status else {
      if id != nil || parts.isDeclared { noteStart(parts, id: id) }
      guard let job = parts.job, let outcome = parts.outcome else { return nil }
      (work.method, work.target, work.outcome) = (nil, job, outcome)
      // A job that fails again has counted at its first attempt.
      work.isRepeat = outcome == .failed && record.fields["attempt"]?.number(at: 0)?.value ?? 1 > 1
      return work
    }
    work.outcome = WorkOutcome(status: status)
    if work.target == nil, id != nil || parts.isDeclared,
      let index = starts.lastIndex(where: { $0.id == id })
    {
      if isKnownUniquelyReferenced(&lent) { lent.removeAll() } else { lent = ByteStore() }
      starts.remove(at: index).request.withUnsafeBytes { lent.append(ByteText($0)) }
      let method = lent.text.prefix(before: " ")
      (work.method, work.target) = (method, lent.text.dropping(method.count + 1))
    }
    let isRequest =
      parts.isDeclared || parts.isCommonLog
      || work.method != nil && (work.target != nil || !record.fields.isEmpty)
      || work.target?.hasPrefix("/") == true
      || id != nil && work.seconds != nil
    guard isRequest else { return nil }
    if case .outgoing = work.category { return work }
    let path = work.path
    let isOfScript = !parts.hasProtocol && path?.hasSuffix(".php") == true
    work.isRepeat = isRepeat(
      Report(
        path: isOfScript ? nil : path.map(Self.hash) ?? 0, status: status,
        forms: .init(repeating: Self.form(of: record, parts)), id: id, seconds: work.seconds,
        time: record.time))
    return work
  }

  private static func query(of parts: WorkParts) -> Work {
    Work(
      target: parts.job, outcome: parts.outcome ?? .done, seconds: parts.seconds,
      isRepeat: parts.isStep, hasRemark: false, category: .query, statement: parts.statement)
  }

  private mutating func noteStart(_ parts: WorkParts, id: UInt64?) {
    guard let method = parts.method, let path = parts.path else { return }
    if starts.count == Self.maxStarts { starts.removeFirst(Self.maxStarts / 2) }
    var request = method[0..<16].withBytes { Array($0) } + [0x20]
    path[0..<512].withBytes { request += $0 }
    starts.append((id, request))
    hasSeenStart = true
  }

  func hasOpenStart(where isWanted: (ByteText) -> Bool) -> Bool {
    starts.contains { start in start.request.withByteText(isWanted) }
  }

  private mutating func isRepeat(_ report: Report) -> Bool {
    let known = reports.indices.last { index in
      reports[index].isRepeated(by: report, isNext: index == reports.count - 1)
    }
    guard let known else {
      var report = report
      if report.path == nil { report.isCounted = !awaitsServer }
      let oldest = reports.count == Self.maxReports ? reports.removeFirst() : nil
      // The web server does not log these failures.
      if let oldest, !oldest.isCounted, oldest.status >= 500 { awaitsServer = false }
      reports.append(report)
      return !report.isCounted
    }
    let first = reports[known]
    // A failure that has counted under the script's name must see a success under that name.
    if first.path == nil, first.status < 400 { awaitsServer = true }
    reports[known].forms = SIMD4(report.forms.x, first.forms.x, first.forms.y, first.forms.z)
    (reports[known].path, reports[known].isCounted) = (first.path ?? report.path, true)
    return first.isCounted
  }

  private static func form(of record: Record, _ parts: WorkParts) -> UInt64 {
    let wording = record.fields.isEmpty ? 0 : LineKind.of(record.message.prefix(before: " ")[0..<8])
    let hasTag = record.text.hasPrefix("[") && record.text.byte(1).isLetter
    let marks: UInt64 =
      (hasTag ? 4 : 0) + (parts.hasProtocol ? 2 : 0) + (parts.seconds == nil ? 0 : 1)
    return FNV.combine(wording, UInt64(record.level?.rank ?? 9)) &* 8 &+ marks
  }

  private static func hash(_ text: ByteText) -> UInt64 { text.withBytes { FNV.hash($0) } }
}
