import Basics

/// Splits the arguments of an instruction into words, and resolves their quotes and variables.
///
/// The base image may set any variable. One without a known value therefore stays as `${NAME}`,
/// and a path with a dollar sign counts as unknown.
struct WordLexer {
  let escape: Character
  var variables: [String: String] = [:]

  private static let maxWordBytes = 4096
  private static let maxDepth = 8

  /// The words with their quotes.
  func rawWords(_ text: String) -> [String] {
    var words = [""]
    var quote: Character?
    var isEscaped = false
    for character in text {
      if character.isWhitespace, quote == nil, !isEscaped {
        words.append("")
        continue
      }
      words[words.count - 1].append(character)
      if isEscaped {
        isEscaped = false
      } else if character == escape, quote != "'" {
        isEscaped = true
      } else if character == quote {
        quote = nil
      } else if quote == nil, character == "\"" || character == "'" {
        quote = character
      }
    }
    return words.filter { word in !word.isEmpty }
  }

  func words(of instruction: Instruction) -> [String] {
    (instruction.execWords ?? rawWords(instruction.arguments)).map { word in expanded(word) }
  }

  /// What `ENV A=1 B=2`, the older `ENV A 1`, or `ARG A B=2` sets.
  func assignments(of instruction: Instruction) -> [(name: String, value: String?)] {
    let words = rawWords(instruction.arguments)
    if instruction.keyword == "ENV", let name = words.first, name.assignment == nil {
      return [(name, expanded(instruction.arguments.dropFirst(name.count).trimmingBlanks))]
    }
    return words.map { word in
      guard let (name, value) = word.assignment else { return (word, nil) }
      return (expanded(name), expanded(value))
    }
  }

  func expanded(_ word: String, depth: Int = 0) -> String {
    var result = ""
    var quote: Character?
    var rest = word[...]
    while let character = rest.popFirst() {
      guard result.utf8.count < Self.maxWordBytes, depth < Self.maxDepth else { return "${}" }
      switch character {
      case quote: quote = nil
      case _ where quote == "'": result.append(character)
      case escape where quote == nil || ["\"", "$", escape].contains(rest.first):
        if let next = rest.popFirst() { result.append(next) }
      case "\"" where quote == nil, "'" where quote == nil: quote = character
      case "$": result += takeVariable(from: &rest, depth: depth)
      default: result.append(character)
      }
    }
    return result
  }

  /// Resolves what follows a dollar sign: `NAME`, `{NAME}`, `{NAME:-default}` or `{NAME:+other}`.
  private func takeVariable(from rest: inout Substring, depth: Int) -> String {
    let expression = Self.takeExpression(from: &rest)
    let name = expression.prefix(while: Self.isInName)
    guard !name.isEmpty else { return "$" }
    let value = variables[String(name)]
    let modifier = expression[name.endIndex...]
    let isSet = value != nil && !(modifier.first == ":" && value == "")
    let operation = modifier.trimmingPrefix(":")
    var operand: String { expanded(String(operation.dropFirst()), depth: depth + 1) }
    switch operation.first {
    case nil, "?": return value ?? "${\(name)}"
    case "-": return isSet ? value ?? "" : operand
    case "+": return isSet ? operand : ""
    default: return "${\(expression)}"
    }
  }

  private static func takeExpression(from rest: inout Substring) -> Substring {
    guard rest.first == "{" else {
      let name = rest.prefix(while: isInName)
      rest = rest[name.endIndex...]
      return name
    }
    var openBraces = 0
    let braced = rest.prefix { character in
      if character == "{" { openBraces += 1 }
      if character == "}" { openBraces -= 1 }
      return openBraces > 0
    }
    rest = rest[braced.endIndex...].dropFirst()
    return braced.dropFirst()
  }

  private static func isInName(_ character: Character) -> Bool { character.isAlphanumeric(or: "_") }
}
