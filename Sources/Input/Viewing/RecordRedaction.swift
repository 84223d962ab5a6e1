import Basics
import Findings
import Intake
import Interpretation
import LogStream
package import Redaction

/// Hides the secrets of records one by one, in bounded memory.
///
/// The scan for secrets costs more than all else that a record goes through, and most records
/// differ from earlier ones only in numbers and ids. Such a *shape* is no longer scanned once several
/// of its records, and all of them, had no secret. Known secrets are looked for in every record.
package struct RecordRedaction {
  private var redactor: Redactor
  /// The redactor with what the settings taught it, and nothing of the records.
  private var settled: Redactor
  private var hiddenCount = 0
  /// For each shape, how many scans found nothing; negative once one found a secret.
  private var cleanScans: [UInt64: Int] = [:]

  private static let scansToTrust = 8
  private static let maxShapes = 1 << 16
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

  private mutating func hide(_ text: inout [UInt8]) {
    let shape = text.withUnsafeBytes { Self.shape(of: ByteText($0)) }
    let scans = cleanScans[shape] ?? 0
    guard scans < Self.scansToTrust || redactor.holdsKnownSecret(text) else { return }
    let redacted = redactor.redact(text)
    let isClean = redacted == text
    if cleanScans.count >= Self.maxShapes { cleanScans.removeAll(keepingCapacity: true) }
    cleanScans[shape] = isClean && scans >= 0 ? scans + 1 : -1
    guard !isClean else { return }
    text = redacted
    hiddenCount += 1
    guard hiddenCount > Self.maxHiddenRecords,
      redactor.counts.values.reduce(0, +) > Self.maxHiddenRecords / 10
    else { return }
    // The numbers of what is forgotten must not be given again.
    settled.naming = { _, kind, _ in "<\(kind.rawValue)>" }
    (redactor, hiddenCount) = (settled, 0)
  }

  /// A hash in which numbers and long hexadecimal ids count only by their length.
  ///
  /// A word of one repeated digit counts as it is: `token=00000000` passes for a mask.
  static func shape(of text: ByteText) -> UInt64 {
    let minIDLength = 12
    // Only its digits tell a card number from an order number.
    let minCardLength = 13
    var hash = FNV.offsetBasis
    var index = 0
    while index < text.count {
      let start = index
      var (word, digits, isHex, isVaried) = (FNV.offsetBasis, 0, true, false)
      while case let byte = text.byte(index), byte.isAlphanumeric {
        word = FNV.combine(word, UInt64(byte))
        if byte.isDigit { digits += 1 } else if !byte.isHexDigit || byte.isUpper { isHex = false }
        if byte != text.byte(start) { isVaried = true }
        index += 1
      }
      let length = index - start
      let isNumber = digits == length && length < minCardLength && (isVaried || length <= 2)
      let isID = isHex && length >= minIDLength && digits > 0 && digits < length
      hash = FNV.combine(hash, isNumber ? UInt64(length) : isID ? UInt64(length) << 32 : word)
      hash = FNV.combine(hash, UInt64(text.byte(index)))
      index += 1
    }
    return hash
  }
}

/// Hides the lines of private keys; it must see all records, also those that are not shown.
package struct PrivateKeys {
  private var open: [String: PrivateKeyLines] = [:]

  package init() {}

  package mutating func hide(in record: inout ViewedRecord) {
    guard open[record.service] != nil || record.withText({ $0.contains("-----BEGIN ") }) else {
      return
    }
    var key = open[record.service] ?? PrivateKeyLines()
    record.text = Array(key.hiding(String(decoding: record.text, as: UTF8.self)).utf8)
    open[record.service] = key.isOpen ? key : nil
  }
}
