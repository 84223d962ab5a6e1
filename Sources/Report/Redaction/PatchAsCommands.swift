import Diagnosis

/// `sed` commands in place of a diff whose changed lines hold a secret, such as a URL with a password.
///
/// Each replaces only the words that change. They are taken from the redacted lines, so they show no secret.
struct PatchAsCommands {
  /// One command on each line.
  let text: String

  /// Nil if the diff adds or removes a line, or changes the secret itself.
  init?(_ patch: String, redacted: (String) -> String) {
    var commands: [String] = []
    var file: String?
    var number = 0
    var removed: [(number: Int, text: String)] = []
    for line in patch.split(separator: "\n") where !line.hasPrefix("--- ") {
      let rest = String(line.dropFirst())
      if line.hasPrefix("+++ b/") {
        file = ShellWord.quoted(String(line.dropFirst("+++ b/".count)))
      } else if line.hasPrefix("@@ -") {
        number = Int(line.dropFirst("@@ -".count).prefix(9).prefix(while: \.isNumber)) ?? 0
      } else if line.hasPrefix("-") {
        removed.append((number, rest))
        number += 1
      } else if line.hasPrefix("+") {
        guard let file, !removed.isEmpty, case let old = removed.removeFirst(),
          let (from, to) = Self.change(redacted(old.text), redacted(rest)),
          old.text.replacing(from, with: to, maxReplacements: 1) == rest
        else { return nil }
        let pattern = from.replacing(".", with: "\\.")
        commands.append("sed -i.bak '\(old.number)s|\(pattern)|\(to)|' \(file)")
      } else if line.hasPrefix(" ") {
        guard removed.isEmpty else { return nil }
        number += 1
      }
    }
    guard removed.isEmpty, !commands.isEmpty else { return nil }
    text = commands.joined(separator: "\n")
  }

  /// The words that differ, with the sign before them.
  private static func change(_ old: String, _ new: String) -> (String, String)? {
    let (old, new) = (Array(old), Array(new))
    var front = zip(old, new).prefix { $0 == $1 }.count
    var back = zip(old[front...].reversed(), new[front...].reversed()).prefix { $0 == $1 }.count
    while front > 0, isOfWord(old[front - 1]) { front -= 1 }
    while back > 0, isOfWord(old[old.count - back]) { back -= 1 }
    if front > 0, isPlain(old[front - 1]) { front -= 1 }
    let (from, to) = (old[front...].dropLast(back), new[front...].dropLast(back))
    guard !from.isEmpty, from != to, (from + to).allSatisfy(isPlain) else { return nil }
    return (String(from), String(to))
  }

  private static func isOfWord(_ sign: Character) -> Bool {
    sign.isASCII && (sign.isLetter || sign.isNumber || "._-".contains(sign))
  }

  /// Whether the shell and `sed` take it as it stands, but for the full stop.
  private static func isPlain(_ sign: Character) -> Bool {
    isOfWord(sign) || ":/@=".contains(sign)
  }
}
