import Basics
import BuiltInPatterns
import ComposeFile

/// An env file that is being filled in; all other lines keep their bytes.
struct EnvironmentText {
  let path: String
  /// Whether the project lacks the file, so that none of its values is the user's.
  let isNew: Bool
  private(set) var bytes: [UInt8]
  private var variables: [DotEnvFile.Variable] = []

  private static let placeholders = BuiltInPatterns.words("setup/placeholders")

  init(_ path: String, _ bytes: [UInt8], isNew: Bool) {
    self.path = path
    self.bytes = bytes
    self.isNew = isNew
    parse()
  }

  private mutating func parse() {
    variables = DotEnvFile(bytes, file: path, scope: VariableScope(shell: [:])).variables
  }

  var names: [String] { variables.map(\.name).distinct() }

  private func variable(_ name: String) -> DotEnvFile.Variable? {
    variables.last { variable in variable.name == name }
  }

  func value(of name: String) -> String? { variable(name)?.value }

  /// The value with its quotes and references.
  func written(_ name: String) -> String? {
    variable(name)?.valueRange.map { range in String(decoding: bytes[range], as: UTF8.self) }
  }

  /// Whether a variable is absent or empty, or has only the placeholder of a template.
  func isOpen(_ name: String) -> Bool {
    guard let variable = variable(name) else { return true }
    // A bare name takes the value of the shell.
    guard variable.valueRange != nil, variable.variables.isEmpty else { return false }
    let value = (variable.value ?? "").lowercased()
    return value.isEmpty || (isNew && Self.isPlaceholder(value))
  }

  private static func isPlaceholder(_ value: String) -> Bool {
    placeholders.contains(where: value.hasPrefix) || value.contains("://<")
  }

  /// Returns false for a value that no quotes keep as it is.
  mutating func set(_ name: String, to value: String) -> Bool {
    guard !value.contains(where: { character in "'\\".contains(character) || character.isNewline })
    else { return false }
    let isPlain = value.allSatisfy { character in character.isAlphanumeric(or: "/:@._-+%,?=&") }
    write(name, isPlain ? value : "'\(value)'")
    return true
  }

  mutating func write(_ name: String, _ text: String) {
    if let range = variable(name)?.valueRange {
      bytes.replaceSubrange(range, with: text.utf8)
    } else {
      append("\(name)=\(text)")
    }
    parse()
  }

  mutating func append(_ line: String) {
    let end = bytes.contains(0x0D) ? "\r\n" : "\n"
    if let last = bytes.last, last != 0x0A { bytes += end.utf8 }
    bytes += (line + end).utf8
  }
}
