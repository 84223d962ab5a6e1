import Basics
import Builds
import BuiltInPatterns
import ComposeFile

/// The parts of an outside diff that end a failure by removing the work, or the check of it.
///
/// The stack looks well after such a diff, so it is a workaround at best.
struct HiddenFailures {
  let change: ProjectChange

  private static let idleWords = Set(BuiltInPatterns.words("proposals/idle-programs"))

  var sentences: [String] {
    change.services.flatMap(sentences(about:))
      + change.files.keys.sorted().flatMap(sentences(aboutFile:))
  }

  private func sentences(about service: ServiceChange) -> [String] {
    guard let old = service.old else { return [] }
    guard let new = service.new else { return ["The diff removes the service \(old.name)."] }
    var sentences: [String] = []
    if service.keys.contains("healthcheck"),
      Self.checksNothing(new.healthcheck, after: old.healthcheck)
    {
      sentences.append("The diff removes the health check of \(old.name), or lets it always pass.")
    }
    if new.commandWords != old.commandWords, Self.isIdle(new.commandWords.joined(separator: " ")) {
      sentences.append("The new command of \(old.name) does no work.")
    }
    return sentences
  }

  private func sentences(aboutFile path: String) -> [String] {
    let name = change.text.projectPath(path)
    var sentences: [String] = []
    if let phrase = change.addedPhrase(of: "proposals/hiding", in: path) {
      sentences.append("The diff adds `\(phrase)` to \(name), which may only hide the failure.")
    }
    guard let (old, new) = change.dockerfiles(at: path) else { return sentences }
    if Self.countOfCommands(in: new.all("RUN")) < Self.countOfCommands(in: old.all("RUN"))
      || new.all("COPY", "ADD").count < old.all("COPY", "ADD").count
    {
      sentences.append("The diff removes a build step from \(name).")
    }
    if Self.hasWork(old.all("HEALTHCHECK")), !Self.hasWork(new.all("HEALTHCHECK")) {
      sentences.append("The diff removes the health check from \(name), or lets it always pass.")
    }
    if Self.hasWork(old.all("CMD", "ENTRYPOINT")), !Self.hasWork(new.all("CMD", "ENTRYPOINT")) {
      sentences.append("The new command of \(name) does no work.")
    }
    return sentences
  }

  private static func checksNothing(_ check: Healthcheck?, after former: Healthcheck?) -> Bool {
    switch check?.test {
    case nil, .disabled: true
    case .image: former != nil && former?.test != .image
    case .arguments(let words): isIdle(words.joined(separator: " "))
    case .shell(let script): isIdle(script)
    }
  }

  /// Whether any of the instructions that count, the last of each keyword, does something.
  private static func hasWork(_ instructions: [Instruction]) -> Bool {
    countOfCommands(in: Array(instructions.reversed()).distinct(by: \.keyword)) > 0
  }

  private static func countOfCommands(in instructions: [Instruction]) -> Int {
    let scripts = instructions.flatMap { instruction in
      [instruction.arguments] + instruction.heredocs
    }
    return programs(of: scripts.joined(separator: "\n")).count { program in
      !idleWords.contains(program)
    }
  }

  private static func isIdle(_ script: String) -> Bool {
    !script.isEmpty && idleWords.isSuperset(of: programs(of: script))
  }

  /// The first word of each command of a script, apart from the shell that runs it.
  private static func programs(of script: String) -> [String] {
    let wrappers = ["CMD", "sh", "bash", "-c", "exec", "while", "do", "done"]
    return script.split { character in ";&|\n".contains(character) }.compactMap { command in
      // With a redirection, even `echo` writes a file or opens a connection.
      if command.contains(">"), !command.contains("/dev/null") { return String(command) }
      let words = command.split { character in " \t\"'[],".contains(character) }
      return words.compactMap(\.lastPathPart).first { word in !wrappers.contains(word) }
    }
  }
}
