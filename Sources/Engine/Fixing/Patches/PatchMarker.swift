import Basics
import BuiltInPatterns

/// Recognises the lines with which edit formats separate their parts, also those of unknown formats.
enum PatchMarker {
  private static let words = Set(BuiltInPatterns.words("answers/patch-markers"))
  private static let signs = "<>-+=*/[] "

  /// True for `---- FIND`, `<REPLACE>` and `<<<<<<< HEAD`; false for `# Search` and a row of dashes.
  static func matches(_ text: String) -> Bool {
    let line = text.trimmingBlanks
    if ["<<<<<<< ", ">>>>>>> "].contains(where: line.hasPrefix) { return true }
    let start = line.prefix(while: signs.contains).filter { character in character != " " }
    let rest = line.drop(while: signs.contains).prefix { character in character != ":" }
    let name = String(rest.trimming(while: signs.contains))
    guard words.contains(name.lowercased()), let sign = start.first else { return false }
    // Comments begin with `//`, `--` or `*`, and HTML has the element `<search>`.
    let isTag = "<[".contains(sign) && (name == name.uppercased() || name.contains("_"))
    return isTag || start.count >= 3 && sign != "/"
  }
}
