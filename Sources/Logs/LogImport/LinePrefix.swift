import Basics
import LogStream

/// A prefix that a tool added to each line when the log was shown, quoted or searched.
enum LinePrefix: Sendable, Equatable {
  /// The same few bytes before each line: `> `, blanks, `web: `.
  case same([UInt8])
  /// The line's number: `cat -n`, `grep -n`, editors.
  case number
  /// The file's name, perhaps with the line's number: `grep -r`.
  case file
  /// The names of pod and container: stern and kubetail.
  case pod
  /// The name of a container.
  case name
  /// A time before compose's prefix: `docker service logs -t`, jobs that keep the output of compose.
  case time

  /// Where the log's own line begins; nil for a line without the prefix.
  func end(in line: ByteText) -> Int? {
    switch self {
    case .same(let bytes):
      bytes.withUnsafeBytes { line.holds(ByteText($0), at: 0) } ? bytes.count : nil
    case .number: Self.numberEnd(line)
    case .file, .pod, .name: named(line)?.text
    case .time: Self.timeEnd(line)
    }
  }

  /// The end of up to seven digits and a mark behind them: `12:`.
  private static func numberEnd(_ line: ByteText) -> Int? {
    let first = line.skippingBlanks(from: 0)
    var at = first
    while line.byte(at).isDigit { at += 1 }
    guard at > first, at - first <= 7 else { return nil }
    switch line.byte(at) {
    case UInt8(ascii: "\t"), UInt8(ascii: ":"), UInt8(ascii: "-"): return at + 1
    case UInt8(ascii: " "), UInt8(ascii: "|"), UInt8(ascii: "."), UInt8(ascii: ")"):
      while " |.)".utf8.contains(line.byte(at)) { at += 1 }
      return at
    default: return at == line.count ? at : nil
    }
  }

  /// The line number in a `number` prefix.
  static func number(of line: ByteText) -> Int? {
    guard numberEnd(line) != nil else { return nil }
    let start = line.skippingBlanks(from: 0)
    return line.dropping(start).withBytes { bytes in
      bytes.prefix(while: \.isDigit).reduce(0) { $0 * 10 + Int($1 - UInt8(ascii: "0")) }
    }
  }

  typealias Named = (name: Range<Int>, text: Int)

  /// `logs/db.log:`, `logs/db.log:12:`, `logs/db.log-12-`.
  private static func fileEnd(_ line: ByteText) -> Named? {
    var at = 0
    var point = 0
    while isNameByte(line.byte(at)) || line.byte(at) == UInt8(ascii: "/") {
      if line.byte(at) == UInt8(ascii: ".") { point = at }
      at += 1
    }
    if line.byte(at) != UInt8(ascii: ":") {
      // Names may contain dashes, so the extension ends at the first dash after the dot.
      at = line.firstIndex(of: UInt8(ascii: "-"), from: point) ?? line.count
    }
    let mark = line.byte(at)
    guard point > 0, at > point + 1, at <= 255, at < line.count, line.byte(point + 1).isLetter
    else { return nil }
    var end = at + 1
    while line.byte(end).isDigit { end += 1 }
    let isNumbered = end > at + 1 && end - at <= 8 && line.byte(end) == mark
    return (0..<at, isNumbered ? end + 1 : at + 1)
  }

  /// Whether it is stern's line on a container that it starts or stops following: `+ pod › api`.
  static func isAnnouncement(_ line: ByteText) -> Bool {
    (line.hasPrefix("+ ") || line.hasPrefix("- ")) && line.count < 600
      && line.contains(" \u{203A} ") && (3...4).contains(line.count(of: " "))
  }

  /// Whether the line begins with a pod whose name Kubernetes has made up.
  static func hasGeneratedPod(_ line: ByteText) -> Bool {
    podNames(line).flatMap { PodName.workload(of: line[$0.name].prefix(before: " ").string) } != nil
  }

  /// The offset of the pod, which follows a namespace if stern shows several.
  private static func podStart(_ line: ByteText) -> Int {
    let blank = line.end(from: 0, while: isNameByte)
    let end = line.end(from: blank + 1, while: isNameByte)
    guard line.hasPrefix(" ", at: blank), line[blank..<end].contains("-"),
      line.hasPrefix(" ", at: end), !isPod(line[0..<blank].string),
      PodName.workload(of: line[(blank + 1)..<end].string) != nil
    else { return 0 }
    return blank + 1
  }

  /// `pod container text`, `namespace pod container text`, `[pod container] text`, `[pod] text`.
  private static func podNames(_ line: ByteText) -> Named? {
    let isBracketed = line.byte(0) == UInt8(ascii: "[")
    let start = isBracketed ? 1 : podStart(line)
    var at = start
    while isNameByte(line.byte(at)) { at += 1 }
    guard at > start, line.byte(start).isLetter, !isBracketed || isPod(line[start..<at].string)
    else { return nil }
    if line.byte(at) == UInt8(ascii: " ") {
      let second = at + 1
      at = second
      while isNameByte(line.byte(at)) { at += 1 }
      guard at > second, line.byte(second).isLetter else { return nil }
    } else if !isBracketed {
      return nil
    }
    let end = at
    if isBracketed {
      guard line.byte(at) == UInt8(ascii: "]") else { return nil }
      at += 1
    }
    guard line.byte(at) == UInt8(ascii: " ") || at == line.count else { return nil }
    return (start..<end, min(line.count, at + 1))
  }

  /// Whether a name ends as Kubernetes ends that of a pod: `web-0`, `web-7d9f8b6c5d-x2k4q`.
  ///
  /// Programs put their threads and parts in brackets too: `main`, `pool-2-thread-1`.
  private static func isPod(_ name: String) -> Bool {
    let parts = name.split(separator: "-")
    guard parts.count > 1, let last = parts.last, name == name.lowercased() else { return false }
    if last.allSatisfy(\.isNumber) {
      return !parts.dropLast().contains { part in part == "thread" || part.allSatisfy(\.isNumber) }
    }
    return last.count == 5
      && (last.contains(where: \.isNumber) || !last.contains(where: "aeiou".contains))
  }

  /// `name `, `name: `, `name | `.
  private static func nameEnd(_ line: ByteText) -> Named? {
    var at = 0
    while isNameByte(line.byte(at)) { at += 1 }
    let end = at
    guard end > 0, end <= 80, line.byte(0).isLetter else { return nil }
    while " \t|:>".utf8.contains(line.byte(at)) { at += 1 }
    // `localhost:443` is an address.
    let isPort = line.byte(at - 1) == UInt8(ascii: ":") && line.byte(at).isDigit
    return at > end && (!isPort || InstantParser.dateTime(line, at: at) != nil)
      ? (0..<end, at) : nil
  }

  /// `2026-11-23T00:21:28.668069456Z shop_db.1.x7q1@node1    | `, but no level before the bar.
  private static func timeEnd(_ line: ByteText) -> Int? {
    let end = InstantParser.dateTime(line, at: 0)?.end ?? InstantParser.clock(line, at: 0)?.end
    guard let end, end < line.count else { return nil }
    let text = line.skippingBlanks(from: end)
    let rest = line.dropping(text)
    guard text > end, let prefix = ComposePrefix.parse(rest, blanks: 2),
      LevelWord.level(rest[prefix.name]) == nil
    else { return nil }
    return text
  }

  /// The name in a prefix that has one.
  func named(_ line: ByteText) -> Named? {
    switch self {
    case .file: Self.fileEnd(line)
    case .pod: Self.podNames(line)
    case .name: Self.nameEnd(line)
    case .same, .number, .time: nil
    }
  }

  static func isNameByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: ".")
  }
}
