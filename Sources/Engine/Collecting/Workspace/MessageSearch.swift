import Basics
import Intake
import LogStream

/// Finds the line of the sources that has the fixed words of an error without a stack trace.
struct MessageSearch {
  private struct Phrase: Hashable {
    let text: String
    /// One of these words shows that a line of the sources writes the phrase, and does not test for it.
    let marks: [String]
  }

  private let phrases: [Phrase]

  private static let maxErrors = 12
  private static let maxSourceBytes = 4 << 20
  private static let levels = ["ERROR", "Error", "error", "FATAL", "fatal", "CRITICAL", "panic"]
  private static let writingWords = [
    "log", "raise", "throw", "print", "panic", "error(", "errorf(", "errors.new", "exception(",
    "exit(",
  ]

  init(_ log: ArraySlice<UInt8>) {
    let lines = log.split(separator: 0x0A).suffix(400).reversed().lazy.map { line in
      String(decoding: line.prefix(500), as: UTF8.self)
    }
    let errors = lines.filter { line in Self.levels.contains(where: line.containsBytes) }
    phrases = Array(errors.prefix(Self.maxErrors)).flatMap(Self.phrases).distinct()
  }

  /// The name of a file that cannot be imported, or the first words of each run of plain words.
  private static func phrases(of line: String) -> [Phrase] {
    if let mark = line.firstRange(of: "Cannot find module '") {
      let path = line[mark.upperBound...].prefix { character in character != "'" }
      guard path.first == "/" || path.first == ".", let name = path.lastPathPart else { return [] }
      return [Phrase(text: "/" + name, marks: ["import", "require", " from "])]
    }
    let clauses = line.split(whereSeparator: ":\"'=[](),".contains)
    let runs = clauses.flatMap { clause in
      clause.split(separator: " ").split { word in
        !word.allSatisfy(\.isLetter)
          || word.allSatisfy(\.isUppercase) && levels.contains(String(word))
      }
    }
    return runs.filter { run in run.count >= 3 }.prefix(2).flatMap { run in [run, run.prefix(4)] }
      .map { words in Phrase(text: words.joined(separator: " "), marks: writingWords) }
  }

  /// The phrases that stand in exactly one line; none if the sources are too large to be sure.
  func lines(in files: [String], of folder: ProjectFolder) -> [Workspace.Message] {
    guard !phrases.isEmpty else { return [] }
    var found: [Phrase: [Workspace.Message]] = [:]
    var remainingBytes = Self.maxSourceBytes
    for file in files where !file.contains("test") {
      guard let bytes = folder.bytes(of: file, limit: 256 << 10) else { continue }
      remainingBytes -= bytes.count
      guard remainingBytes > 0 else { return [] }
      for phrase in phrases where Self.has(phrase.text, bytes) {
        found[phrase, default: []] += Self.lines(with: phrase, in: bytes, of: file)
      }
    }
    return phrases.compactMap { phrase in found[phrase]?.count == 1 ? found[phrase]?.first : nil }
  }

  private static func has(_ phrase: String, _ bytes: [UInt8]) -> Bool {
    bytes.withByteText { text in
      phrase.withByteText { wanted in text.firstIndex(of: wanted) != nil }
    }
  }

  private static func lines(with phrase: Phrase, in bytes: [UInt8], of file: String) -> [Workspace
    .Message]
  {
    let lines = bytes.splitAtLineFeeds().map { line in String(decoding: line, as: UTF8.self) }
    return lines.indices.filter { index in lines[index].containsBytes(of: phrase.text) }.compactMap
    { index in
      let text = lines[index].trimmingBlanks
      // A long call has its text in its second line.
      let statement = lines[max(0, index - 1)...index].joined().lowercased()
      // A part of a secret would not be recognised as one, so a long line is left out whole.
      guard text.count <= 400, !["#", "//", "*", "if "].contains(where: text.hasPrefix),
        phrase.marks.contains(where: statement.containsBytes)
      else { return nil }
      return Workspace.Message(words: phrase.text, file: file, line: index + 1, text: text)
    }
  }
}
