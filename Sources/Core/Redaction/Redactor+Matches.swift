import Basics

extension Redactor {
  /// A range to replace, and its secret.
  typealias Match = (range: Range<Int>, secret: ArraySlice<UInt8>, kind: SecretKind)

  static func matches(of spans: [SecretSpan], in bytes: [UInt8]) -> [Match] {
    spans.map { span in (span.range, bytes[span.range], span.kind) }
  }

  /// Sorts matches; those that overlap become one.
  static func merged(_ all: [Match]) -> [Match] {
    guard all.count > 1 else { return all }
    var matches: [Match] = []
    for match in all.sorted(by: { $0.range.lowerBound < $1.range.lowerBound }) {
      guard var last = matches.last, match.range.lowerBound < last.range.upperBound else {
        matches.append(match)
        continue
      }
      // A long random word may be the encoded form of a known secret, which then names it.
      let isEncoded = last.kind == .secret && match.range.count > match.secret.count
      if isEncoded || match.range.count > last.range.count {
        (last.secret, last.kind) = (match.secret, match.kind)
      }
      last.range = last.range.lowerBound..<max(last.range.upperBound, match.range.upperBound)
      matches[matches.count - 1] = last
    }
    return matches
  }

  /// The ranges of some matches and of the placeholders that a text has already, in order.
  static func ranges(of matches: [Match], andPlaceholdersIn bytes: [UInt8]) -> [Range<Int>] {
    let earlier = Placeholder.all(in: bytes).map { ($0.range, bytes[$0.range], $0.kind) as Match }
    return merged(matches + earlier).map(\.range)
  }

  /// Drops the matches inside a placeholder and widens those that cut one, so that none nest.
  static func keepingPlaceholdersWhole(_ matches: [Match], in bytes: [UInt8]) -> [Match] {
    let placeholders = Placeholder.all(in: bytes).map(\.range)
    guard !placeholders.isEmpty else { return matches }
    func placeholder(at position: Int) -> Range<Int>? {
      let index = placeholders.insertionIndex { range in range.upperBound <= position }
      return placeholders[index...].prefix(1).first { range in range.contains(position) }
    }
    let whole = matches.compactMap { match -> Match? in
      let first = placeholder(at: match.range.lowerBound)
      let last = placeholder(at: match.range.upperBound - 1)
      guard first == nil || first != last else { return nil }
      let range = (first ?? match.range).lowerBound..<(last ?? match.range).upperBound
      return (range, match.secret, match.kind)
    }
    return merged(whole)
  }
}
