import Basics

extension LoggedError {
  /// The message with a star for each path and quoted name; nil if it has none, or nothing else.
  ///
  /// Errors with the same pattern are a family: `open() "*" failed`.
  package var pattern: String? {
    let bytes = Array(message.utf8)
    var (pattern, rest, hasValue) = ([UInt8](), bytes[...], false)
    pattern.reserveCapacity(bytes.count)
    while let byte = rest.first {
      if let length = Self.lengthOfValue(startOf: rest, after: pattern.last ?? 0x20) {
        pattern.append(UInt8(ascii: "*"))
        (rest, hasValue) = (rest.dropFirst(length), true)
        // A closing quote opens nothing.
        let closing = rest.prefix(rest.first == 0x20 ? 0 : 2)
        pattern += closing
        rest = rest.dropFirst(closing.count)
      } else {
        pattern.append(byte)
        rest = rest.dropFirst()
      }
    }
    guard hasValue, type != nil || pattern.contains(where: \.isLetter) else { return nil }
    return String(decoding: pattern, as: UTF8.self)
  }

  /// Quoted words with blanks are a reason, and no name.
  private static func lengthOfValue(startOf text: ArraySlice<UInt8>, after before: UInt8) -> Int? {
    let isPath = text.first == UInt8(ascii: "/")
    guard before == UInt8(ascii: "\"") || before == UInt8(ascii: "'") else {
      return isPath && !before.isAlphanumeric ? text.prefix { $0 != 0x20 }.count : nil
    }
    let value = text.prefix { $0 != before }
    let isName =
      value.count < text.count && !value.contains(0x20) && value.contains(where: \.isAlphanumeric)
    return isPath || isName ? value.count : nil
  }
}

extension ErrorGroup.Key {
  /// The key of the one group that its family becomes when it has many members.
  package var folded: ErrorGroup.Key? {
    family.map { ErrorGroup.Key(hash: $0, isWarning: isWarning, family: $0) }
  }

  /// Whether both name the same errors, or one is the folded family of the other.
  package func matches(_ other: ErrorGroup.Key?) -> Bool {
    guard let other, isWarning == other.isWarning else { return false }
    return hash == other.hash || hash == other.family || family == other.hash
  }

  // The family is optional, so it is no part of a key's identity.
  package static func == (left: Self, right: Self) -> Bool {
    left.hash == right.hash && left.isWarning == right.isWarning
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(hash) }
}
