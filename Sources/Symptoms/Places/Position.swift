import Basics

/// A line of a file, as a message names it.
struct Position: Equatable {
  /// As the program sees it; nil if the message names no file.
  let path: String?
  let line: Int
  /// 1-based.
  let column: Int?

  private static let lineWords: Set<String> = ["line", "linenumber", "lineno", "row"]
  private static let columnWords: Set<String> = ["column", "columnnumber", "col", "pos"]
  private static let maxBytes = 6000

  /// Reads `FILE:9`, `FILE:9:4`, `FILE(9)`, `line 9 of FILE`, and `line 9` anywhere after a file.
  ///
  /// A word is a file if it is an absolute path, or if `isFile` says so.
  static func all(in message: String, isFile: (String) -> Bool) -> [Position] {
    let bytes = Array(message.replacing("\\n", with: " ").utf8.prefix(maxBytes))
    let slices = bytes.split { !$0.isAlphanumeric(or: "_-./") }
    let words = slices.map {
      String(decoding: $0.last == UInt8(ascii: ".") ? $0.dropLast() : $0, as: UTF8.self)
    }
    let files = words.indices.filter { words[$0].hasPrefix("/") || isFile(words[$0]) }
    return words.indices.dropFirst().compactMap { index in
      guard let line = Int(words[index]), line > 0 else { return nil }
      let gap = bytes[slices[index - 1].endIndex..<slices[index].startIndex]
      if files.contains(index - 1), gap.count <= 2, gap.contains(where: ":([".utf8.contains) {
        let hasColumn =
          slices.dropFirst(index + 1).first?.startIndex == slices[index].endIndex + 1
          && bytes[slices[index].endIndex] == UInt8(ascii: ":")
        return Position(
          path: words[index - 1], line: line, column: hasColumn ? Int(words[index + 1]) : nil)
      }
      guard lineWords.contains(words[index - 1].lowercased()) else { return nil }
      let (last, next) = (files.last { $0 < index }, files.first { $0 > index })
      let isNext = next.map { next in
        next - index <= 5 && words[index..<next].contains { $0 == "of" || $0 == "in" }
      }
      let after = words[index...].dropFirst().prefix(2)
      let column =
        columnWords.contains(after.first?.lowercased() ?? "") ? after.last.flatMap { Int($0) } : nil
      return Position(
        path: (isNext == true ? next : last ?? next).map { words[$0] }, line: line, column: column)
    }
  }
}
