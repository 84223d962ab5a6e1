import Basics

/// A `.env` file or a file named by `env_file`: `[export ]NAME[=VALUE]` lines.
///
/// Unquoted and double-quoted values are interpolated, single-quoted ones are taken as they are, and
/// an unquoted value ends at a space before `#`, which neither a tab nor the equals sign replaces
/// (compose-spec/compose-go `dotenv/parser.go`).
package struct DotEnvFile: Sendable {
  /// One assignment.
  package struct Variable: Sendable {
    package var name: String
    /// nil: named without a value and not set in the shell.
    package var value: String?
    /// The line(s) of the assignment without the line end.
    package var origin: SettingOrigin
    /// The bytes of the value with its quotes; nil for a name without `=`.
    package var valueRange: Range<Int>?
    package var variables: [VariableUse] = []
  }

  /// How values are read.
  package enum Format: Sendable {
    case quoted
    /// `format: raw` of an `env_file` entry: the text behind `=` as it is.
    case raw
  }

  package private(set) var variables: [Variable] = []
  private(set) var warnings: [ComposeWarning] = []

  /// The initial scope with the variables of the file added.
  private(set) var scope: VariableScope

  private let file: String
  private let bytes: [UInt8]

  /// Parses a file of at most `maxBytes`.
  package init(_ bytes: [UInt8], file: String, scope: VariableScope, format: Format = .quoted) {
    self.file = file
    self.scope = scope
    self.bytes = bytes.count <= Self.maxBytes ? bytes : []
    if bytes.count > Self.maxBytes {
      warn(1, "larger than \(Self.maxBytes) bytes; not read")
    }
    var line = 1
    var index = self.bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0
    while index < self.bytes.count {
      let end = readLine(at: index, line: line, format: format)
      line += self.bytes[index..<end].count { $0 == UInt8(ascii: "\n") }
      index = end
    }
  }

  static let maxBytes = 4 << 20

  /// Reads the assignment whose line starts at `start`; returns the start of the next line.
  private mutating func readLine(at start: Int, line: Int, format: Format) -> Int {
    let lineEnd = bytes[start...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
    let next = min(lineEnd + 1, bytes.count)
    var head = Self.trimmed(bytes[start..<lineEnd])
    guard let first = head.first, first != UInt8(ascii: "#") else { return next }
    if head.starts(with: "export ".utf8) { head = Self.trimmed(head.dropFirst(7)) }

    let separators: [UInt8] =
      format == .raw ? [UInt8(ascii: "=")] : [UInt8(ascii: "="), UInt8(ascii: ":")]
    guard let separator = head.firstIndex(where: separators.contains) else {
      let name = String(decoding: head, as: UTF8.self)
      let value = Self.isName(name) ? scope[name]?.text : nil
      // The warning omits the line, which may be part of an unquoted secret key.
      if !Self.isName(name) {
        warn(line, "this is no NAME=VALUE", "Write NAME=VALUE, or # before it.")
      }
      add(Variable(name: name, value: value, origin: origin(line, head.startIndex..<head.endIndex)))
      return next
    }
    let name = String(decoding: Self.trimmed(head[..<separator]), as: UTF8.self)
    guard Self.isName(name) else {
      warn(
        line, "the text before the \"=\" is no valid variable name",
        "Use letters, digits, _, - and dots only.")
      return next
    }
    let assignment = Assignment(name: name, line: line, start: head.startIndex)
    if format == .raw {
      let text = bytes[(separator + 1)..<lineEnd].dropLast(bytes[lineEnd - 1] == 0x0D ? 1 : 0)
      add(assignment, String(decoding: text, as: UTF8.self), at: text.indices)
      return next
    }
    return readValue(assignment, after: separator + 1, lineEnd: lineEnd)
  }

  private struct Assignment {
    var name: String
    var line: Int
    var start: Int
  }

  private mutating func readValue(_ assignment: Assignment, after start: Int, lineEnd: Int) -> Int {
    let rest = Self.trimmed(bytes[start..<lineEnd])
    if let quote = rest.first, quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'") {
      if let close = closingQuote(quote, from: rest.startIndex + 1) {
        addQuoted(assignment, quote: quote, range: rest.startIndex..<(close + 1))
        let end = bytes[close...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
        return min(end + 1, bytes.count)
      }
      warn(
        assignment.line, "the quote of \(assignment.name) is not closed",
        "Close it, or leave it out.")
    }
    let comment = rest.indices.dropFirst().first { index in
      rest[index] == UInt8(ascii: "#") && rest[index - 1] == UInt8(ascii: " ")
    }
    let end = comment ?? rest.endIndex
    let value = Self.trimmed(rest[..<end])
    var expansion = Interpolation(
      scope: scope, origin: origin(assignment.line, assignment.start..<end))
    let text = expansion.expanded(String(decoding: value, as: UTF8.self))
    let range = value.isEmpty ? start..<start : value.startIndex..<value.endIndex
    add(assignment, text, at: range, using: expansion.variables)
    return min(lineEnd + 1, bytes.count)
  }

  private mutating func addQuoted(_ assignment: Assignment, quote: UInt8, range: Range<Int>) {
    let inner = bytes[(range.lowerBound + 1)..<(range.upperBound - 1)]
    guard quote == UInt8(ascii: "\"") else {
      // In single quotes, only the quote itself can be escaped.
      let text = inner.replacing("\\'".utf8, with: "'".utf8)
      return add(assignment, String(decoding: text, as: UTF8.self), at: range)
    }
    let location = origin(assignment.line, assignment.start..<range.upperBound)
    var expansion = Interpolation(scope: scope, origin: location)
    let text = expansion.expanded(Self.unescaped(inner))
    add(assignment, text, at: range, using: expansion.variables)
  }

  private mutating func add(
    _ assignment: Assignment, _ value: String, at range: Range<Int>, using uses: [VariableUse] = []
  ) {
    let place = origin(assignment.line, assignment.start..<range.upperBound)
    add(
      Variable(
        name: assignment.name, value: value, origin: place, valueRange: range, variables: uses))
  }

  private mutating func add(_ variable: Variable) {
    guard Self.isName(variable.name) else { return }
    variables.append(variable)
    scope.read(variable)
  }

  private mutating func warn(_ line: Int, _ message: String, _ remedy: String = "") {
    guard warnings.count < 20 else { return }
    warnings.append(
      ComposeWarning(
        file: file, line: line, problem: message, kind: remedy.isEmpty ? .notRead : .wrongValue,
        remedy: remedy))
  }

  private func origin(_ line: Int, _ range: Range<Int>) -> SettingOrigin {
    SettingOrigin(kind: .environmentFile, file: file, line: line, range: range)
  }

  private func closingQuote(_ quote: UInt8, from start: Int) -> Int? {
    var index = start
    while index < bytes.count {
      if bytes[index] == quote { return index }
      index += bytes[index] == UInt8(ascii: "\\") ? 2 : 1
    }
    return nil
  }
}

extension DotEnvFile {
  private static func isName(_ text: String) -> Bool {
    !text.isEmpty && text.utf8.allSatisfy { $0.isAlphanumeric(or: "_.-[]") }
  }

  private static func trimmed(_ bytes: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    bytes.trimming { $0.isBlank || $0 == UInt8(ascii: "\r") }
  }
}
