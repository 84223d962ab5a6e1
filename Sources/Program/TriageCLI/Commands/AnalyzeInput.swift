import Analysis
import Essentials
import Platform
import Basics
import Docker
import Live
import Collecting

/// The input of `analyze`: files, standard input or containers.
enum AnalyzeInput {
  case paths([String])
  /// Containers, with a compose file as fallback if the engine does not list them.
  case running(RunningStack, composeFile: String?)

  /// Finds out what the operands mean.
  ///
  /// Without any it is what is piped in, or the stack that `docker compose` would find. `.` is that
  /// stack too if it has containers or an open repair. A service of that stack wins over a folder of
  /// its name. Any other word that is no file is taken for the name of a container, a service or a
  /// project.
  static func of(
    _ operands: [String], _ terminal: Terminal, options: ProjectChoice.Options = .init(),
    in folder: String = FileManager.default.currentDirectoryPath
  ) throws(UsageError) -> AnalyzeInput {
    var project = ProjectChoice(from: folder, options: options, terminal.environment)
    if operands.count == 1, isService(operands[0], of: project, terminal) {
      project?.service = operands[0]
    }
    if project?.service == nil, isSavedStack(operands, options) {
      return .paths(operands + options.environmentFiles)
    }
    if !options.isEmpty || project?.service != nil {
      guard operands.isEmpty || project?.service != nil else {
        throw UsageError("`\(operands[0])` is not a service of the selected project")
      }
      return try selected(project, options, terminal)
    }
    if operands == ["."] || operands == ["./"], let file = FolderProject.file(in: folder) {
      if hasContainers(folder, terminal) {
        return .running(
          RunningStack(.init(folder: folder), terminal.environment), composeFile: file)
      }
      if RepairJournals.isOpen(in: folder) { return try selected(project, options, terminal) }
    }
    if operands.isEmpty {
      // CI runners and cron give every command a pipe that nothing is written to.
      if project != nil, !terminal.inputIsPiped || terminal.isInputEmpty() {
        return try selected(project, options, terminal)
      }
      if terminal.inputIsPiped { return .paths(["-"]) }
      throw UsageError(
        "there is nothing to analyse here; specify a folder, a log file or a container, "
          + "or pipe in a log")
    }
    guard operands.allSatisfy(mayBeName) else { return .paths(operands) }
    return try named(operands, terminal).map { .running($0, composeFile: nil) } ?? .paths(operands)
  }

  private static func named(_ words: [String], _ terminal: Terminal) throws(UsageError)
    -> RunningStack?
  {
    do { return try RunningStack.find(words, terminal) } catch { throw UsageError(error.reason) }
  }

  /// Whether the operands are files, and the options only add the env files that those lack.
  private static func isSavedStack(_ operands: [String], _ options: ProjectChoice.Options) -> Bool {
    !options.isEmpty && options == .init(environmentFiles: options.environmentFiles)
      && !operands.isEmpty && operands.allSatisfy { FileSystem.kind(of: $0) != nil }
      && !operands.contains(where: [".", "./"].contains)
  }

  /// The stack of a project, which need not have containers; without files, only its name counts.
  private static func selected(
    _ project: ProjectChoice?, _ options: ProjectChoice.Options, _ terminal: Terminal
  ) throws(UsageError) -> AnalyzeInput {
    guard let project else {
      guard let name = options.name,
        let stack = try named([name], terminal)
      else {
        let name = options.name.map { ", and the project \($0) has no container" } ?? ""
        throw UsageError("no compose file is in this folder or above it\(name); name one with -f")
      }
      return .running(stack, composeFile: nil)
    }
    try project.requireNamedFiles(terminal.environment)
    var stack = RunningStack(project, terminal.environment)
    stack.acceptsUnstarted = true
    let here = FileManager.default.currentDirectoryPath + "/"
    let file = project.files(terminal.environment).first.map { String($0.trimmingPrefix(here)) }
    return .running(stack, composeFile: file)
  }

  /// Whether a word names a service of the project, and no file; `api/` names the folder.
  static func isService(_ word: String, of project: ProjectChoice?, _ terminal: Terminal) -> Bool {
    FileSystem.kind(of: word) ?? .folder == .folder && !word.contains("/")
      && project?.has(service: word, terminal.environment) == true
  }

  /// The paths beside which a `.logtriage` folder is looked for.
  func ruleLocations(operands: [String]) -> RuleLocations {
    guard case .running(let stack, _) = self, !stack.composeFolders.isEmpty else {
      return .saved(operands)
    }
    return .running(stack.composeFolders)
  }

  /// Whether the engine has containers that were started from a folder.
  private static func hasContainers(_ folder: String, _ terminal: Terminal) -> Bool {
    let listed = try? DockerProgram(environment: terminal.environment).containers()
    return ProjectChoice(folder: folder).name(among: listed ?? [], terminal.environment) != nil
  }

  /// Whether a word may be the name of a container: it is no file, and no path.
  static func mayBeName(_ word: String) -> Bool {
    word != "-" && !word.contains("/") && !FileManager.default.fileExists(atPath: word)
      && word.allSatisfy { $0.isAlphanumeric(or: "_.-") }
  }
}
