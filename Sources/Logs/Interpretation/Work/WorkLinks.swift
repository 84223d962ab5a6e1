import Basics
import LogStream
import Rules

/// Links the lines of one container that tell of the same work, so that it counts once.
///
/// It is sendable because it writes to `lent` only while no copy shares that.
struct WorkLinks: @unchecked Sendable {
  /// A request that one line has reported, and that another logger may report too.
  private struct Report {
    let request: UInt64
    /// The form of the line; two lines of one form are two requests.
    let form: UInt64
    let id: UInt64?
    let seconds: Double?
    let time: Int64

    func isRepeated(by later: Report) -> Bool {
      guard request == later.request, form != later.form else { return false }
      if let id, let other = later.id { return id == other }
      return (later.time &- time).magnitude < 100_000_000
        && (seconds == nil || later.seconds == nil || seconds == later.seconds)
    }
  }

  /// The method and the path of requests that have started, the newest last.
  private var starts: [(id: UInt64?, request: [UInt8])] = []
  private var reports: [Report] = []
  /// Lends the texts of a start to the event of its end.
  private var lent = ByteStore(capacity: 16)

  private static let maxStarts = 128
  private static let maxReports = 8

  /// The work that ends with a record; nil if the record only starts work, or tells of none.
  mutating func work(of parts: WorkParts, in record: Record) -> Work? {
    var work = Work(
      method: parts.method, target: parts.path, status: parts.status, outcome: .done,
      seconds: parts.seconds, id: parts.id, client: parts.client, hasRemark: parts.hasSentence)
    let id = parts.id.map(Self.hash)
    guard let status = parts.status else {
      if id != nil || parts.isDeclared { noteStart(parts, id: id) }
      guard let job = parts.job, let outcome = parts.outcome else { return nil }
      (work.method, work.target, work.outcome) = (nil, job, outcome)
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
      parts.isDeclared || work.method != nil && (work.target != nil || !record.fields.isEmpty)
      || work.target?.hasPrefix("/") == true
      || id != nil && work.seconds != nil
    guard isRequest else { return nil }
    work.isRepeat = isRepeat(
      Report(
        request: FNV.combine(work.path.map(Self.hash) ?? 0, UInt64(status)),
        form: Self.form(of: record, parts), id: id, seconds: work.seconds, time: record.time ?? 0))
    return work
  }

  private mutating func noteStart(_ parts: WorkParts, id: UInt64?) {
    guard let method = parts.method, let path = parts.path else { return }
    if starts.count == Self.maxStarts { starts.removeFirst(Self.maxStarts / 2) }
    var request = method[0..<16].withBytes { Array($0) } + [0x20]
    path[0..<512].withBytes { request += $0 }
    starts.append((id, request))
  }

  private mutating func isRepeat(_ report: Report) -> Bool {
    if let index = reports.lastIndex(where: { $0.isRepeated(by: report) }) {
      reports.remove(at: index)
      return true
    }
    if reports.count == Self.maxReports { reports.removeFirst() }
    reports.append(report)
    return false
  }

  private static func form(of record: Record, _ parts: WorkParts) -> UInt64 {
    let wording = record.fields.isEmpty ? 0 : LineKind.of(record.message.prefix(before: " ")[0..<8])
    return FNV.combine(wording, UInt64(record.level?.rank ?? 9)) &* 4 &+ (parts.hasProtocol ? 2 : 0)
      &+ (parts.seconds == nil ? 0 : 1)
  }

  private static func hash(_ text: ByteText) -> UInt64 { text.withBytes { FNV.hash($0) } }
}
