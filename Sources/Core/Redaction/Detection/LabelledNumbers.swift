import Basics
import BuiltInPatterns

/// Numbers that only a label marks: `ssn=078-05-1120`, `"dateOfBirth": "1985-03-12"`, `OTP is 482913`.
enum LabelledNumbers {
  private struct Label: Sendable {
    /// In lower case; a blank stands for any way of joining two words.
    let bytes: [UInt8]
    let kind: SecretKind
    let minDigits: Int
  }

  private static let labels: [Label] =
    labels("labels/personal", .personal, minDigits: 4)
    + labels("labels/one-time-codes", .oneTimeCode, minDigits: 4)
    + labels("labels/card-codes", .card, minDigits: 3)
  private static let starts = TrigramSet(startsOf: labels.map(\.bytes))
  /// Words between a label and its value, as in `ssn_number` and `OTP code is`.
  private static let fillers = BuiltInPatterns.words("labels/fillers").map { Array($0.utf8) }
  private static let maxValueLength = 48
  /// Statuses, ports, years and process ids have fewer digits.
  private static let minLongDigits = 6

  /// The personal labels of one word; the lines that have one are scanned while a log is read.
  static var cues: [String] {
    labels.filter { label in label.kind == .personal && !label.bytes.contains(0x20) }
      .map { label in String(decoding: label.bytes, as: UTF8.self) }
  }

  private static func labels(_ list: String, _ kind: SecretKind, minDigits: Int) -> [Label] {
    BuiltInPatterns.words(list).map {
      Label(bytes: Array($0.utf8), kind: kind, minDigits: minDigits)
    }
  }

  /// The labelled values of a text.
  static func spans(in bytes: [UInt8]) -> [SecretSpan] {
    var spans: [SecretSpan] = []
    var index = 0
    while index < bytes.count {
      defer { index += 1 }
      guard starts.mayBegin(at: index, of: bytes), isBorder(index, in: bytes) else { continue }
      for label in labels {
        guard let end = end(of: label.bytes, in: bytes, from: index),
          let range = value(of: label, at: index..<end, in: bytes)
        else { continue }
        spans.append(SecretSpan(range: range, kind: label.kind))
      }
    }
    return spans
  }

  /// Whether a word of a name ends or begins at an index, as twice in `customerSsn`.
  private static func isBorder(_ index: Int, in bytes: [UInt8]) -> Bool {
    let (before, after) = (bytes.at(index - 1), bytes.at(index))
    return !before.isAlphanumeric || !after.isAlphanumeric || before.isLower && after.isUpper
      || before.isLetter && after.isDigit
      || before.isUpper && after.isUpper && bytes.at(index + 1).isLower
  }

  /// The end of some words that begin at an index.
  private static func end(of words: [UInt8], in bytes: [UInt8], from start: Int) -> Int? {
    var end = start
    for wanted in words {
      if wanted == 0x20 {
        end = bytes.run(from: end, limit: 1, while: isJoiner)
      } else if bytes.at(end).isAlphanumeric, bytes[end] | 0x20 == wanted {
        end += 1
      } else {
        return nil
      }
    }
    return isBorder(end, in: bytes) ? end : nil
  }

  private static func isJoiner(_ byte: UInt8) -> Bool { byte.isOne(of: " _-.") }

  private static func value(of label: Label, at name: Range<Int>, in bytes: [UInt8]) -> Range<Int>?
  {
    let nameEnd = endOfName(from: name.upperBound, in: bytes)
    let start = bytes.run(from: nameEnd, limit: 12) { byte in byte.isOne(of: " \t:=\"'\\[]()>#/") }
    guard start > nameEnd, bytes.at(start).isAlphanumeric else { return nil }
    let range = start..<valueEnd(in: bytes, from: start)
    let (marks, text) = (bytes[nameEnd..<start], bytes[range])
    guard !isLookAlike(range, of: label, in: bytes) else { return nil }
    let digits = text.count(where: \.isDigit)
    // `otp:8080` is a host with its port.
    let isPort = marks.elementsEqual(":".utf8) && label.kind != .card
    if marks.contains(where: { byte in byte.isOne(of: ":=>") }), !isPort, !marks.contains(0x2f) {
      let isCode =
        text.count >= 6 && !ReadableText.isNumberedWord(text) && !ReadableText.isIdentifier(text)
      return digits >= label.minDigits || digits > 0 && isCode ? range : nil
    }
    // After a route or the name of a program, the next number belongs to something else.
    let lead = bytes.run(before: name.lowerBound, limit: 64, while: \.isNameByte)
    let isInPath = bytes.has("/", at: lead - 1)
    guard isInPath == marks.elementsEqual("/".utf8),
      !marks.contains(where: { $0.isOne(of: "[]()") })
    else { return nil }
    let minDigits = label.kind == .card ? label.minDigits : minLongDigits
    return digits >= minDigits && digits * 2 >= text.count(where: \.isAlphanumeric) ? range : nil
  }

  /// The end of the words that belong to a label: `ssn_number`, `OTP code is`, `OTP for jane is`.
  private static func endOfName(from labelEnd: Int, in bytes: [UInt8]) -> Int {
    var nameEnd = labelEnd
    for _ in 0..<2 {
      let next = bytes.run(from: nameEnd, limit: 1, while: isJoiner)
      nameEnd =
        fillers.lazy.compactMap { word in end(of: word, in: bytes, from: next) }.first ?? nameEnd
    }
    guard bytes.has(" for ", at: nameEnd) || bytes.has(" sent to ", at: nameEnd) else {
      return nameEnd
    }
    let clause = nameEnd..<bytes.run(from: nameEnd, limit: 80) { byte in !byte.isOne(of: ",\n") }
    return clause.first { index in bytes.has(": ", at: index) || bytes.has(" is ", at: index - 3) }
      ?? nameEnd
  }

  /// Whether a value is a version, a duration or a time: `Erlang/OTP 26.2.5.3`, `otp: 1500ms`.
  private static func isLookAlike(_ range: Range<Int>, of label: Label, in bytes: [UInt8]) -> Bool {
    let text = bytes[range]
    if SecretValues.isQuantity(text), text.last?.isLetter == true { return true }
    guard label.kind == .personal else { return text.contains(0x2e) || ReadableText.isDate(text) }
    return text.contains(0x2e) && text.count(where: \.isDigit) < minLongDigits
  }

  /// A value may have groups: `078 05 1120`, `QQ 12 34 56 C`, `123.456.789-09`.
  private static func valueEnd(in bytes: [UInt8], from start: Int) -> Int {
    if bytes.at(start - 1).isQuote {
      let end = bytes.run(from: start, limit: maxValueLength) { byte in
        byte.isAlphanumeric || byte.isOne(of: " -./,:+")
      }
      if bytes.at(end).isQuote || bytes.at(end).isBackslash { return end }
    }
    var end = bytes.run(from: start, limit: maxValueLength, while: \.isAlphanumeric)
    var isGrouped = end - start <= 4 && !bytes[start..<end].contains(where: \.isLower)
    while end - start < maxValueLength {
      let next = bytes.run(from: end + 1, limit: maxValueLength, while: \.isAlphanumeric)
      guard next > end + 1 else { break }
      let group = bytes[(end + 1)..<next]
      let isShort =
        group.count <= 6 && group.allSatisfy(\.isDigit)
        || group.count == 1 && group.first?.isUpper == true
      let isJoined =
        bytes[end].isOne(of: "-./")
        || bytes[end] == 0x20 && isGrouped && isShort
          && !bytes.at(next).isOne(of: "=:")
      guard isJoined else { break }
      isGrouped = isGrouped && bytes[end] == 0x20
      end = next
    }
    return end
  }
}
