import BuiltInPatterns
import Basics
import LogStream

/// A command line of a paste, parsed only to know what its output is.
///
/// `sudo docker logs --tail 50 -f shop-web-1 2>&1 | less` prints the log of `shop-web-1`.
struct ShellCommand {
  private(set) var output = PasteSection(content: .log)
  /// Whether it runs a known command of docker, podman, nerdctl or kubectl.
  private(set) var isEngineCommand = false
  /// Whether the program is known at all.
  private(set) var isKnown = false
  /// Whether it runs more than one program, one after the other.
  private(set) var isScript = false

  private typealias Words = ArraySlice<Substring>

  /// Programs that show the state of the host or change it, and print no log.
  private static let tools = Set(BuiltInPatterns.words("shell/tools").map { $0[...] })
  private static let viewers: Set<Substring> = ["cat", "grep", "head", "less", "more", "tail"]
  private static let lifecycle = Set(BuiltInPatterns.words("shell/lifecycle").map { $0[...] })
  private static let queries = Set(BuiltInPatterns.words("shell/queries").map { $0[...] })
  /// Options that take the next word as their value; `-f` and `-p` do only before the subcommand.
  private static let valueOptions = Set(
    BuiltInPatterns.words("shell/value-options").map { $0[...] })

  /// Whether a word is the name or the path of a container engine's program.
  static func isEngine(_ word: Substring) -> Bool {
    ["docker", "docker-compose", "kubectl", "nerdctl", "podman", "podman-compose"]
      .contains(fileName(word))
  }

  /// Parses a command line; of several commands, the last one of an engine decides.
  init(_ line: Substring) {
    let commands = line.replacing("&&", with: ";").replacing("||", with: ";").split(separator: ";")
      .map { Self.words(of: $0.prefix { $0 != "|" }) }.filter { !$0.isEmpty }
    isScript = commands.count > 1
    let outputs = commands.compactMap(Self.engineOutput)
    let logs = outputs.filter { $0.content == .log }
    if let last = logs.last ?? outputs.last {
      (output, isEngineCommand, isKnown) = (last, true, true)
      if outputs.count > 1 { output.isVerbatim = false }
      if Set(logs.map(\.container)).count > 1 { output.container = nil }
      output.expectsPrefixes = outputs.contains(where: \.expectsPrefixes)
      output.expectsStatus = outputs.contains(where: \.expectsStatus)
    } else if let known = commands.last.flatMap(Self.toolOutput) {
      (output, isKnown) = (known, true)
    }
  }

  /// The words from the program on, without `sudo` and variables in front.
  private static func words(of command: Substring) -> Words {
    command.split(separator: " ").drop { word in
      word == "sudo" || word == "time" || word.hasPrefix("-") || word.contains("=")
    }
  }

  private static func fileName(_ path: Substring) -> Substring {
    path.split(separator: "/").last ?? path
  }

  /// The output of a known tool: `cat logs/shop-web-1.log` prints a log, `cat notes` does not.
  private static func toolOutput(_ words: Words) -> PasteSection? {
    guard let program = words.first.map(fileName) else { return nil }
    if tools.contains(program) { return PasteSection(content: .document) }
    guard viewers.contains(program) else { return nil }
    let file = fileName(words.last ?? "")
    if file.contains(".log") {
      return PasteSection(content: .log, container: name(file.prefix { $0 != "." }))
    }
    let isLog = words.contains { $0.contains("log") || $0.hasSuffix(".out") }
    return PasteSection(content: isLog ? .log : file.hasSuffix(".txt") ? .code : .document)
  }

  private static func engineOutput(_ words: Words) -> PasteSection? {
    guard let program = words.first, isEngine(program) else { return nil }
    var isCompose = program.hasSuffix("-compose")
    var rest = withoutOptions(words.dropFirst(), also: ["-f", "-p"])
    if let group = rest.first, ["compose", "container", "service"].contains(group) {
      isCompose = group != "container"
      rest = withoutOptions(rest.dropFirst(), also: ["-f", "-p"])
    }
    guard let subcommand = rest.popFirst() else { return nil }
    let operands = withoutOptions(rest)
    var output = PasteSection(content: .log, container: operands.first.flatMap(name))
    switch subcommand {
    case "logs", "attach":
      output.isVerbatim = !isCompose && !rest.contains("--prefix")
      (output.expectsPrefixes, output.expectsStatus) = (isCompose, isCompose)
      output.isPrevious = rest.contains { $0 == "-p" || $0 == "--previous" }
      if isCompose, withoutOptions(operands.dropFirst()).first.flatMap(name) != nil {
        output.container = nil
      }
    case "run", "exec":
      output.expectsStatus = true
      if subcommand == "run", !isCompose {
        output.container = rest.drop { $0 != "--name" }.dropFirst().first.flatMap(name)
      }
      if let inner = toolOutput(operands.dropFirst().drop { $0 == "--" }) {
        output.content = inner.content
      }
    case _ where lifecycle.contains(subcommand):
      output = PasteSection(content: .messages, expectsPrefixes: isCompose, expectsStatus: true)
    case _ where queries.contains(subcommand): output = PasteSection(content: .document)
    default: return nil
    }
    return output
  }

  private static func withoutOptions(_ words: Words, also: Set<Substring> = []) -> Words {
    var rest = words
    while let word = rest.first, word.hasPrefix("-") {
      rest = rest.dropFirst(valueOptions.contains(word) || also.contains(word) ? 2 : 1)
    }
    return rest
  }

  /// A container's name; nil for a variable, a substitution or a redirection.
  private static func name(_ word: Substring) -> String? {
    let name = fileName(word)
    guard name.utf8.first?.isAlphanumeric == true, name.utf8.count <= 255,
      name.utf8.allSatisfy(ComposePrefix.isNameByte)
    else { return nil }
    return String(name)
  }
}
