import Basics
import Findings
import Intake
import Interpretation
import LogStream
package import Redaction
import Rules

/// Hides the secrets of records one by one, in bounded memory.
///
/// Records of a harmless shape are not scanned. Known secrets are looked for in every record.
package struct RecordRedaction {
  /// What is printed of a record.
  package enum Extent {
    case whole
    /// Only the route or the job.
    case nameOfWork
  }

  private var redactor: Redactor
  /// The redactor with what the settings taught it, and nothing of the records.
  private var settled: Redactor
  private var hiddenCount = 0
  private var harmless = HarmlessShapes()
  private var logged = LoggedSecrets()

  /// A redactor remembers each secret, and a log may have a new one in every line.
  private static let maxHiddenRecords = 50_000

  package init(_ redactor: Redactor) {
    self.redactor = redactor
    settled = redactor
  }

  /// Teaches the secrets of settings that were read later.
  package mutating func learn(_ teach: (inout Redactor) -> Void) {
    teach(&redactor)
    teach(&settled)
  }

  /// Learns the secrets that a record labels; it must see all records, also those that are not shown.
  mutating func learn(from text: ByteText, cues: SecretCues? = nil) {
    let known = logged.all.count
    logged.take(text, cues: cues ?? SecretCues(in: text))
    if logged.all.count > known { redactor.learn(logged: Array(logged.all[known...])) }
  }

  /// Hides at least the secrets in what is shown of a record.
  mutating func hide(in record: inout ViewedRecord, shown: Extent) {
    if shown == .nameOfWork {
      guard let work = record.event?.work else { return }
      if work.status != nil, !holdsSecret(inRouteOf: work.target ?? "") { return }
    }
    hide(in: &record)
  }

  package mutating func hide(in record: inout ViewedRecord) {
    // PowerShell repeats both ends of a line, where a part of a secret cannot be recognised.
    if record.isRemark, let start = record.text.firstRange(of: ": (".utf8)?.upperBound,
      let end = record.text[start...].ranges(of: ":String)".utf8).last?.lowerBound
    {
      record.text.replaceSubrange(start..<end, with: "<excerpt>".utf8)
    }
    hide(&record.text)
    // The values of the work are copies, and some come from an earlier line.
    let work = record.event?.work?.map { [record] value in
      let isShown = value.withByteText { part in record.withText { $0.firstIndex(of: part) != nil }
      }
      return isShown ? value : redactor.redact(value)
    }
    record.event?.work = work
    guard let error = record.event?.error else { return }
    record.event?.error = LoggedError(
      type: error.type.map { redactor.redact($0) }, message: redactor.redact(error.message),
      frame: error.frame.map { StackFrame(path: redactor.redact($0.path), line: $0.line) })
  }

  private mutating func holdsSecret(inRouteOf target: String) -> Bool {
    // The query of a path is no part of its route.
    let text = target.withByteText { ($0.hasPrefix("/") ? $0.prefix(before: "?") : $0).array }
    let shape = text.withUnsafeBytes(HarmlessShapes.shape)
    if harmless.contains(shape) { return redactor.holdsKnownSecret(text) }
    let isClean = redactor.hiddenRanges(in: text).isEmpty
    harmless.addScan(of: shape, isClean: isClean)
    return !isClean
  }

  private mutating func hide(_ text: inout [UInt8]) {
    let shape = text.withUnsafeBytes(HarmlessShapes.shape)
    guard !harmless.contains(shape) || redactor.holdsKnownSecret(text) else { return }
    let redacted = redactor.redact(text)
    let isClean = redacted == text
    harmless.addScan(of: shape, isClean: isClean)
    guard !isClean else { return }
    text = redacted
    hiddenCount += 1
    guard hiddenCount > Self.maxHiddenRecords,
      redactor.pseudonyms.counts.values.reduce(0, +) > Self.maxHiddenRecords / 10
    else { return }
    // The numbers of what is forgotten must not be given again.
    settled.pseudonyms.naming = { _, kind, _ in "<\(kind.rawValue)>" }
    (redactor, hiddenCount) = (settled, 0)
    redactor.learn(logged: logged.all)
  }
}

/// Hides the lines of private keys; it must see all records, also those that are not shown.
package struct PrivateKeys {
  private var open: [String: PrivateKeyLines] = [:]

  package init() {}

  static func mayBegin(in text: ByteText) -> Bool { text.contains("-----BEGIN ") }

  /// False if `hide` would do nothing.
  func mayHide(_ record: LentRecord) -> Bool {
    !open.isEmpty && open[record.queue.service] != nil
      || record.mayBeginKey && Self.mayBegin(in: record.text)
  }

  package mutating func hide(in record: inout ViewedRecord) {
    guard open[record.service] != nil || record.withText(Self.mayBegin) else { return }
    var key = open[record.service] ?? PrivateKeyLines()
    record.text = Array(key.hiding(String(decoding: record.text, as: UTF8.self)).utf8)
    open[record.service] = key.isOpen ? key : nil
  }
}
