import Findings
import Matching
package import Rules

/// Finds the known wordings that `KeywordFilter` would miss, such as `database is locked`.
///
/// Each wording is represented by one literal part. The whole of it is compared later, for kept lines.
package final class KnownPhrases: Sendable {
  private struct Phrase {
    var folded: [UInt8]
    var isFailure: Bool
    /// The next phrase of the same slot, or -1.
    var next: Int32
  }

  private let phrases: [Phrase]
  /// For each hash of a phrase's first bytes, the first such phrase, or -1.
  private let heads: [Int32]
  /// A bit for each longer hash: it rules out nearly all places, and fits the nearest cache.
  private let filter: [UInt8]

  /// Shorter parts stand in too many lines.
  static let shortest = 8
  private static let slotBits: UInt64 = 14

  /// For text that is judged without pattern files.
  package static let none = KnownPhrases(.empty)

  package init(_ library: RuleLibrary) {
    var phrases: [Phrase] = []
    var heads = [Int32](repeating: -1, count: 1 << Self.slotBits)
    var filter = [UInt8](repeating: 0, count: heads.count)
    for (var wording, wanted) in library.markedTemplates {
      wording.withUTF8 { wording in
        var part = UnsafeRawBufferPointer(start: nil, count: 0)
        let isMarked = Self.hasPart(UnsafeRawBufferPointer(wording)) { next in
          if next.count > part.count { part = next }
          return KeywordFilter.found(in: next) == wanted
        }
        guard !isMarked, part.count >= Self.shortest else { return }
        let (slot, bit) = Self.slot(part, at: 0)
        filter[slot] |= bit
        phrases.append(
          Phrase(folded: part.map(\.folded), isFailure: wanted == .failure, next: heads[slot]))
        heads[slot] = Int32(phrases.count - 1)
      }
    }
    (self.phrases, self.heads, self.filter) = (phrases, heads, filter)
  }

  /// The parts, folded.
  package var literals: [[UInt8]] { phrases.map(\.folded) }

  /// What a text may tell, by the known wordings and the general marks together.
  func mark(in text: UnsafeRawBufferPointer) -> KeywordFilter.Mark? {
    // Only the start of a text is searched, but a long stack trace names its failure at the end.
    if text.count > KeywordFilter.maxBytes, text.firstLine.count < text.count,
      mark(in: UnsafeRawBufferPointer(rebasing: text.suffix(KeywordFilter.maxBytes))) == .failure
    {
      return .failure
    }
    let general = KeywordFilter.found(in: text)
    guard let (isFailure, range) = phrase(in: text) else { return general }
    if isFailure { return .failure }
    guard general == .failure else { return general ?? .activity }
    // `Waiting for connections` is a ready line, unless the rest of it speaks of a failure.
    let failsElsewhere = [text[..<range.lowerBound], text[range.upperBound...]].contains {
      KeywordFilter.found(in: UnsafeRawBufferPointer(rebasing: $0)) == .failure
    }
    return failsElsewhere ? .failure : .activity
  }

  /// The first phrase of a failure, else the longest other one.
  private func phrase(in text: UnsafeRawBufferPointer) -> (isFailure: Bool, range: Range<Int>)? {
    let end = min(text.count, KeywordFilter.maxBytes)
    guard end >= Self.shortest else { return nil }
    var longest = 0..<0
    for at in 0...(end - Self.shortest) {
      let (slot, bit) = Self.slot(text, at: at)
      guard filter[slot] & bit != 0 else { continue }
      var place = Int(heads[slot])
      while place >= 0 {
        if text.holds(phrases[place].folded, at: at) {
          let range = at..<(at + phrases[place].folded.count)
          if phrases[place].isFailure { return (true, range) }
          if range.count > longest.count { longest = range }
        }
        place = Int(phrases[place].next)
      }
    }
    return longest.isEmpty ? nil : (false, longest)
  }

  /// A hash of eight bytes in which capital and small letters are the same.
  private static func slot(_ text: UnsafeRawBufferPointer, at place: Int) -> (slot: Int, bit: UInt8)
  {
    let bytes = text.loadUnaligned(fromByteOffset: place, as: UInt64.self) | 0x2020_2020_2020_2020
    let hash = Int((bytes &* 0x9E37_79B9_7F4A_7C15) &>> (64 - slotBits - 3))
    return (hash >> 3, 1 &<< (hash & 7))
  }

  /// Looks at the stretches outside the placeholders that JSON does not escape.
  private static func hasPart(
    _ wording: UnsafeRawBufferPointer, where isWanted: (UnsafeRawBufferPointer) -> Bool
  ) -> Bool {
    var start = 0
    var isPlaceholder = false
    for at in wording.indices {
      let sign = Unicode.Scalar(wording[at])
      switch sign {
      case "{", "}", "\"", "\\", "<", ">", "&":
        if !isPlaceholder, isWanted(.init(rebasing: wording[start..<at])) { return true }
        // The second brace of `{{` takes the first back.
        (isPlaceholder, start) = (sign == "{" && !isPlaceholder, at + 1)
      default: break
      }
    }
    return isWanted(.init(rebasing: wording[start...]))
  }
}

extension RuleLibrary {
  /// The templates whose lines are to be kept, each with the mark that such a line needs.
  fileprivate var markedTemplates: [(text: String, mark: KeywordFilter.Mark)] {
    messages.rules.flatMap { rule -> [(String, KeywordFilter.Mark)] in
      // `Listening on 127.0.0.1` is judged among the ready lines.
      let isFailure =
        rule.role == .givenUp || rule.role == .failure && rule.failureClass != .listensElsewhere
      guard isFailure || rule.role == .ready else { return [] }
      return rule.match.map { ($0.text, isFailure ? .failure : .ready) }
    }
  }
}
