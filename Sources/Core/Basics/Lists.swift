extension Collection<String> {
  /// `a, b, c`, or `a, b and 3 more` where there are more than `max`.
  package func listed(max: Int) -> String {
    prefix(max).joined(separator: ", ") + (count > max ? " and \(count - max) more" : "")
  }
}

extension Int {
  /// The number with a noun whose plural ends in `s`: `1 node`, `3 nodes`.
  package func counting(_ noun: String) -> String { "\(self) \(noun)\(self == 1 ? "" : "s")" }
}
