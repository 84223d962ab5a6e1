/// One line of a file that holds settings.
package struct SettingLine: Hashable {
  package var file: String
  /// The 1-based line number.
  package var number: Int
  /// The line without its line end.
  package var text: String
  /// The key of the service that it belongs to (`command`, `ports`); nil in a mounted file.
  package var key: String?

  var isComment: Bool {
    let start = text.drop(while: \.isWhitespace)
    return start.isEmpty || ["#", ";", "//"].contains { start.hasPrefix($0) }
  }

  /// Whether the program reads it, and not Docker.
  var isProgramSetting: Bool {
    key.map { ["environment", "command", "entrypoint", "labels"].contains($0) } ?? true
  }

  /// Whether the line contains one of these lower-case strings, ignoring case.
  func mentions(_ texts: String...) -> Bool {
    let lower = text.lowercased()
    return texts.contains { lower.contains($0) }
  }

  /// The whole-word ranges of a value: `db` is not in `db2` or `db.example`, nor `80` in `8080`.
  func ranges(of value: String) -> [Range<String.Index>] {
    func isInWord(_ character: Character?) -> Bool {
      character.map { $0.isLetter || $0.isNumber || "_-.".contains($0) } ?? false
    }
    guard !value.isEmpty else { return [] }
    return text.ranges(of: value).filter { range in
      let before = text[..<range.lowerBound]
      // `${HOST:-db}` has its default behind a hyphen.
      return (!isInWord(before.last) || before.hasSuffix(":-"))
        && !isInWord(text[range.upperBound...].first)
    }
  }

  /// The ports behind a host, as 8000 in `http://localhost:8000/health`.
  func ports(after host: String) -> [Int] {
    ranges(of: host).compactMap { range -> Int? in
      let rest: Substring = text[range.upperBound...]
      guard rest.first == ":" else { return nil }
      let digits: Substring = rest.dropFirst().prefix(while: \.isNumber)
      return Int(digits)
    }
  }

  /// The line with these ranges replaced.
  func replacing(_ ranges: [Range<String.Index>], with new: String) -> SettingLine {
    var line = self
    line.text = ""
    var next = text.startIndex
    for range in ranges where range.lowerBound >= next {
      line.text += text[next..<range.lowerBound] + new
      next = range.upperBound
    }
    line.text += text[next...]
    return line
  }

  /// The line with a whole value replaced; nil where it does not have the value.
  func replacing(_ value: String, with new: String) -> SettingLine? {
    let found = ranges(of: value)
    return found.isEmpty ? nil : replacing(found, with: new)
  }

  /// The number and its unit after a name, as in `pool_size = 5`, `name 5s` or `--name=5`.
  func amount(after name: String) -> Substring? {
    let dashed = name.replacing("_", with: "-")
    guard let range = [name, "--" + name, "--" + dashed].flatMap(ranges(of:)).first else {
      return nil
    }
    let amount = text[range.upperBound...].drop { " \t=:\"'".contains($0) }
      .prefix { $0.isLetter || $0.isNumber }
    return amount.first?.isNumber == true ? amount : nil
  }

  /// The line with one of its amounts doubled; nil for zero, a fraction and a huge number.
  func doubling(_ amount: Substring) -> SettingLine? {
    let digits = amount.prefix(while: \.isNumber)
    guard digits.count <= 9, let value = Int(digits), value > 0,
      text[digits.endIndex...].first != "."
    else { return nil }
    return replacing([digits.startIndex..<digits.endIndex], with: "\(value * 2)")
  }
}
