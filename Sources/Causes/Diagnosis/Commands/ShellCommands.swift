/// Splits shell text into simple commands, for classification only.
///
/// It handles quotes, backslashes, lists, pipes, redirections, command substitution and `for`
/// loops. Any other shell syntax sets `isParsed` to false.
struct ShellCommands {
  /// Each command's words, without redirections and without the words of loops.
  private(set) var commands: [[String]] = []
  /// The targets of output redirections.
  private(set) var outputFiles: [String] = []
  /// Whether the whole text was parsed.
  private(set) var isParsed = true

  private var word = ""
  private var hasWord = false
  private var words: [String] = []
  private var isOutputTarget = false
  private var isInputTarget = false
  private var rest: Substring

  private static let keywords: Set<String> = ["do", "done", "then", "fi"]

  init(_ text: String) {
    rest = text[...]
    while let character = rest.popFirst() { consume(character) }
    endCommand()
  }

  private mutating func consume(_ character: Character) {
    switch character {
    case "\\":
      if let next = rest.popFirst(), next != "\n" { add(next) }
    case "'", "\"": quoted(character)
    case "`": isParsed = false
    case " ", "\t": endWord()
    case "\n", ";", "|", "&": endCommand()
    case "$" where rest.first == "(":
      rest.removeFirst()
      substitution()
    case ">":
      if word == "2" || word == "1" { word = "" }
      endWord()
      if rest.first == ">" { rest.removeFirst() }
      if rest.first == "&" {
        // `2>&1` joins two streams.
        rest.removeFirst()
        guard let stream = rest.popFirst(), stream.isNumber else { return isParsed = false }
      } else {
        isOutputTarget = true
      }
    case "<":
      endWord()
      guard rest.first != "<", rest.first != "(" else { return isParsed = false }
      isInputTarget = true
    case "(", ")": isParsed = false
    default: add(character)
    }
  }

  private mutating func add(_ character: Character) {
    word.append(character)
    hasWord = true
  }

  private mutating func quoted(_ quote: Character) {
    hasWord = true
    while let character = rest.popFirst() {
      if character == quote { return }
      if quote == "\"" {
        if character == "\\", let next = rest.popFirst() {
          word.append(next)
          continue
        }
        if character == "`" { isParsed = false }
        if character == "$", rest.first == "(" {
          rest.removeFirst()
          substitution()
          continue
        }
      }
      word.append(character)
    }
    isParsed = false
  }

  /// Parses the commands inside `$( )`; their output becomes an unknown word.
  private mutating func substitution() {
    var inside = ""
    var depth = 1
    while let character = rest.popFirst() {
      if character == "(" { depth += 1 }
      if character == ")" { depth -= 1 }
      if depth == 0 { break }
      inside.append(character)
    }
    guard depth == 0, inside.utf8.count < 1000 else { return isParsed = false }
    let inner = ShellCommands(inside)
    commands += inner.commands
    outputFiles += inner.outputFiles
    isParsed = isParsed && inner.isParsed
    word += "…"
    hasWord = true
  }

  private mutating func endWord() {
    guard hasWord else { return }
    if isOutputTarget {
      outputFiles.append(word)
    } else if !isInputTarget {
      words.append(word)
    }
    (word, hasWord, isOutputTarget, isInputTarget) = ("", false, false, false)
  }

  private mutating func endCommand() {
    endWord()
    if isOutputTarget { isParsed = false }
    while let first = words.first, Self.keywords.contains(first) { words.removeFirst() }
    // The words of `for n in a b` are values, not a command.
    if !words.isEmpty, words.first != "for" { commands.append(words) }
    (words, isOutputTarget, isInputTarget) = ([], false, false)
  }
}
