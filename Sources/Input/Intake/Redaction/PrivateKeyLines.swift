/// Hides the lines of a private key in an excerpt, whose `-----BEGIN ` line may be above it.
package struct PrivateKeyLines {
  /// The most lines that one key is taken to have.
  package static let maxCount = 200

  /// The number of lines that may still belong to a key.
  private var remaining = 0

  /// Whether the next line may belong to a key.
  package var isOpen: Bool { remaining > 0 }

  package init() {}

  /// Takes each line of a log in order, and returns it or a placeholder.
  package mutating func hiding(_ line: String) -> String {
    let isEnd = line.contains("-----END ")
    defer {
      if isEnd { remaining = 0 } else if remaining > 0 { remaining -= 1 }
      if !isEnd, line.contains("-----BEGIN "), line.contains("PRIVATE KEY") {
        remaining = Self.maxCount
      }
    }
    return remaining > 0 && !isEnd ? "(a key)" : line
  }
}
