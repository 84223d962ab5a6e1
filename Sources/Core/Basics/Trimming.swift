extension BidirectionalCollection {
  /// The collection without the elements at both ends that match.
  package func trimming(while matches: (Element) -> Bool) -> SubSequence {
    var rest = drop(while: matches)
    while let last = rest.last, matches(last) { rest.removeLast() }
    return rest
  }
}

extension StringProtocol {
  /// The text without white space and line breaks at both ends.
  package var trimmingBlanks: String { String(trimming(while: \.isWhitespace)) }
}
