import Basics

/// What the text of a shell command tells about its exit status.
enum ShellStatus {
  /// Whether the command is, or falls back to, one that cannot fail: `make || true`.
  static func isAlwaysZero(_ command: String) -> Bool {
    let alternatives = command.replacing("||", with: ";").split(separator: ";")
    guard let last = alternatives.last, !last.contains(where: "|&<>".contains),
      !alternatives.dropLast().contains(where: { earlier in earlier.contains("exit") })
    else { return false }
    let words = last.split(whereSeparator: \.isWhitespace).map(String.init)
    return words == ["exit", "0"] || ["true", ":", "echo"].contains(words.first?.lastPathPart)
  }
}
