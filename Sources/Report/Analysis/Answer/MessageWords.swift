import Basics
import BuiltInPatterns
import Findings
import Interpretation

/// Tells the words of an error that its program wrote from the names that it filled in.
struct MessageWords {
  private let message: String

  /// A plain word after one of these may be a name: `for user alice`.
  private static let beforeValue = Set(BuiltInPatterns.words("steps/before-a-value"))
  private static let phraseLength = 3...8
  /// Later words of a long message are mostly its data, such as a statement.
  private static let maxTokens = 20
  private static let quotes = "\"'`"

  init(_ error: LoggedError) { message = error.message }

  /// The longest run of plain words, which is the same for everybody who has this error.
  func constantPhrase(without values: [String]) -> [String]? {
    var runs: [[String]] = [[]]
    var previous = ""
    for token in (LoggedError(message: message).pattern ?? message).split(separator: " ") {
      let word = String(".,:;".contains(token.last ?? " ") ? token.dropLast() : token)
      let isPlain =
        word.allSatisfy { $0.isASCII && $0.isLetter }
        && !word.dropFirst().contains(where: \.isUppercase)
      let isConstant = isPlain && !values.contains(word) && !Self.beforeValue.contains(previous)
      if isConstant { runs[runs.count - 1].append(word) }
      if !isConstant || word.count < token.count { runs.append([]) }
      previous = word.lowercased()
      // What follows an opening quote is somebody's text.
      if token.count(where: Self.quotes.contains) == 1, token.first?.isLetter == false { break }
    }
    let longest = runs.max { one, other in one.count < other.count } ?? []
    guard longest.count >= Self.phraseLength.lowerBound else { return nil }
    return Array(longest.prefix(Self.phraseLength.upperBound))
  }

  /// The first file and line that the message names, as a compiler does: `internal/auth.go:34`.
  var position: String? {
    Self.tokens(of: message).firstResult { token in
      let parts = Self.bare(token).trimmingPrefix("file://").split(separator: ":")
      guard parts.count > 1, let line = Int(parts[1]) else { return nil }
      // An address has a port, but no column.
      let hasColumn = parts.count == 3 && Int(parts[2]) != nil && parts[0].last?.isLetter == true
      guard Self.isFile(String(parts[0])) || hasColumn && parts[0].contains(".") else { return nil }
      let frame = StackFrame(path: String(parts[0]), line: line)
      // `internal/` begins the files of Node.js, but in Go those of a project.
      let isOwn = frame.path.hasPrefix("internal/") && frame.path.hasSuffix(".go")
      return frame.isOfLibrary && !isOwn ? nil : frame.place
    }
  }

  /// The words of the start of a message; a pseudonym stands in no file.
  private static func tokens(of message: String) -> [Substring] {
    message.split { character in " ,;()[]{}=".contains(character) }.prefix(maxTokens)
      .filter { token in !token.contains("<") && !token.contains(">") }
  }

  private static func bare(_ token: Substring) -> String {
    String(token.trimming { character in quotes.contains(character) || ".:?!".contains(character) })
  }

  /// A path with an ending, or the name of a source file; `example.com` is a host.
  private static func isFile(_ word: String) -> Bool {
    guard !word.contains(":"), let dot = word.lastIndex(of: "."), dot > word.startIndex else {
      return false
    }
    let ending = String(word[dot...].dropFirst())
    return StackFrame.fileEndings.contains(ending)
      || word.contains("/") && ending.allSatisfy(\.isLetter)
  }
}
