import Basics
import LogStream

/// A line of a terminal session in which a command was typed.
struct ShellPrompt {
  /// What follows the prompt; empty for a prompt alone.
  var command: Substring
  /// Whether only a shell prints such a prompt.
  ///
  /// Programs print `$ `, too: yarn shows the script that it runs that way.
  var isDistinct: Bool

  private static let maxLineBytes = 2000
  private static let maxPromptWords = 6
  private static let marks: Set<Character> = ["$", "#", "%", ">", "❯", "➜", "✗", "»", "λ"]

  /// Parses a line; nil unless it has a distinct prompt, a `$`, or any prompt before a command of a
  /// container engine.
  init?(_ line: ByteText) {
    let first = line.byte(0)
    guard line.count <= Self.maxLineBytes, first > UInt8(ascii: " "), !first.isDigit,
      first != UInt8(ascii: "{"), Self.mayHoldPrompt(line)
    else { return nil }
    let text = line.string[...]
    if let end = Self.distinctEnd(text) {
      (command, isDistinct) = (text[end...].drop { $0 == " " }, true)
    } else if text == "$" || text.hasPrefix("$ ") {
      (command, isDistinct) = (text.dropFirst().drop { $0 == " " }, false)
    } else if let start = Self.engineCommandStart(text) {
      (command, isDistinct) = (text[start...], false)
    } else {
      return nil
    }
  }

  /// A cheap test that spares most log lines the conversion to a string.
  private static func mayHoldPrompt(_ line: ByteText) -> Bool {
    line.byte(0) == UInt8(ascii: "$") || line.hasPrefix("PS ") || line.hasPrefix(":\\", at: 1)
      || line[0..<80].contains("@") || line.contains("docker") || line.contains("podman")
      || line.contains("kubectl") || line.contains("nerdctl")
  }

  /// The end of `me@box:~/shop$`, `[me@box shop]#`, `me@mac shop %`, `PS C:\shop>` or `C:\shop>`.
  private static func distinctEnd(_ line: Substring) -> Substring.Index? {
    var text = line
    // The name of a virtual environment.
    if text.first == "(", let close = text.firstRange(of: ") ") { text = text[close.upperBound...] }
    let path = text.hasPrefix("PS ") ? text.dropFirst(3) : text
    if path.dropFirst().hasPrefix(":\\") || text.hasPrefix("PS /") {
      return path.firstIndex(of: ">").map(path.index(after:))
    }
    guard let mark = text.firstIndex(where: { "$#%".contains($0) }) else { return nil }
    let (prompt, end) = (text[..<mark], text.index(after: mark))
    let words = prompt.split(separator: " ")
    guard end == text.endIndex || text[end] == " ", words.count <= 3, !prompt.contains(": "),
      let login = words.first?.drop(while: { $0 == "[" }).prefix(while: { $0 != ":" })
    else { return nil }
    let names = login.split(separator: "@")
    let isLogin =
      names.count == 2
      && names.joined().allSatisfy { $0.isLetter || $0.isNumber || "._-".contains($0) }
    return isLogin ? end : nil
  }

  /// Where `docker …` starts behind a prompt of any theme, such as `~/shop ❯` or `➜  shop`.
  private static func engineCommandStart(_ text: Substring) -> Substring.Index? {
    let words = text.split(separator: " ", maxSplits: maxPromptWords + 1).prefix(maxPromptWords + 1)
    guard let index = words.firstIndex(where: { $0 == "sudo" || ShellCommand.isEngine($0) }),
      index > 0, words[index - 1].last.map(marks.contains) == true || words[0] == "➜",
      !words[0].hasPrefix("##"), ShellCommand(text[words[index].startIndex...]).isEngineCommand
    else { return nil }
    return words[index].startIndex
  }
}
