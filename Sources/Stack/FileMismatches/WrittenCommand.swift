import Basics
import Builds
import ComposeFile
import Findings

/// A command with its place: `command:` or `entrypoint:` of Compose, or `CMD`, `ENTRYPOINT` or `RUN`.
struct WrittenCommand {
  /// The key or the keyword.
  let name: String
  /// As written, so that no value of a variable gets into an edit.
  let words: [String]
  /// The whole text; nil for a list.
  let line: String?
  let isSetInComposeFile: Bool
  let text: SourceText
  let lines: ClosedRange<Int>

  /// The words that mean something only to a shell.
  static let operators: Set<String> = ["&&", "||", "|", ">", ">>", "&", "2>&1"]

  init(_ step: Step, in text: SourceText) {
    let instruction = step.instruction
    name = step.keyword
    words = instruction.execWords ?? ShellWords.split(instruction.arguments)
    line = instruction.execWords == nil ? instruction.arguments : nil
    isSetInComposeFile = false
    self.text = text
    lines = instruction.lines
  }

  init(_ key: String, _ node: ComposeNode, in text: SourceText) {
    name = key
    line = (node.written ?? node.text)?.trimmingBlanks
    words =
      line.map(ShellWords.split) ?? node.items.compactMap { item in item.written ?? item.text }
    isSetInComposeFile = true
    self.text = text
    lines = text.lines(of: node.origin)
  }

  /// Whether Docker gives it to a shell, or it starts one itself.
  var usesShell: Bool {
    if line != nil, !isSetInComposeFile { return true }
    return zip(words, words.dropFirst()).contains { program, option in
      program.hasSuffix("sh") && option.first == "-" && option.contains("c")
    }
  }

  /// Its words, with a script of `sh -c` taken apart too.
  var tokens: [String] {
    words.flatMap { word in word.split(whereSeparator: " \t\n;".contains) }.map(String.init)
  }

  /// The word such as `shop.main:app` that names a module, or one below it.
  func startModule(within module: String) -> String? {
    tokens.first { token in
      token.hasPrefix(module + ":") || (token.hasPrefix(module + ".") && token.contains(":"))
    }
  }

  func place(marking word: String = "") -> Place { text.place(lines, marking: word) }

  func replacing(_ word: String, with new: String) -> SourceText? {
    text.replacing(word, with: new, in: lines)
  }

  /// The file with one word replaced by any number of words.
  func replacing(_ word: String, withWords new: [String]) -> SourceText? {
    guard line == nil, let index = words.firstIndex(of: word) else {
      return replacing(word, with: new.joined(separator: " "))
    }
    return rewritten(as: words[..<index] + new + words[(index + 1)...])
  }

  /// The file with the command as a list; nil unless the command has its lines to itself.
  func rewritten(as words: some Sequence<String>) -> SourceText? {
    let start = isSetInComposeFile ? name + ":" : name
    let first = text[lines.lowerBound].trimmingBlanks
    guard first.uppercased().hasPrefix(start.uppercased()),
      !["&", "*", "--"].contains(where: first.dropFirst(start.count).trimmingBlanks.hasPrefix)
    else { return nil }
    let list = words.map(Self.quoted).joined(separator: ", ")
    return text.replacing(lines, with: ["\(text.indent(of: lines.lowerBound))\(start) [\(list)]"])
  }

  /// The file with the command given to `sh -c`.
  var throughShell: SourceText? {
    let parts = words.map { word in
      let isPlain = word.allSatisfy { character in character.isAlphanumeric(or: "/._-:=@,+${}") }
      return (isPlain && !word.isEmpty) || Self.operators.contains(word) ? word : Self.quoted(word)
    }
    let script =
      line?.replacing("\n", with: " ")
      ?? (words.count == 1 ? words[0] : parts.joined(separator: " "))
    // `exec` lets the program itself get the signal to stop.
    let isOneProgram =
      Self.operators.isDisjoint(with: tokens) && !script.contains(";")
      && tokens.first?.isPlainName == true
    return rewritten(as: ["sh", "-c", isOneProgram ? "exec " + script : script])
  }

  private static func quoted(_ word: String) -> String {
    let escapes: [Unicode.Scalar: String] = ["\"": "\\\"", "\\": "\\\\", "\n": "\\n", "\t": "\\t"]
    return "\"" + word.escaping { scalar in escapes[scalar] } + "\""
  }
}
