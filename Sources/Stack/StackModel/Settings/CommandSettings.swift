import Basics
import ComposeFile

/// Reads the options and arguments of a service's entrypoint and command.
struct CommandSettings {
  private struct Word {
    var text: String
    var written: String?
    var node: ComposeNode
  }

  let service: ComposeService
  let readFile: ComposeProject.FileReader?

  private static let maxWords = 512
  /// What the short options of the usual database clients stand for.
  private static let shortOptions: [String: [String]] = [
    "-h": ["HOST"], "-p": ["PORT"], "-P": ["PORT"], "-U": ["USER"], "-u": ["USER"],
    "-d": ["DATABASE"],
  ]

  /// `--name value`, `--name=value` and `NAME=value` by their names; other words as `command`.
  var settings: [Setting] {
    var result: [Setting] = []
    var option: String?
    for word in words {
      let key = word.text.prefix { $0.isLetter || $0.isNumber || "_-.".contains($0) }
      let rest = word.text.dropFirst(key.count)
      defer { option = key.first == "-" && rest.isEmpty ? word.text : nil }
      if rest.first == "=", !key.isEmpty {
        let written = word.written.map { String($0.trimmingPrefix(key + "=")) }
        let name = String(key.trimmingPrefix("-D"))
        result.append(setting(name, Self.bare(rest.dropFirst()), written, word.node))
      } else if key.first != "-" {
        result.append(setting(option ?? "command", word.text, word.written, word.node))
      }
    }
    return result
  }

  private func setting(_ name: String, _ text: String, _ written: String?, _ node: ComposeNode)
    -> Setting
  {
    var setting = Setting(name, text, of: service.name, .command, at: node.origin)
    setting.words = Self.shortOptions[name] ?? setting.words
    // For other programs, `-a` is an address or means "all".
    if name == "-a", service.commandWords.contains(where: { $0.contains("-cli") }) {
      setting.words = ["PASSWORD"]
    }
    if let written, written != text {
      (setting.written, setting.variables) = (written, node.variables)
    }
    // A folded command has many lines.
    if node.text?.contains(" ") == true, let bytes = readFile?(node.origin.file) {
      let entry = bytes[node.origin.range.clamped(to: bytes.indices)].prefix(16_384)
      let found = entry.firstRange(of: Array((written ?? text).utf8))
      setting.origin.line += found.map { entry[..<$0.lowerBound].count { $0 == 0x0A } } ?? 0
    }
    return setting
  }

  private var words: [Word] {
    let nodes = ["entrypoint", "command"].compactMap { service.node[$0] }
      .flatMap { $0.text == nil ? $0.items : [$0] }
    var result: [Word] = []
    for node in nodes.prefix(Self.maxWords) {
      guard let text = node.text, text.utf8.count <= 16_384 else { continue }
      let isValue = Self.takesValue(result.last?.text[...])
      let texts = isValue ? [text] : Self.split(text)
      let written = node.written.map { isValue ? [$0] : Self.split($0) }
      result += texts.enumerated().map { index, text in
        // A variable that holds several words, or none, leaves no word its own written form.
        let own = written?.count == texts.count ? written?[index] : node.written
        return Word(text: text, written: own, node: node)
      }
    }
    return Array(result.prefix(Self.maxWords))
  }

  /// Whether the word after this one is one value, and not a script as after `sh -c`.
  private static func takesValue(_ word: Substring?) -> Bool {
    guard let word, word.first == "-", !word.contains("=") else { return false }
    return word.hasPrefix("--") || word.last != "c"
  }

  private static func split(_ text: String) -> [String] {
    var words: [String] = []
    var rest = text.drop(while: \.isWhitespace)
    while let first = rest.first {
      var word = rest.prefix { !$0.isWhitespace }
      if "\"'".contains(first), takesValue(words.last?[...]),
        let close = rest.dropFirst().firstIndex(of: first)
      {
        word = rest[...close]
      }
      words.append(bare(word))
      rest = rest[word.endIndex...].drop(while: \.isWhitespace)
    }
    return words
  }

  /// A word without the quotes and the semicolon that belong to the shell.
  private static func bare(_ word: Substring) -> String {
    String(word.trimming { "\"';".contains($0) })
  }
}
