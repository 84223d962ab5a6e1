import Redaction

/// Hides the lines below `password: |` in an excerpt, which may lack that line.
package struct SecretBlockLines {
  /// The indentation of the line that opened the block; nil outside of one.
  private var indentation: Int?

  package init() {}

  /// Takes each line of one container in order, and returns it or a placeholder.
  package mutating func hiding(_ line: [UInt8]) -> [UInt8] {
    let blanks = line.prefix { $0 == UInt8(ascii: " ") }
    if let indentation, blanks.count > indentation { return Array(blanks) + "(a secret)".utf8 }
    indentation = Self.opensBlock(line) ? blanks.count : nil
    return line
  }

  /// Whether the redactor would hide an indented value below the line.
  private static func opensBlock(_ line: [UInt8]) -> Bool {
    guard line.suffix(3).contains(where: "|>".utf8.contains) else { return false }
    let value = "\n" + String(repeating: " ", count: line.count) + "otter7"
    return Redactor().hiddenRanges(in: line + value.utf8).contains { $0.lowerBound > line.count }
  }
}
