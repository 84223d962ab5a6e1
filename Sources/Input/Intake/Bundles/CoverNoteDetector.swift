import BuiltInPatterns
import Basics
import LogStream

/// Recognises a cover note among the logs of a bundle, so that the errors it mentions do not count.
enum CoverNoteDetector {
  static let reason = "a note that a person wrote, not a log"

  /// Words of a file's name that announce a text for people.
  private static let titles = Set(BuiltInPatterns.words("letter/titles"))
  /// Words by which people greet, ask and speak of themselves; programs use one of them at most.
  private static let personalWords = Set(BuiltInPatterns.words("letter/personal-words"))
  private static let minPersonalWords = 2
  /// A longer file is not taken for a note.
  static let maxBytes = 16 << 10

  /// Whether a whole file is a note; it may quote log lines, but must be mostly prose.
  static func matches(name: String, _ bytes: [UInt8]) -> Bool {
    let nameWords = LogOwners.words(of: name)
    guard Set(nameWords).isDisjoint(with: ["log", "out", "err", "stdout", "stderr"]) else {
      return false
    }
    let lines = bytes.split(separator: 0x0A).filter { $0.contains(where: \.isLetter) }
    let prose = lines.filter { line in
      line.first != UInt8(ascii: "{")
        && !line.withUnsafeBytes { TextHeader.parse(ByteText($0)).isPresent }
    }
    guard 2 * prose.count > lines.count else { return false }
    if nameWords.contains(where: titles.contains) { return true }
    // Code and paths, as in a stack trace, have such words between marks.
    let words = prose.joined(separator: [0x20]).split(separator: 0x20).map { word in
      String(decoding: word.prefix { !",.!?\r".utf8.contains($0) }, as: UTF8.self).lowercased()
    }
    return personalWords.intersection(words).count >= minPersonalWords
  }
}
