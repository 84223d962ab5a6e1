import Basics
import Builds
import BuiltInPatterns
import ComposeFile
import Findings
import YAML

/// The mistakes in how a command is written.
struct CommandMismatches {
  let process: FailingProcess

  private static let shellBuiltins: Set<String> = ["cd", "source", "export", "exec"]
  private static let listenOptions = BuiltInPatterns.table("listen-options")

  func mismatch(for error: StatedError) -> FileMismatch? {
    guard [.program, .path, .module, .argument].contains(error.kind) else { return nil }
    let name = error.name
    let ofSyntax = process.commands.firstResult { command -> FileMismatch? in
      if name.hasPrefix("-") { return Self.brokenLine(in: command) }
      if name.hasPrefix("[") { return Self.invalidList(command) }
      if let joined = command.words.first(where: { word in
        word.contains(" ") && name.hasSuffix(word)
      }) {
        return Self.joinedWords(joined, in: command)
      }
      return error.kind == .program ? unavailable(name, in: command) : nil
    }
    return ofSyntax ?? repeatedEntrypoint(for: error) ?? missingMainClass(for: error)
  }

  /// Only the location is certain: the name may be wrong, or the class path.
  private func missingMainClass(for error: StatedError) -> FileMismatch? {
    guard error.kind == .module, let command = process.command(naming: error.name),
      command.tokens.contains(where: { token in token.lastPathPart == "java" })
    else { return nil }
    return FileMismatch(
      .command, "the class \(error.name), which \(command.name) starts, is not on the class path",
      at: command.place(marking: error.name))
  }

  /// `CMD ["python3 job.py"]` names one program with a blank in its name.
  static func joinedWords(_ word: String, in command: WrittenCommand) -> FileMismatch? {
    guard command.line == nil, !command.usesShell else { return nil }
    let parts = ShellWords.split(word)
    let mismatch = FileMismatch(
      .command, "the list of \(command.name) has several words in one item",
      at: command.place(marking: word))
    guard WrittenCommand.operators.isDisjoint(with: parts), !word.contains(where: "$;".contains)
    else {
      return mismatch.corrected(
        "Run the command through a shell, with sh -c",
        by: command.words.count == 1 ? command.throughShell : nil)
    }
    return mismatch.corrected(
      "Put each word in a separate list item", by: command.replacing(word, withWords: parts))
  }

  /// Docker gives a list that is no JSON, such as `['npm', 'start']`, to a shell.
  static func invalidList(_ command: WrittenCommand) -> FileMismatch? {
    guard !command.isSetInComposeFile, let line = command.line, line.first == "[",
      let end = line.lastIndex(of: "]"),
      line.dropFirst().first != " " || line.contains(","), !line.hasPrefix("[["),
      line[end...].dropFirst().trimmingBlanks.first ?? "#" == "#"
    else { return nil }
    let items = String(
      line[..<end].dropFirst().map { character in "“”‘’".contains(character) ? "\"" : character })
    let words = ShellWords.split(
      items.replacing("',", with: "' ").replacing("\",", with: "\" ").replacing(", ", with: " "))
    return FileMismatch(
      .command,
      "the list of \(command.name) is not valid JSON, so a shell runs it with the brackets",
      at: command.place()
    )
    .corrected(
      "Write the list with double quotes and commas, and nothing after it",
      by: command.rewritten(as: words))
  }

  /// YAML keeps the line break before a further indented line, where the shell then ends the command.
  private static func brokenLine(in command: WrittenCommand) -> FileMismatch? {
    let text = command.text
    guard command.isSetInComposeFile, command.usesShell, let script = command.line else {
      return nil
    }
    let starts = script.split(separator: "\n").dropFirst().map(\.trimmingBlanks).filter { line in
      line.hasPrefix("-")
    }
    let broken = command.lines.dropFirst().filter { number in
      starts.contains(text[number].trimmingBlanks) && !text[number - 1].hasSuffix("\\")
    }
    guard let first = broken.first else { return nil }
    let edited = broken.reversed().reduce(text) { edited, number in
      edited.replacing(
        (number - 1)...number, with: [edited[number - 1] + " " + edited[number].trimmingBlanks])
    }
    return FileMismatch(
      .command, "the shell ends the command at the line break before these options",
      at: text.place(first...first)
    )
    .corrected("Write the options in one line with their program", by: edited)
  }

  private func unavailable(_ name: String, in command: WrittenCommand) -> FileMismatch? {
    guard command.tokens.contains(name) else { return nil }
    if !command.usesShell, Self.shellBuiltins.contains(name) || name.assignment != nil {
      return withoutShell(name.assignment?.name ?? name, in: command)
    }
    if name == "source" {
      return FileMismatch(
        .command, "/bin/sh has no source command, which only bash provides",
        at: command.place(marking: name)
      )
      .corrected("Replace source with a dot", by: command.replacing(name, with: "."))
    }
    guard name == "sudo" else { return nil }
    // `sudo -u app` takes rights away, so it cannot just be left out.
    let hasOptions = zip(command.tokens, command.tokens.dropFirst()).contains { word, next in
      word == name && next.first == "-"
    }
    let isStepOfUser = process.step?.process.isUnprivileged == true
    guard !hasOptions, !isStepOfUser else { return nil }
    return FileMismatch(.program, "the image has no sudo", at: command.place(marking: name))
      .corrected(
        "Remove sudo; the command then runs as the image's user",
        by: command.replacing(name, withWords: []))
  }

  private func repeatedEntrypoint(for error: StatedError) -> FileMismatch? {
    guard process.step == nil, let command = process.command, let first = command.words.first,
      !command.usesShell, first.lastPathPart == error.name.lastPathPart
    else { return nil }
    let place = command.place(marking: first)
    guard let entrypoint = process.entrypoint else {
      // The program that the base image starts rejects its own name.
      guard error.kind == .argument else { return nil }
      return FileMismatch(
        .command,
        "the base image's entrypoint starts \(first) already, and gets \(command.name) as its arguments",
        at: place
      )
      .corrected(
        "Leave only the arguments in \(command.name)",
        by: command.rewritten(as: command.words.dropFirst())
      ).asLikely
    }
    let repeated = zip(entrypoint.words, command.words).prefix { one, other in
      one.lastPathPart == other.lastPathPart
    }.count
    guard repeated > 0, error.kind != .program else { return nil }
    let mismatch = FileMismatch(
      .command,
      "the entrypoint at \(entrypoint.place().location) starts \(first), and \(command.name) repeats that",
      at: place)
    guard repeated == entrypoint.words.count else {
      return mismatch.corrected("Write the entrypoint as CMD, which a command replaces")
    }
    return mismatch.corrected(
      "Leave only the arguments in \(command.name)",
      by: command.rewritten(as: command.words.dropFirst(repeated)))
  }

  /// Nil beside an entrypoint, which may give its arguments to a shell.
  var unreadChain: FileMismatch? {
    process.commands.count == 1 ? shellSyntax(loggedIn: "&&")?.asLikely : nil
  }

  /// An operator or a variable that the program has got as an argument, and complains of.
  func shellSyntax(loggedIn line: String) -> FileMismatch? {
    guard !process.commands.contains(where: \.usesShell), let command = process.commands.last else {
      return nil
    }
    let loggedWords = line.split(whereSeparator: " :'\"(),".contains).map(String.init)
    let operators = command.words.filter { word in
      ["&&", "||"].contains(word) && loggedWords.contains(word)
    }
    let variables = command.words.map { word in String(word.drop { character in character != "$" })
    }.filter { variable in
      variable.count > 2 && line.contains(variable.replacing("$$", with: "$"))
    }
    return (operators + variables).first.flatMap { word in withoutShell(word, in: command) }
  }

  private func withoutShell(_ word: String, in command: WrittenCommand) -> FileMismatch? {
    // Behind a program as entrypoint, `sh -c` would only be two more arguments.
    let isWhole =
      process.commands.count == 1
      || (command.name == process.command?.name
        && process.entrypoint?.words.contains(where: ImageState.isScriptName) == true)
    return FileMismatch(
      .command, "\(word) needs a shell, and \(command.name) runs without one",
      at: command.place(marking: word)
    )
    .corrected(
      "Run the command through a shell, with sh -c", by: isWhole ? command.throughShell : nil)
  }

  /// Whether a host follows an option for listening, and not one that names a peer.
  private static func isListenAddress(_ host: String, among tokens: [String]) -> Bool {
    let words = tokens.flatMap { token in token.split(separator: "=") }
    let options = [
      "--host", "--hostname", "--bind", "--binding", "--listen", "--address", "--ip", "-b", "-h",
      "-H", "-S", "runserver",
    ]
    return zip(words, words.dropFirst()).contains { option, value in
      options.contains(String(option)) && value.hasPrefix(host)
    }
  }

  var loopbackListener: FileMismatch? {
    guard let command = process.commands.last else { return nil }
    if command.tokens.joined().contains("0.0.0.0") { return Self.brokenLine(in: command) }
    let caution = "Other containers, and everybody who reaches a published port, can then connect."
    let action = "Make the server listen on 0.0.0.0"
    for host in ["127.0.0.1", "localhost"]
    where command.text.occurrences(of: host, in: command.lines).count == 1 {
      // The stack model has the addresses in a command of Compose.
      guard !command.isSetInComposeFile, Self.isListenAddress(host, among: command.tokens) else {
        return nil
      }
      return FileMismatch(
        .loopback, "the server listens on \(host), which only its own container reaches",
        at: command.place(marking: host)
      )
      .corrected(action, by: command.replacing(host, with: "0.0.0.0"), caution: caution)
    }
    let tokens = command.tokens
    let setsAddress = tokens.contains { token in
      ["--host", "--bind", "-b", "-h", "--config", "0.0.0.0"].contains(where: token.hasPrefix)
    }
    guard !setsAddress,
      let row = Self.listenOptions.first(where: { row in
        row["words"]?.texts.allSatisfy(tokens.contains) == true
      }),
      let words = row["words"]?.texts, let last = words.last, let option = row["option"]?.texts
    else { return nil }
    // A port in the option would override that of a file or of another argument.
    let mayHaveOwnPort = tokens.drop { token in token != last }.contains { token in
      token == "-c" || Int(token) ?? 0 > 999
    }
    let isCertain =
      tokens.count(where: last.elementsEqual) == 1
      && !(mayHaveOwnPort && option.joined().contains(":"))
    return FileMismatch(
      .loopback,
      "\(words.joined(separator: " ")) listens on 127.0.0.1, which only its own container reaches",
      at: command.place(marking: last)
    )
    .corrected(
      action, by: isCertain ? command.replacing(last, withWords: [last] + option) : nil,
      caution: caution)
  }
}
