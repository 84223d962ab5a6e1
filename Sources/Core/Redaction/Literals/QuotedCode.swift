import Basics

/// Finds the lines of source code that stack traces and compilers print into a log.
///
/// The lines may have a prefix, and one of them may hold a whole trace as a JSON string.
struct QuotedCode: Sendable {
  typealias Line = (text: ArraySlice<UInt8>, syntax: LiteralSyntax)

  /// The last lines that were read, which may have been in an earlier text.
  private var recent: [ArraySlice<UInt8>] = []

  private static let maxLineBytes = 1200
  /// So many lines after the name of a file may be numbered lines of it.
  private static let maxNumberedLines = 16

  mutating func lines(in log: [UInt8], isDecoded: Bool = false) -> [Line] {
    var found: [Line] = []
    for line in log.split(separator: 0x0a) {
      if !isDecoded, line.contains(where: \.isBackslash), line.contains("\\n ".utf8) {
        var inner = QuotedCode()
        let text = Array(line).replacing("\\n".utf8, with: [0x0a]).filter { !$0.isBackslash }
        found += inner.lines(in: text, isDecoded: true)
      }
      guard line.count <= Self.maxLineBytes else { continue }
      if let code = Self.below(frame: recent.last ?? [], line) ?? numbered(line) {
        found.append(code)
      }
      if recent.count == Self.maxNumberedLines { recent.removeFirst() }
      recent.append(line)
    }
    return found
  }

  /// The line below `File "app.py", line 3, in main` of Python, or below `/app/main.js:3` of Node.js.
  private static func below(frame: ArraySlice<UInt8>, _ line: ArraySlice<UInt8>) -> Line? {
    let label = " File ".utf8
    if let quote = frame.firstIndex(of: UInt8(ascii: "\"")),
      frame[..<quote].suffix(label.count).elementsEqual(label), frame.contains("\", line ".utf8)
    {
      let text = line.dropFirst(quote - frame.startIndex - label.count)
      return text.starts(with: "   ".utf8) ? (text, .code(.python)) : nil
    }
    guard frame.last?.isDigit == true, let word = frame.split(separator: 0x20).last,
      word.first == UInt8(ascii: "/") || word.starts(with: "file:".utf8),
      let colon = word.lastIndex(of: UInt8(ascii: ":")),
      ["js", "ts"].contains(word[..<colon].suffix(2).lowercased)
    else { return nil }
    return (line.dropFirst(word.startIndex - frame.startIndex), .code(.likeC))
  }

  /// A line such as `12 | code`, in the language of the file that was named last.
  private func numbered(_ line: ArraySlice<UInt8>) -> Line? {
    guard line.contains(UInt8(ascii: "|")) else { return nil }
    let bar = line.indices.first { index in
      guard line[index] == UInt8(ascii: "|") else { return false }
      let number = line[..<index].suffix(12).split(separator: 0x20).last ?? []
      return (1...5).contains(number.count) && number.allSatisfy(\.isDigit)
    }
    guard let bar else { return nil }
    let syntax = recent.reversed().firstResult { other -> LiteralSyntax? in
      let places = other.split { byte in !byte.isNameByte && byte != UInt8(ascii: ":") }
      return places.firstResult { place -> LiteralSyntax? in
        let parts = place.split(separator: UInt8(ascii: ":"), maxSplits: 1)
        guard parts.count == 2, parts[1].first?.isDigit == true else { return nil }
        return parts[0].starts(with: "Dockerfile".utf8)
          ? .script : SourceLanguage(file: parts[0].lowercased).map(LiteralSyntax.code)
      }
    }
    return syntax.map { syntax in (line[(bar + 1)...].drop { $0.isOne(of: " >") }, syntax) }
  }
}
