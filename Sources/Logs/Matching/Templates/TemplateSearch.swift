import Basics
import LogStream

/// One search of one template in one text.
///
/// Works as a backtracking search that remembers its failures, so that no placeholder is tried
/// twice from offsets that must fail alike. A placeholder whose text is any run of a byte set fails
/// from every offset of the run from which it has once failed; one with a grammar takes a bounded
/// number of bytes, and the offsets from which it failed are kept one by one.
struct TemplateSearch {
  /// The offsets from which placeholders are known to fail.
  private final class Failures {
    var runs = [Range<Int>](repeating: 0..<0, count: Template.maxPlaceholders)
    var single: Set<Int> = []
  }

  private let template: UnsafeMutableBufferPointer<TemplateSteps.Step>
  private let isAnchoredAtStart: Bool
  private let isAnchoredAtEnd: Bool
  private let text: ByteText
  /// The text in which literals are searched: `text`, or its folded form.
  private let searched: ByteText
  private var failures: Failures?
  /// What the placeholders took, once there is a match.
  let captures: UnsafeMutableBufferPointer<Range<Int>>
  /// The end of the line in which the search stands, without the line break.
  private var lineEnd = 0
  /// Bytes looked at; the tests bound it.
  private(set) var steps = 0

  private init(
    _ template: Template, _ text: ByteText, _ searched: ByteText,
    _ captures: UnsafeMutableBufferPointer<Range<Int>>
  ) {
    self.template = template.steps.steps
    (isAnchoredAtStart, isAnchoredAtEnd) = (template.isAnchoredAtStart, template.isAnchoredAtEnd)
    (self.text, self.searched, self.captures) = (text, searched, captures)
  }

  /// Lends a search, which allocates nothing for a usual line.
  @inline(__always)
  static func with<Result>(
    _ template: Template, in text: ByteText, folded: ByteText? = nil,
    _ body: (inout TemplateSearch) -> Result
  ) -> Result {
    withUnsafeTemporaryAllocation(of: Range<Int>.self, capacity: Template.maxPlaceholders) { room in
      let captures = room.extracting(0..<(template.steps.steps.count - 1))
      captures.initialize(repeating: 0..<0)
      var search = TemplateSearch(template, text, folded ?? text, captures)
      return withExtendedLifetime(template) { body(&search) }
    }
  }

  mutating func firstMatch() -> Range<Int>? {
    guard isAnchoredAtStart || template[0].literal.isEmpty else {
      return matchFromFirstLiteral()
    }
    var line = 0
    while line <= text.count {
      lineEnd = endOfLine(from: line)
      if let match = matchInLine(from: line) { return match }
      line = nextLine(after: lineEnd)
    }
    return nil
  }

  private mutating func matchFromFirstLiteral() -> Range<Int>? {
    let first = template[0].literal
    var offset = 0
    lineEnd = -1
    while let start = find(first, from: offset, limit: text.count) {
      if captures.isEmpty, !isAnchoredAtEnd { return start..<(start + first.count) }
      if start > lineEnd { lineEnd = endOfLine(from: start) }
      if let match = match(from: start) { return match }
      offset = start + 1
    }
    return nil
  }

  /// A match that begins at the front of a line, or with a placeholder anywhere in it.
  private mutating func matchInLine(from line: Int) -> Range<Int>? {
    if isAnchoredAtStart {
      return hasLiteral(0, at: line) ? match(from: line) : nil
    }
    let kind = template[0].kind
    if kind == .any || kind == .rest { return match(from: line) }
    for start in line..<max(line, lineEnd) {
      guard endOfUnit(0, at: start) != nil, start == line || isBoundary(start) else { continue }
      if let match = match(from: start) { return match }
    }
    return nil
  }

  /// Whether a leading placeholder may begin here: not in the middle of a word or number.
  private func isBoundary(_ offset: Int) -> Bool {
    let before = text[offset - 1]
    if before.isAlphanumeric, text[offset].isAlphanumeric { return false }
    return template[0].kind.longest != nil || !template[0].bytes.contains(before)
  }

  /// A match whose first literal stands at `start`.
  private mutating func match(from start: Int) -> Range<Int>? {
    let first = start + template[0].literal.count
    if captures.isEmpty {
      guard !isAnchoredAtEnd || first == lineEnd else { return nil }
      return start..<first
    }
    guard let end = fill(0, from: first) else { return nil }
    return start..<end
  }

  /// Fills placeholder `index` from `offset` and all that follows; the end of the match, or nil.
  private mutating func fill(_ index: Int, from offset: Int) -> Int? {
    let kind = template[index].kind
    let isBounded = kind.longest != nil
    let key = offset * captures.count + index
    if let failures,
      isBounded ? failures.single.contains(key) : failures.runs[index].contains(offset)
    {
      return nil
    }
    let limit = endOfRun(index, from: offset)
    let isLast = index == captures.count - 1
    let end =
      isLast && (template[index + 1].literal.isEmpty || isAnchoredAtEnd)
      ? fillToEnd(index, from: offset, limit: limit)
      : fillToLiteral(index, from: offset, limit: limit)
    // To remember costs more than to try again, until the search has taken long.
    guard end == nil, steps > 4 * text.count else { return end }
    if failures == nil { failures = Failures() }
    if isBounded {
      failures?.single.insert(key)
    } else {
      failures?.runs[index] = offset..<(limit + 1)
    }
    return nil
  }

  /// Tries every offset of the next literal that the placeholder can reach, nearest first.
  private mutating func fillToLiteral(_ index: Int, from offset: Int, limit: Int) -> Int? {
    let literal = template[index + 1].literal
    let kind = template[index].kind
    var next = offset + kind.shortest
    while next <= limit, let found = find(literal, from: next, limit: limit + literal.count) {
      next = found + 1
      let after = found + literal.count
      guard after <= lineEnd, accepts(kind, offset..<found) else { continue }
      let isLast = index == captures.count - 1
      guard let end = isLast ? after : fill(index + 1, from: after) else { continue }
      captures[index] = offset..<found
      return end
    }
    return nil
  }

  /// Fills the last placeholder where only the end of the line or of its own text bounds it.
  private mutating func fillToEnd(_ index: Int, from offset: Int, limit: Int) -> Int? {
    let literal = template[index + 1].literal
    let kind = template[index].kind
    if isAnchoredAtEnd {
      let found = lineEnd - literal.count
      guard found >= offset + kind.shortest, found <= limit, hasLiteral(index + 1, at: found),
        accepts(kind, offset..<found)
      else { return nil }
      captures[index] = offset..<found
      return lineEnd
    }
    var end = limit
    while end >= offset + kind.shortest {
      if accepts(kind, offset..<end) {
        captures[index] = offset..<end
        return end
      }
      end -= 1
    }
    return nil
  }

  private mutating func accepts(_ kind: PlaceholderKind, _ range: Range<Int>) -> Bool {
    guard kind.longest != nil else { return true }
    steps += range.count
    return text[range].withBytes(kind.accepts)
  }

  /// The end of the longest text that the placeholder could take from `offset`.
  private mutating func endOfRun(_ index: Int, from offset: Int) -> Int {
    let kind = template[index].kind
    if kind == .any || kind == .rest { return max(offset, lineEnd) }
    let limit = min(lineEnd, offset + (kind.longest ?? text.count))
    if kind == .quoted {
      guard offset < limit else { return offset }
      return offset
        + (text[offset..<limit].withBytes { PlaceholderGrammar.quotedLength($0[...]) } ?? 0)
    }
    let bytes = template[index].bytes
    var end = offset
    while end < limit {
      while end < limit, bytes.contains(text[end]) { end += 1 }
      guard end < limit, let next = endOfUnit(index, at: end), next <= limit else { break }
      end = next
    }
    steps += end - offset
    return end
  }

  /// The end of the byte, or of the name of an address, that the placeholder can take at an offset.
  private func endOfUnit(_ index: Int, at offset: Int) -> Int? {
    if template[index].bytes.contains(text[offset]) { return offset + 1 }
    return template[index].kind.takesAddressNames ? text.endOfAddressName(at: offset) : nil
  }
}

extension TemplateSearch {
  private func hasLiteral(_ index: Int, at offset: Int) -> Bool {
    searched.holds(template[index].literal, at: offset)
  }

  /// The first offset of a literal that lies wholly in `from..<limit`.
  private mutating func find(_ literal: ByteText, from: Int, limit: Int) -> Int? {
    let found = searched[0..<limit].firstIndex(of: literal, from: from)
    steps += (found ?? min(limit, text.count)) - min(from, text.count) + 1
    return found
  }

  private mutating func endOfLine(from offset: Int) -> Int {
    let end = text.firstIndex(of: UInt8(ascii: "\n"), from: offset) ?? text.count
    steps += end - offset
    let hasReturn = end > offset && text[end - 1] == UInt8(ascii: "\r")
    return hasReturn ? end - 1 : end
  }

  /// The start of the line after the one that ends at `end`; beyond the text when it is the last.
  private func nextLine(after end: Int) -> Int {
    var offset = end
    if offset < text.count, text[offset] == UInt8(ascii: "\r") { offset += 1 }
    return offset + 1
  }
}
