import LogStream

/// Keeps a CI runner from obeying text that logtriage quotes from its input.
///
/// GitHub Actions runs a line that begins with `::name::`, also after blanks, so wrapping can make
/// one. GitHub, Azure Pipelines and TeamCity run `##[…]`, `##vso[…]` and `##teamcity[…]` anywhere in
/// a line. The finished output is therefore checked, not the quoted values.
enum WorkflowCommands {
  private static let bracketed = ["[", "vso[", "teamcity["]

  /// Puts a blank into each command's marker: `: :error::`, `## [error]`.
  ///
  /// - Parameters:
  ///   - text: An output. In JSON a `#` is escaped instead, which leaves the values unchanged.
  ///   - keepsAnnotations: Whether lines that begin with `::` are the program's own commands.
  /// - Returns: The text that is safe to print.
  static func defused(_ text: String, keepsAnnotations: Bool = false) -> String {
    let bytes = Array(text.utf8)
    let isJSON = JSONTexts.isDocument(text)
    var result: [UInt8] = []
    var (copied, lineStart) = (0, 0)
    var isFirstColon = true
    for index in bytes.indices {
      switch bytes[index] {
      case 0x0a, 0x0d: (lineStart, isFirstColon) = (index + 1, true)
      case UInt8(ascii: ":") where isFirstColon && !keepsAnnotations:
        isFirstColon = false
        guard isLineCommand(bytes[index...], after: bytes[lineStart..<index]) else { continue }
        result += bytes[copied...index] + [0x20]
        copied = index + 1
      case UInt8(ascii: "#") where index > 0 && bytes[index - 1] == UInt8(ascii: "#"):
        let rest = bytes[(index + 1)...].prefix(9).map { $0.isUpper ? $0 | 0x20 : $0 }
        guard bracketed.contains(where: { rest.starts(with: $0.utf8) }) else { continue }
        result += bytes[copied..<index] + Array((isJSON ? "\\u0023" : "# ").utf8)
        copied = index + 1
      default: break
      }
    }
    return copied == 0 ? text : String(decoding: result + bytes[copied...], as: UTF8.self)
  }

  /// Whether `::name` begins after white space and the line has a second `::`; `::1` is an address.
  private static func isLineCommand(_ rest: ArraySlice<UInt8>, after indent: ArraySlice<UInt8>)
    -> Bool
  {
    guard rest.starts(with: "::".utf8), rest.dropFirst(2).first?.isLetter == true else {
      return false
    }
    let line = rest.dropFirst(2).prefix { $0 != 0x0a }
    return String(decoding: indent, as: UTF8.self).allSatisfy(\.isWhitespace)
      && zip(line, line.dropFirst()).contains { $0 == UInt8(ascii: ":") && $1 == $0 }
  }
}
