import Basics

/// Keeps a CI runner from obeying text that logtriage quotes from its input.
///
/// GitHub Actions runs a line that begins with `::name::`, also after blanks, so wrapping can make
/// one. GitHub, Azure Pipelines and TeamCity run `##[…]`, `##vso[…]` and `##teamcity[…]` anywhere in
/// a line. The finished output is therefore checked, not the quoted values.
package enum WorkflowCommands {
  private static let bracketed = ["[", "vso[", "teamcity["]

  /// Which commands of an output are defused.
  package enum Scope {
    case all
    /// Lines that begin with `::` are the program's own annotations.
    case exceptAnnotations
    /// The output is data that must stay exact and has no escapes: a redacted copy or a diff.
    case nothing
  }

  /// Breaks the marker of each command: `: :error::`, `## [error]`.
  ///
  /// JSON, HTML, XML and baselines get an escape instead of a blank, which keeps their values.
  package static func defused(_ text: String, _ scope: Scope = .all) -> String {
    guard scope != .nothing else { return text }
    let bytes = Array(text.utf8)
    let (hash, colon) = replacements(in: text)
    var result: [UInt8] = []
    var (copied, lineStart) = (0, 0)
    var isFirstColon = true
    for index in bytes.indices {
      switch bytes[index] {
      case 0x0a, 0x0d: (lineStart, isFirstColon) = (index + 1, true)
      case UInt8(ascii: ":") where isFirstColon && scope == .all:
        isFirstColon = false
        guard isLineCommand(bytes[index...], after: bytes[lineStart..<index]) else { continue }
        result += bytes[copied...index] + Array(colon.utf8)
        copied = index + 2
      case UInt8(ascii: "#") where index > 0 && bytes[index - 1] == UInt8(ascii: "#"):
        let rest = bytes[(index + 1)...].prefix(9).map { $0.isUpper ? $0 | 0x20 : $0 }
        guard bracketed.contains(where: { rest.starts(with: $0.utf8) }) else { continue }
        result += bytes[copied..<index] + Array(hash.utf8)
        copied = index + 1
      default: break
      }
    }
    return copied == 0 ? text : String(decoding: result + bytes[copied...], as: UTF8.self)
  }

  /// The replacements for the second `#` and the second `:` of a marker, by output format.
  private static func replacements(in text: String) -> (hash: String, colon: String) {
    if text.hasPrefix("<!DOCTYPE") || text.hasPrefix("<?xml") { return ("&#35;", "&#58;") }
    // No line of a baseline or of JSON begins inside a value.
    if text.hasPrefix("logtriage-templates ") { return ("\\x23", " :") }
    let isJSON = text.first == "{" || text.first == "["
    return (isJSON ? "\\u0023" : "# ", " :")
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
