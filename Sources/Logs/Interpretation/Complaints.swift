import Basics
import BuiltInPatterns
import LogStream
import YAML

/// Reads whole words of failure; it is stricter than the keywords, and too slow for every record.
enum Complaints {
  /// The level that the words of a line suggest; nil if they do not complain.
  ///
  /// A debug line and a counter such as `failed=0` do not complain.
  static func level(of line: String) -> Level? {
    let text = line.lowercased()
    let words = words(of: text[...], joinedBy: "_-/")
    let levels = words.indices.compactMap { index in
      complaints[words[index]].flatMap { isCounter(at: index, of: words) ? nil : $0 }
    }
    if let first = levels.first, first != .info { return first == .debug ? nil : first }
    let worded = phrases.filter { text.containsBytes(of: $0.key) }.values
    return (levels + worded).max().map { max($0, .warning) }
  }

  /// The gravest level that a message names near the start of a line, as `app: fatal error:` does.
  static func namedLevel(in message: String) -> Level? {
    let lines = message.utf8.split(separator: 0x0A).map(Substring.init)
    return lines.filter { !LineForm.isFrame(line: $0) }.compactMap(namedLevel(inLine:)).max()
  }

  private static func namedLevel(inLine line: Substring) -> Level? {
    // `E20260102 03:04:05.000000`, as glog writes it.
    if line.utf8.count > 20, line.utf8.dropFirst().prefix(8).allSatisfy(\.isDigit),
      line.first?.isUppercase == true
    {
      return ["F": .fatal, "E": .error, "W": .warning][line.first]
    }
    // `hs_err_pid7.log` is no error.
    let words = words(of: line.prefix(120), joinedBy: "_./-")
    let places = words.indices.prefix(20).dropFirst(LineForm.beginsAsProse(line) ? 1 : 0)
    return places.compactMap { index -> Level? in
      let word = words[index].lowercased()
      if index > 0, word == words[index], isCounter(at: index, of: words) { return nil }
      switch word {
      case "fatal", "panic", "emerg", "critical", "crit", "ftl", "crt", "alert": return .fatal
      case "error", "err", "severe": return .error
      case "warning", "warn", "wrn": return .warning
      default: return index == 0 && word == "exception" ? .error : nil
      }
    }.max()
  }

  private static func words(of text: Substring, joinedBy joints: String) -> [String] {
    text.utf8.split { !$0.isAlphanumeric(or: joints) }.map { String(decoding: $0, as: UTF8.self) }
  }

  private static func isCounter(at index: Int, of words: [String]) -> Bool {
    index > 0 && words[index - 1] == "0"
      || emptyValues.contains(words.dropFirst(index + 1).first ?? "")
  }

  private static let emptyValues: Set<String> = ["0", "false", "null", "nil", "none", "log"]
  private static let complaints = levels(of: "words")
  private static let phrases = levels(of: "phrases")

  private static func levels(of list: String) -> [String: Level] {
    BuiltInPatterns.table("complaints").reduce(into: [:]) { levels, row in
      for word in row[list]?.texts ?? [] { levels[word] = row["level"]?.text.flatMap(Level.init) }
    }
  }
}
