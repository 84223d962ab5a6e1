import Basics

/// Finds values again wherever their lines are quoted: in an excerpt, a diff, a trace or a message.
///
/// A value counts only behind the text that precedes it in its file, since it may be an ordinary
/// word elsewhere.
struct LiteralIndex: Sendable {
  /// What precedes a value in its line, backwards and without the blanks and escapes that a quote
  /// may change; where that is little, also the byte that follows the value.
  struct Context: Hashable, Sendable {
    var before: ArraySlice<UInt8>
    var after: UInt8?

    /// That of a value which counts wherever it is a whole word.
    static let anywhere: Context = Context(before: [], after: nil)

    private static let maxBytes = 12
    private static let minBytes = 3

    /// All the contexts that a range is in; the first is the one of its own file.
    static func all(of range: Range<Int>, in bytes: [UInt8]) -> [Context] {
      func isKept(_ byte: UInt8) -> Bool { !byte.isSpace && !byte.isBackslash }
      let line = bytes[..<range.lowerBound].suffix(8 * maxBytes).reversed().prefix { $0 != 0x0a }
      let before = Array(line.filter(isKept).prefix(maxBytes))
      let rest = bytes[range.upperBound...].prefix(maxBytes).prefix { byte in byte != 0x0a }
      let after = rest.first(where: isKept) ?? 0
      return (0...before.count).reversed().map { count in
        Context(before: before.prefix(count), after: count < minBytes ? after : nil)
      }
    }
  }

  private var contexts: [ArraySlice<UInt8>: Set<Context>] = [:]
  /// The lengths of the values, by a hash of their first bytes; empty without any value.
  private var lengths: [[Int]] = []

  private static let keyBytes = 3
  private static let slotBits: UInt32 = 14

  /// The ranges of the values that begin at an index as whole words, in any context.
  func values(at start: Int, in bytes: [UInt8]) -> [Range<Int>] {
    guard !lengths.isEmpty, start + Self.keyBytes <= bytes.count else { return [] }
    return lengths[Self.slot(of: bytes, at: start)].map { length in start..<(start + length) }
      .filter { range in
        range.upperBound <= bytes.count && contexts[bytes[range]] != nil && bytes.isWholeWord(range)
      }
  }

  mutating func add(_ value: [UInt8], in context: Context) {
    guard value.count >= Self.keyBytes else { return }
    if lengths.isEmpty { lengths = Array(repeating: [], count: 1 << Self.slotBits) }
    contexts[value[...], default: []].insert(context)
    let slot = Self.slot(of: value, at: 0)
    if !lengths[slot].contains(value.count) { lengths[slot].append(value.count) }
  }

  /// The ranges of the values in a text, in order of their starts.
  func occurrences(in bytes: [UInt8]) -> [Range<Int>] {
    guard !lengths.isEmpty, bytes.count >= Self.keyBytes else { return [] }
    var found: [Range<Int>] = []
    var start = 0
    while start + Self.keyBytes <= bytes.count {
      defer { start += 1 }
      let slot = Self.slot(of: bytes, at: start)
      guard !lengths[slot].isEmpty else { continue }
      for length in lengths[slot] where start + length <= bytes.count {
        let range = start..<(start + length)
        guard let known = contexts[bytes[range]] else { continue }
        let isWord = bytes.isWholeWord(range)
        let fits = Context.all(of: range, in: bytes).contains { context in
          known.contains(context) && (isWord || !context.before.isEmpty)
        }
        if fits || isWord && known.contains(.anywhere) { found.append(range) }
      }
    }
    return found
  }

  private static func slot(of bytes: [UInt8], at start: Int) -> Int {
    let key = UInt32(bytes[start]) << 16 | UInt32(bytes[start + 1]) << 8 | UInt32(bytes[start + 2])
    return Int((key &* 0x9E37_79B1) >> (32 - slotBits))
  }
}

extension [UInt8] {
  /// Whether no letter or digit continues a range on either side.
  func isWholeWord(_ range: Range<Int>) -> Bool {
    !(at(range.lowerBound - 1).isAlphanumeric && at(range.lowerBound).isAlphanumeric)
      && !(at(range.upperBound).isAlphanumeric && at(range.upperBound - 1).isAlphanumeric)
  }
}
