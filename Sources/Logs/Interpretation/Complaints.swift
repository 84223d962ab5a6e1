import BuiltInPatterns
package import LogStream
import YAML

/// Reads whole words of failure; it is stricter than the keywords, and too slow for every record.
package enum Complaints {
  /// The level that the words of a line suggest; nil if they do not complain.
  ///
  /// A debug line and a counter such as `failed=0` do not complain.
  package static func level(of line: String) -> Level? {
    let text = line.lowercased()
    let words = text.split { !$0.isLetter && !$0.isNumber && !"_-/".contains($0) }
    for (index, word) in words.enumerated() {
      guard let level = complaints[String(word)] else { continue }
      if level == .debug { return nil }
      let next = words.dropFirst(index + 1).first ?? ""
      let isCounter = index > 0 && words[index - 1] == "0" || emptyValues.contains(next)
      if !isCounter { return level }
    }
    return phrases.contains { text.contains($0) } ? .error : nil
  }

  private static let emptyValues: Set<Substring> = ["0", "false", "null", "nil", "none", "log"]
  private static let rows = BuiltInPatterns.table("complaints")
  private static let phrases: [String] = rows.flatMap { $0["phrases"]?.texts ?? [] }
  private static let complaints: [String: Level] = rows.reduce(into: [:]) { levels, row in
    for word in row["words"]?.texts ?? [] { levels[word] = row["level"]?.text.flatMap(Level.init) }
  }
}
