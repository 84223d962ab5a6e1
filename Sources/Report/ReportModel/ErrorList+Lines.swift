package import Findings

extension [ErrorList.Entry] {
  /// The error group of a line among those of its service.
  package func group(of line: DecisiveLine) -> ErrorList.Entry? {
    filter { entry in entry.service == line.service }.group(of: line.evidence)
  }

  /// The error group to which a line belongs.
  ///
  /// A line without a key, such as a signature's sample, is found by its position, or by the
  /// identity of its message.
  package func group(of line: Evidence) -> ErrorList.Entry? {
    guard let number = line.line else { return nil }
    let own = filter { entry in entry.id != nil && entry.sample.source == line.source }
    // The line numbers of a deleted log are not those of the present one.
    let atLine = own.first { entry in
      !entry.isOnlyRemembered
        && [entry.sample.line, entry.extent.first.line, entry.extent.last.line].contains(number)
    }
    if let known = atLine ?? own.first(where: { entry in entry.has(line) }) { return known }
    let identity = ErrorIdentity(message: line.text)
    return own.last { entry in
      entry.extent.first.line <= number && identity.includes(entry.identity)
        && (entry.error.type != nil || entry.identity.isSentence)
    }
  }
}

extension ErrorList.Entry {
  fileprivate var isOnlyRemembered: Bool { bursts.isEmpty && !remembered.isEmpty }

  /// Whether a line is of its records; of a plain record, only the line with the message counts.
  fileprivate func has(_ line: Evidence) -> Bool {
    guard keys.contains(where: { key in key.matches(line.errorKey) }) else { return false }
    return error.type != nil || line.text.contains(error.message.prefix(while: \.isLetter))
  }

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
