package import Findings

extension [ErrorList.Entry] {
  /// The error group to which a line belongs, by its position or else by its message.
  package func stating(_ line: Evidence) -> ErrorList.Entry? {
    guard let number = line.line else { return nil }
    let own = filter { entry in entry.id != nil && entry.sample.source == line.source }
    // The line numbers of a deleted log are not those of the present one.
    let exact = own.first { entry in
      !entry.isOnlyRemembered
        && [entry.sample.line, entry.extent.first.line, entry.extent.last.line].contains(number)
    }
    if let exact { return exact }
    let earlier = own.filter { entry in entry.extent.first.line <= number }
    let similar = earlier.filter { entry in
      line.text.overlaps(message: entry.error.text)
        || line.hasNestedJSON && line.text.overlaps(message: entry.error.message)
    }
    // A logger's message such as "request failed" may wrap many different errors.
    let wrapped = earlier.filter { entry in entry.error.outer.contains(where: line.text.overlaps) }
    let candidates = similar.isEmpty && !line.hasNestedJSON ? wrapped : similar
    return candidates.max { left, right in left.extent.first.line < right.extent.first.line }
  }
}

extension ErrorList.Entry {
  fileprivate var isOnlyRemembered: Bool { bursts.isEmpty && !remembered.isEmpty }

  /// The error with the values of one line, since the first of a group may name another port.
  package func error(in line: Evidence) -> LoggedError {
    let start = error.message.prefix { character in !character.isNumber }
    guard start.count < error.message.count, let range = line.text.firstRange(of: start) else {
      return error
    }
    var own = error
    own.message = String(line.text[range.lowerBound...])
    return own.message.filter(\.isLetter) == error.message.filter(\.isLetter) ? own : error
  }
}

extension Evidence {
  /// Whether the line holds a JSON object as a value, as loggers write exceptions.
  package var hasNestedJSON: Bool {
    [":{\"", ": {\"", "\"stack\":"].contains(where: text.contains)
  }
}

extension String {
  /// A shorter message may appear in another one by chance.
  private static let minSharedLetters = 13
  private static let lengthOfUUID = 36

  /// Whether this text contains a message or is a part of it, whatever their numbers and UUIDs.
  package func overlaps(message: String) -> Bool {
    let (own, other) = (lettersOutsideUUIDs, message.lettersOutsideUUIDs)
    return Swift.min(own.count, other.count) >= Self.minSharedLetters
      && (own.contains(other.prefix(200)) || other.contains(own))
  }

  private var lettersOutsideUUIDs: String {
    let words = split { character in
      !character.isLetter && !character.isNumber && character != "-"
    }
    let others = words.filter { word in
      word.count != Self.lengthOfUUID || !word.allSatisfy { $0.isHexDigit || $0 == "-" }
    }
    return String(others.joined().filter(\.isLetter))
  }
}
