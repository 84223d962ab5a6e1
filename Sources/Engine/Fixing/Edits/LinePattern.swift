import Basics
import Redaction

/// A line of an ``EditList``: fixed texts, with a gap such as `{{1}}` between each two.
struct LinePattern: Equatable {
  private var texts: [[UInt8]] = [[]]
  /// The number of each gap; nil for `{{*}}`.
  private var gaps: [Int?] = []

  init(_ line: [UInt8]) {
    var index = 0
    while index < line.count {
      let end =
        line.has("*", at: index + 2)
        ? index + 3 : line.run(from: index + 2, limit: 4, while: \.isDigit)
      if line.has("{{", at: index), end > index + 2, line.has("}}", at: end) {
        gaps.append(Int(String(decoding: line[(index + 2)..<end], as: UTF8.self)))
        texts.append([])
        index = end + 2
      } else {
        texts[texts.count - 1].append(line[index])
        index += 1
      }
    }
  }

  /// A redacted line, with a gap for each placeholder; the gaps are numbered from 0.
  init(redacted line: [UInt8]) {
    let ranges = Placeholder.all(in: line).map(\.range)
    let starts = [0] + ranges.map(\.upperBound)
    let ends = ranges.map(\.lowerBound) + [line.count]
    texts = zip(starts, ends).map { start, end in Array(line[start..<end]) }
    gaps = Array(ranges.indices)
  }

  /// How much of some lines is fixed.
  static func weight(of lines: [LinePattern]) -> Int {
    lines.count + lines.flatMap(\.texts).joined().count
  }

  /// The range of each numbered gap in a line; nil if the line is another one.
  func match(_ line: [UInt8]) -> [Int: Range<Int>]? {
    guard let last = texts.dropFirst().last else { return line == texts[0] ? [:] : nil }
    var rest = line.dropFirst(texts[0].count)
    guard line.starts(with: texts[0]), rest.suffix(last.count) == last[...] else { return nil }
    rest.removeLast(last.count)
    var ranges: [Int: Range<Int>] = [:]
    for (index, gap) in gaps.enumerated() {
      let next =
        index + 1 < gaps.count
        ? rest.firstRange(of: texts[index + 1]) : rest.endIndex..<rest.endIndex
      guard let next else { return nil }
      if let gap { ranges[gap] = rest.startIndex..<next.lowerBound }
      rest = rest[next.upperBound...]
    }
    return ranges
  }

  /// The line with a value in each gap; nil if one is missing or cannot be written there.
  func filled(with values: [Int: CopiedValue], in path: String) -> [UInt8]? {
    var line = texts[0]
    for (gap, next) in zip(gaps, texts.dropFirst()) {
      let place = CopiedValue.Place(between: line[...], and: next[...], of: path)
      guard let value = gap.flatMap({ values[$0] })?.written(at: place) else { return nil }
      line += value + next
    }
    return line
  }
}

/// A hidden text that an edit takes from one place to another.
struct CopiedValue {
  /// What decides how a value is spelled.
  struct Place: Equatable {
    let path: String
    let isInURL: Bool
    /// The quote that is open there.
    let quote: UInt8?

    init(between before: ArraySlice<UInt8>, and after: ArraySlice<UInt8>, of path: String) {
      self.path = path
      isInURL = after.first == UInt8(ascii: "@") && before.contains(Array("://".utf8))
      quote = before.reduce(nil as UInt8?) { open, byte in
        open == byte ? nil : open ?? ("\"'".utf8.contains(byte) ? byte : nil)
      }
    }
  }

  let bytes: [UInt8]
  let place: Place

  init(_ range: Range<Int>, in line: [UInt8], of path: String) {
    bytes = Array(line[range])
    place = Place(between: line[..<range.lowerBound], and: line[range.upperBound...], of: path)
  }

  /// Its spelling at another place; nil where a character of it could mean something else there.
  func written(at target: Place) -> [UInt8]? {
    let plain = place.isInURL ? bytes.percentDecoded : bytes
    let text = String(decoding: plain, as: UTF8.self)
    guard target != place, !Placeholder.occurs(in: text) else { return bytes }
    // Each kind of file has its own escapes for these.
    let escaped =
      target.path == place.path && !place.isInURL && !target.isInURL ? "\\\"'" : "\\\"'$"
    guard !plain.contains(where: { $0 < 0x20 || escaped.utf8.contains($0) }) else { return nil }
    if target.isInURL { return Array(text.percentEncoded.utf8) }
    let isWord =
      plain.first?.isAlphanumeric(or: "_/+") == true && plain.last != UInt8(ascii: ":")
      && !plain.contains(where: " ,;[]{}".utf8.contains)
    return isWord || target.quote != nil ? plain : nil
  }
}
