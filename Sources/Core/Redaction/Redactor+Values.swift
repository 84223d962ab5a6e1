/// Redacts the values of a document before it is serialised, so that no secret can damage its syntax.
extension Redactor {
  /// Remembers the secrets of the values, and the numbers that their placeholders have taken.
  package mutating func learn(_ values: KeyedValues) {
    for bytes in values.all { pseudonyms.notePlaceholders(in: bytes) }
    for match in values.matches(scan: recognizedMatches).joined() {
      remember(match.secret, match.kind)
    }
  }

  /// Returns each value without its secrets; nil for one that has none.
  package mutating func redact(_ values: KeyedValues) -> [[UInt8]?] {
    let found = values.matches { text in matches(in: text) }
    return zip(values.all, found).map { bytes, matches in
      let shown = replacing(matches, in: bytes)
      return shown == bytes ? nil : shown
    }
  }

  /// For each value, the ranges that `redact` would replace and those of placeholders, in order.
  package func hiddenRanges(in values: KeyedValues) -> [[Range<Int>]] {
    let found = values.matches { text in matches(in: text) }
    return zip(values.all, found).map { bytes, matches in
      Self.ranges(of: matches, andPlaceholdersIn: bytes)
    }
  }
}
