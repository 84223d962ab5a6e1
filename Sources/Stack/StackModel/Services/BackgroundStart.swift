import Basics
import BuiltInPatterns
import ComposeFile
package import Docker
import YAML

/// A command that sends its server to the background and ends, which ends the container too.
///
/// `Patterns/tables/foreground.yaml` lists the programs.
package struct BackgroundStart {
  /// The words that do it, as in `redis-server --daemonize yes`; they hold no other argument.
  package let name: String
  /// The word to mark in the command.
  package let word: String
  /// The command as it is written, and the one that stays in the foreground if that is known.
  package private(set) var text: String
  package private(set) var foregroundText: String?
  /// The same as a list; nil for a command that needs its shell.
  package private(set) var foregroundWords: [String]?

  private static let rows: [YAMLNode] = BuiltInPatterns.table("foreground")
  private static let wrappers: [String] = BuiltInPatterns.words("command/wrappers")

  /// The lines of configuration files that do the same, each with its replacement.
  package static let settings: [String: String] = rows.reduce(into: [:]) { settings, row in
    if let line = row["setting"]?.text { settings[line] = row["write"]?.text }
  }

  package init?(of container: ContainerInspection) {
    guard let start = Self(container.entrypoint + container.command) ?? Self(container.command)
    else { return nil }
    self = start
  }

  /// Reads the arguments of a process, which may give a script to a shell.
  package init?(_ words: [String]) {
    guard let start = Self.script(in: words).map(Self.init(script:)) ?? Self(simple: words) else {
      return nil
    }
    self = start
  }

  /// Reads the last command of a shell script.
  package init?(script: String) {
    let last = Self.lastCommand(of: script)
    let isDetached = last.hasSuffix("&")
    let command = isDetached ? String(last.dropLast()).trimmingBlanks : last
    if let start = Self(simple: ShellWords.split(command), writtenAs: command) {
      self = start
      if last != script.trimmingBlanks || last.contains(where: "$<>|&".contains) {
        foregroundWords = nil
      }
    } else if isDetached, !command.isEmpty {
      (name, word, foregroundText, text) = ("the closing &", "&", command, last)
    } else {
      return nil
    }
    text = last
  }

  private init?(simple words: [String], writtenAs written: String? = nil) {
    let start = words.prefix { word in Self.wrappers.contains(word) || word.assignment != nil }
    guard let first = words.dropFirst(start.count).first else { return nil }
    let service = first.hasPrefix("/etc/init.d/") ? [first.lastPathPart ?? ""] : []
    let program = service.isEmpty ? first.lastPathPart ?? "" : "service"
    let unversioned = String(program.prefix { character in !character.isNumber })
    // The entrypoint of an image puts its program before a command that begins with an option.
    let isImplied = first.hasPrefix("--")
    let arguments = service + words.dropFirst(start.count + (isImplied ? 0 : 1))
    guard
      let row = Self.rows.first(where: { row in
        let has = row["has"]?.texts ?? []
        let isProgram =
          isImplied
          ? has.first?.hasPrefix("--") == true
          : row["program"]?.texts.contains { name in name == program || name == unversioned }
            == true
        return isProgram && Self.fits(arguments, row["with"])
          && Self.fits([first.lowercased()], row["path"])
          && (has.isEmpty || arguments.contains(has))
          && !arguments.contains(where: (row["unless"]?.texts ?? []).contains)
      })
    else { return nil }
    let has = row["has"]?.texts ?? []
    let shown = program == "service" ? Array(arguments.prefix(2)) : has
    name = ((isImplied ? [] : [program]) + shown).joined(separator: " ")
    word = service.isEmpty ? has.first ?? first : first
    text = written ?? words.joined(separator: " ")
    if let words = row["instead"]?.texts {
      let instead = words.map { word in word.replacing("{folder}", with: first.folderPrefix) }
      (foregroundWords, foregroundText) = (instead, Self.line(instead))
    } else if let other = row["use"]?.text {
      foregroundWords = words.replacing([first], with: [other], maxReplacements: 1)
      foregroundText = text.replacing(first, with: other, maxReplacements: 1)
    } else if let write = row["write"]?.texts {
      let new = write.isEmpty ? "" : " " + Self.line(write)
      foregroundWords = has.isEmpty ? words + write : words.replacing(has, with: write)
      let edited = " \(text) ".replacing(" \(has.joined(separator: " ")) ", with: new + " ")
      foregroundText = has.isEmpty ? text + new : edited.trimmingBlanks
    }
  }

  /// Whether one of some words has a form that a row asks for; a `*` stands for any text.
  private static func fits(_ words: [String], _ forms: YAMLNode?) -> Bool {
    forms?.texts.contains { form in
      let core = form.replacing("*", with: "")
      return words.contains { word in form.contains("*") ? word.contains(core) : word == form }
    } ?? true
  }

  /// The script that `sh -c` gets.
  package static func script(in words: [String]) -> String? {
    guard words.count == 3, words[0].hasSuffix("sh"), words[1].first == "-", words[1].contains("c")
    else { return nil }
    return words[2]
  }

  private static func line(_ words: [String]) -> String {
    words.map { word in word.contains(" ") ? "'\(word)'" : word }.joined(separator: " ")
  }

  /// The text after the last `;`, `&&`, `&` or line end outside of quotes, with a closing `&`.
  private static func lastCommand(of script: String) -> String {
    let lines = script.split(whereSeparator: \.isNewline).map(\.trimmingBlanks).filter { line in
      !line.isEmpty && line.first != "#"
    }
    guard let line = lines.last, lines.dropLast().last?.hasSuffix("\\") != true else { return "" }
    var (command, quote): (String, Character?) = ("", nil)
    for character in line.dropLast() {
      if character == quote {
        quote = nil
      } else if quote == nil, "'\"".contains(character) {
        quote = character
      }
      let isSeparator = character == ";" || character == "&" && command.last != ">"
      command = quote == nil && isSeparator ? "" : command + String(character)
    }
    return (command + line.suffix(1).filter { character in character != ";" }).trimmingBlanks
  }
}
