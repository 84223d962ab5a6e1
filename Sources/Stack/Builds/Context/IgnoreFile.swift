import Basics

/// The rules of a `.dockerignore`.
///
/// Unlike git's, each begins at the top of the context.
package struct IgnoreFile: Sendable {
  package struct Rule: Sendable {
    /// The pattern as a clean relative path.
    package let text: String
    /// 1-based.
    package let line: Int
    /// Whether it begins with `!`.
    let isException: Bool
    let pattern: PathPattern
  }

  package let path: String
  private var rules: [Rule] = []

  private static let maxLines = 1000

  package init(path: String, _ bytes: [UInt8]) {
    self.path = path
    for (number, raw) in zip(1...Self.maxLines, bytes.splitAtLineFeeds()) {
      let whole = String(decoding: raw, as: UTF8.self).trimmingPrefix("\u{FEFF}")
      let line = whole.trimmingBlanks
      let text = ImagePath.relative(line.trimmingPrefix("!").trimmingBlanks)
      guard whole.first != "#", !text.isEmpty, !line.hasPrefix("../") else { continue }
      rules.append(
        Rule(
          text: text, line: number, isException: line.first == "!",
          pattern: PathPattern(text, crossesFolders: true)))
    }
  }

  /// The rule that keeps a path of the context out of the build; the last one that matches decides.
  package func rule(excluding path: String) -> Rule? {
    let bytes = Array(path.utf8)
    let last = rules.last { rule in rule.pattern.matchedLength(of: bytes) != nil }
    return last?.isException == false ? last : nil
  }

  /// Whether an exception may bring back something below an excluded folder.
  package func mayInclude(below folder: String) -> Bool {
    rules.filter(\.isException).contains { rule in
      let fixedStart = rule.text.prefix { character in !"*?[".contains(character) }
      return rule.text.hasPrefix(folder + "/")
        || (PathPattern.hasWildcard(rule.text) && folder.hasPrefix(fixedStart))
    }
  }
}
