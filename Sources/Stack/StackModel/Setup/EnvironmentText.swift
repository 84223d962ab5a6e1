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
    if isNew { moveCommentsOutOfValues() }
  }

  /// Compose takes the comment in `HOST= # the cache` as the value, so the comment gets a line of its own.
  private mutating func moveCommentsOutOfValues() {
    let lineEnd = self.lineEnd
    let textStart = bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
    var edited: [UInt8] = []
    var copiedEnd = 0
    for variable in variables {
      guard let value = variable.valueRange, isComment(value) else { continue }
      let start = value.lowerBound
      let lineStart = bytes[..<start].lastIndex(of: 0x0A).map { index in index + 1 } ?? textStart
      let end = bytes[start...].prefix { byte in byte != 0x0A && byte != 0x0D }.endIndex
      edited += bytes[copiedEnd..<lineStart]
      edited += bytes[value.lowerBound..<end]
      edited += lineEnd.utf8
      edited += bytes[lineStart..<value.lowerBound].trimming(while: \.isBlank)
      copiedEnd = end
    }
    bytes = edited + bytes[copiedEnd...]
    parse()
  }

  /// A blank beside the mark tells a comment from a value such as `#ff0000`.
  private func isComment(_ value: Range<Int>) -> Bool {
    guard bytes[value].first == UInt8(ascii: "#") else { return false }
    return bytes[value.lowerBound - 1].isBlank || bytes[value].dropFirst().first?.isBlank == true
  }

  private var lineEnd: String { bytes.contains(0x0D) ? "\r\n" : "\n" }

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

  static func isPlaceholder(_ value: String) -> Bool {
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
    let end = lineEnd
    if let last = bytes.last, last != 0x0A { bytes += end.utf8 }
    bytes += (line + end).utf8
  }
}
