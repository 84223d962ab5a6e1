import ComposeFile

extension ComposeService {
  /// The value of a command line option, given as `--name value`, `--name=value` or `-n value`.
  ///
  /// The last one wins, as in nearly all programs; values of a repeated list option are joined
  /// with commas when `joining` is set.
  package func option(_ names: String..., joining: Bool = false) -> String? {
    let words = commandWords.flatMap(Self.words)
    var found: [String] = []
    for (index, word) in words.enumerated() {
      for name in names {
        if word == name, index + 1 < words.count, !words[index + 1].hasPrefix("--") {
          found.append(words[index + 1])
        } else if word.hasPrefix(name + "=") {
          found.append(String(word.dropFirst(name.count + 1)))
        }
      }
    }
    return joining && found.count > 1 ? found.joined(separator: ",") : found.last
  }

  /// Whether an option without a value is given.
  package func hasOption(_ name: String) -> Bool {
    commandWords.flatMap(Self.words).contains { $0 == name || $0.hasPrefix(name + "=") }
  }

  /// Splits an argument that is a whole command line: `redis-server --requirepass abc`.
  private static func words(_ word: String) -> [String] {
    guard word.utf8.count <= 16_384, word.contains(" "), word.contains("-") else { return [word] }
    return word.split(whereSeparator: \.isWhitespace).map(String.init)
  }
}
