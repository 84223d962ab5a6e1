/// A range of UTF-8 bytes that holds a secret.
struct SecretSpan: Equatable, Sendable {
  var range: Range<Int>
  var kind: SecretKind

  /// The same span in a text that has `offset` more bytes before it.
  func moved(by offset: Int) -> SecretSpan {
    SecretSpan(range: (range.lowerBound + offset)..<(range.upperBound + offset), kind: kind)
  }

  /// Sorts spans and joins those that overlap; a joined span has the kind of its first.
  static func merged(_ spans: [SecretSpan]) -> [SecretSpan] {
    guard spans.count > 1 else { return spans }
    var result: [SecretSpan] = []
    for span in spans.sorted(by: { $0.range.lowerBound < $1.range.lowerBound }) {
      guard let last = result.last?.range, span.range.lowerBound < last.upperBound else {
        result.append(span)
        continue
      }
      result[result.count - 1].range = last.lowerBound..<max(last.upperBound, span.range.upperBound)
    }
    return result
  }
}
