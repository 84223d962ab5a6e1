import Basics

/// Escapes control and format characters, so that untrusted text cannot control a terminal.
package enum SanitizedText {
  /// The maximum number of combining marks per character; more would overlap other lines.
  private static let maxMarks = 4

  /// Returns one line: control and format characters become `\x1b` or `\u{202e}`, breaks blanks.
  package static func line(_ text: String) -> String {
    if text.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7f }) { return text }
    var result = ""
    result.reserveCapacity(text.utf8.count)
    var marks = 0
    var previous: Unicode.Scalar = " "
    for scalar in text.unicodeScalars {
      defer { previous = scalar }
      if scalar == "\n", previous == "\r" { continue }
      let isMark = DisplayWidth.isCombining(scalar)
      marks = isMark ? marks + 1 : 0
      if scalar == "\n" || scalar == "\t" || scalar == "\r" {
        result.append(" ")
      } else if let escape = visible(scalar) {
        result += escape
      } else if marks <= maxMarks {
        result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  /// Returns a text of several lines in which control and format characters become `\u001b` or
  /// `\u202e`, which is also what JSON wants within a string; line ends and tabs stay.
  package static func lines(_ text: String) -> String {
    if text.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7f || $0 == 0x0a || $0 == 0x09 }) { return text }
    return text.escaping { scalar in
      guard scalar != "\n", scalar != "\t", visible(scalar) != nil else { return nil }
      return scalar.utf16.map { "\\u" + $0.zeroPadded(to: 4, radix: 16) }.joined()
    }
  }

  /// Returns the escaped lines of a block; tabs stay, because a diff needs them.
  package static func block(_ text: String) -> [String] {
    var lines = text.split(omittingEmptySubsequences: false, whereSeparator: isLineEnd).map {
      $0.split(separator: "\t", omittingEmptySubsequences: false)
        .map { line(String($0)) }.joined(separator: "\t")
    }
    while lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }

  /// Whether a character ends a line of a block: LF, or CR LF, which Swift reads as one character.
  package static func isLineEnd(_ character: Character) -> Bool {
    character == "\n" || character == "\r\n"
  }

  /// The escape sequence for an unsafe scalar; nil for a safe one.
  private static func visible(_ scalar: Unicode.Scalar) -> String? {
    switch scalar.value {
    case 0..<0x20, 0x7f: return "\\x" + scalar.value.zeroPadded(to: 2, radix: 16)
    case 0x80..<0xa0: return "\\u{" + scalar.value.zeroPadded(to: 2, radix: 16) + "}"
    case 0x200c, 0x200d: return nil
    case 0..<0xad: return nil
    default: break
    }
    switch scalar.properties.generalCategory {
    case .format, .lineSeparator, .paragraphSeparator, .control:
      return "\\u{" + scalar.value.zeroPadded(to: 4, radix: 16) + "}"
    default: return nil
    }
  }
}
