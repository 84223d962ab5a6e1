/// A saved engine response, without the comments and error lines around its JSON.
///
/// `docker inspect a b > file 2>&1` writes such a line for each unknown container.
struct EngineResponse {
  /// The text, with blanks in place of the lines that were left out.
  private(set) var bytes: [UInt8]
  /// The JSON values that start a line; the last one may be cut off, and a table has none.
  private(set) var values: [Range<Int>] = []
  /// The 1-based numbers of the lines that were left out.
  private(set) var ignoredLines: [Int] = []

  private static let maxNotes = 8
  private static let noteStarts: [String] = [
    "//", "/*", "#", "--", "$", "```", "Error", "error", "WARN", "[sudo]",
  ]

  /// The text from the first line on that is no comment, prompt, caption or error line.
  static func start(of text: Substring) -> Substring {
    var rest = text
    for _ in 0..<maxNotes {
      let line = rest.prefix(500).prefix { !$0.isNewline }
      guard rest[line.endIndex...].first?.isNewline == true, isNote(line) else { break }
      rest = rest[line.endIndex...].drop(while: \.isWhitespace)
    }
    return rest
  }

  /// Whether a line is no part of the response, such as `Error: No such object: b` or `Output:`.
  private static func isNote(_ line: Substring) -> Bool {
    guard let first = line.first, first != "{", !first.isNumber else { return false }
    return noteStarts.contains(where: line.hasPrefix) || line.hasSuffix(":")
      || line.contains("docker ") && !line.contains("   ")
  }

  /// Finds the JSON values of a response; the cost is linear.
  init(_ text: [UInt8]) {
    bytes = text.starts(with: [0xEF, 0xBB, 0xBF]) ? Array(text.dropFirst(3)) : text
    let head = String(decoding: bytes.prefix(8192), as: UTF8.self).drop(while: \.isWhitespace)
    guard Self.start(of: head).first.map({ $0 == "[" || $0 == "{" }) == true else { return }
    var (index, line) = (0, 1)
    while index < bytes.count {
      let start = index
      if bytes[index] <= UInt8(ascii: " ") {
        if bytes[index] == UInt8(ascii: "\n") { line += 1 }
        index += 1
      } else if opensValue(at: index) {
        index = valueEnd(from: index, line: &line)
        values.append(start..<index)
      } else {
        index = bytes[start...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.count
        for blank in start..<index { bytes[blank] = UInt8(ascii: " ") }
        ignoredLines.append(line)
      }
    }
  }

  /// Whether an object or a list of objects starts at an index; `[sudo] password` is neither.
  private func opensValue(at index: Int) -> Bool {
    guard bytes[index] == UInt8(ascii: "[") else { return bytes[index] == UInt8(ascii: "{") }
    let next = bytes[(index + 1)...].first { $0 > UInt8(ascii: " ") }
    return next.map { $0 == UInt8(ascii: "{") || $0 == UInt8(ascii: "]") } ?? true
  }

  /// The index behind the bracket that closes a value, or the end of the text.
  private func valueEnd(from start: Int, line: inout Int) -> Int {
    var (index, depth, isInString) = (start, 0, false)
    while index < bytes.count {
      switch bytes[index] {
      case UInt8(ascii: "\n"): (line, isInString) = (line + 1, false)
      case UInt8(ascii: "\""): isInString.toggle()
      case UInt8(ascii: "\\") where isInString: index += 1
      case UInt8(ascii: "["), UInt8(ascii: "{"): depth += isInString ? 0 : 1
      case UInt8(ascii: "]"), UInt8(ascii: "}"): depth -= isInString ? 0 : 1
      default: break
      }
      index += 1
      if depth == 0 { break }
    }
    return min(index, bytes.count)
  }
}
