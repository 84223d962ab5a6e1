import Basics
import Builds
import ComposeFile
package import Docker
import Findings
package import StackModel

/// Why the command of a server ends by itself, and the command that keeps it running.
package struct ExitedServer {
  private let container: ContainerInspection
  private let process: FailingProcess

  private static let helpOptions: [String] = ["--help", "-h", "help"]

  package init(_ container: ContainerInspection, in stack: Stack) {
    self.container = container
    process = FailingProcess(containerOf: container.service, in: stack)
  }

  private var name: String { container.service }

  /// Its command, start script or configuration sends the server to the background.
  package var inBackground: FileMismatch? { ofCommand ?? ofScript ?? ofConfiguration }

  /// Nothing shows why; the command is the place to look.
  package var withoutReason: FileMismatch {
    FileMismatch(
      .earlyExit, "\(name) exits right after its start: its command ends with status 0",
      at: process.commands.last?.place()
    )
    .corrected(
      "Make the command of \(name) run the server in the foreground; a container ends when its command does"
    ).asLikely
  }

  // MARK: The background

  private func background(_ culprit: String, at place: Place?) -> FileMismatch {
    FileMismatch(
      .background, "the container exits, since \(culprit) sends the server to the background",
      at: place)
  }

  private func action(for start: BackgroundStart) -> String {
    start.foregroundText == nil
      ? "Start the server's own program in the foreground, in place of \(start.name)"
      : "Run the server in the foreground"
  }

  private var ofCommand: FileMismatch? {
    guard let running = BackgroundStart(of: container) else { return nil }
    guard let command = process.commands.last, let start = command.backgroundStart else {
      let advice = running.foregroundText.map { text in "Start it with: \(text)" }
      return background(running.name, at: process.commands.last?.place())
        .corrected(advice ?? action(for: running))
    }
    return background(start.name, at: command.place(marking: start.word))
      .corrected(action(for: start), by: command.inForeground(start))
  }

  private var ofScript: FileMismatch? {
    let words = process.commands.flatMap(\.tokens)
    let mounted = mountedFiles.filter { file in
      file.target.hasSuffix(".sh")
        && words.contains { word in word.lastPathPart == file.target.lastPathPart }
    }
    let paths = mounted.map(\.path) + (process.image?.state.scripts(startedBy: words) ?? [])
    return paths.compactMap(process.stack.text(of:)).firstResult { script in
      guard let start = BackgroundStart(script: String(decoding: script.bytes, as: UTF8.self)),
        let line = script.occurrences(of: start.text, in: script.allLines).last?.line
      else { return nil }
      let edited = start.foregroundText.flatMap { text in
        script.replacing(start.text, with: text, in: line...line)
      }
      return background(start.name, at: script.place(line...line, marking: start.word))
        .corrected(action(for: start), by: edited)
    }
  }

  private var ofConfiguration: FileMismatch? {
    mountedFiles.firstResult { file in
      file.lines.firstResult { number, line -> FileMismatch? in
        let setting = line.trimmingBlanks
        guard let new = BackgroundStart.settings[setting],
          let text = process.stack.text(of: file.path)
        else { return nil }
        return background(setting, at: text.place(number...number, marking: setting))
          .corrected(
            "Run the server in the foreground",
            by: text.replacing(setting, with: new, in: number...number), needsBuild: false)
      }
    }
  }

  private var mountedFiles: [MountedFile] { process.service.map(process.stack.mountedFiles) ?? [] }

  // MARK: The usage

  /// The program has printed how it is used; the subcommand is the one that its usage has for a server.
  package func printingUsage(offering subcommand: String?) -> FileMismatch {
    let command = process.commands.last
    let help = command?.words.last(where: Self.helpOptions.contains)
    let mismatch = FileMismatch(
      .usage, "the program prints its usage and exits, since its command starts no server",
      at: command?.place(marking: help ?? ""))
    if let command, let help {
      let rest = command.words.filter { word in word != help }
      let added = [subcommand].compactMap(\.self).filter { word in !rest.contains(word) }
      return mismatch.corrected(
        added.first.map { word in "Replace \(help) with \(word)" } ?? "Remove \(help)",
        by: command.replacing(help, withWords: added))
    }
    guard let subcommand, !container.command.contains(subcommand) else {
      return mismatch.corrected(
        "Give \(name) the command that starts the server; its log lists the arguments")
    }
    return mismatch.corrected("Add the subcommand \(subcommand)", by: adding(subcommand))
  }

  /// Nil beside options, since only the program knows whether they come before a subcommand.
  private func adding(_ subcommand: String) -> SourceText? {
    if let command = process.command {
      let isPlain = command.words.allSatisfy { word in
        word.allSatisfy { character in character.isAlphanumeric(or: "/._-") }
          && (word.first != "-" || word == "-m" || word == "-jar" || word == "-u")
      }
      return isPlain ? command.rewritten(as: command.words + [subcommand]) : nil
    }
    // A new `command:` replaces that of the image, and must leave a program to run.
    guard !container.entrypoint.isEmpty, container.command.allSatisfy(Self.helpOptions.contains),
      let service = process.service,
      let origin = (service.node["image"] ?? service.node["build"])?.origin,
      let compose = process.stack.text(of: origin.file), origin.line > service.origin.line,
      origin.file == service.origin.file
    else { return nil }
    return compose.inserting(
      ["\(compose.indent(of: origin.line))command: [\"\(subcommand)\"]"], after: origin.line - 1)
  }
}

extension WrittenCommand {
  private var isShellForm: Bool { line != nil && !isSetInComposeFile }

  fileprivate var backgroundStart: BackgroundStart? {
    isShellForm ? BackgroundStart(script: line ?? "") : BackgroundStart(words)
  }

  /// The file with the command in the foreground; a text stays one, unless it needs new quotes.
  fileprivate func inForeground(_ start: BackgroundStart) -> SourceText? {
    guard let new = start.foregroundText else { return nil }
    let script = BackgroundStart.script(in: words)
    let needsQuotes = new.contains("'") && !start.text.contains("'")
    if needsQuotes, script == nil, let words = start.foregroundWords { return rewritten(as: words) }
    let isText = isShellForm || !needsQuotes && (line != nil || script != nil)
    if isText, text.occurrences(of: start.text, in: lines).count == 1 {
      return replacing(start.text, with: new)
    }
    guard let script else { return start.foregroundWords.flatMap { words in rewritten(as: words) } }
    guard let range = script.ranges(of: start.text).last else { return nil }
    return rewritten(as: words.dropLast() + [String(script[..<range.lowerBound]) + new])
  }
}
