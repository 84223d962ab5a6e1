import Basics
import Docker
import Live
import Monitoring

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// The input of `analyze`: files, standard input or containers.
enum AnalyzeInput {
  case paths([String])
  /// Containers, with a compose file as fallback if the engine does not list them.
  case running(RunningStack, composeFile: String?)

  /// Finds out what the operands mean.
  ///
  /// Without any it is what is piped in, or the stack of the compose file in this folder. `.` is
  /// that stack too if it has containers. A word that is no file is taken for the name of a
  /// container, a service or a project.
  static func of(
    _ operands: [String], _ terminal: Terminal,
    in folder: String = FileManager.default.currentDirectoryPath
  ) throws(UsageError) -> AnalyzeInput {
    if operands == ["."] || operands == ["./"], let file = FolderProject.file(in: folder),
      hasContainers(folder, terminal)
    {
      return .running(RunningStack(folder: folder, terminal.environment), composeFile: file)
    }
    if operands.isEmpty {
      // CI runners and cron give every command a pipe that nothing is written to.
      if let file = FolderProject.file(in: folder),
        !terminal.inputIsPiped || terminal.isInputEmpty()
      {
        return .running(RunningStack(folder: folder, terminal.environment), composeFile: file)
      }
      if terminal.inputIsPiped { return .paths(["-"]) }
      throw UsageError(
        "there is nothing to analyse here; specify a folder, a log file or a container, "
          + "or pipe in a log")
    }
    guard operands.count == 1, mayBeName(operands[0]) else { return .paths(operands) }
    // If the engine fails, the missing file is the error.
    let named = try? RunningStack(named: operands[0], terminal.environment)
    return named.map { .running($0, composeFile: nil) } ?? .paths(operands)
  }

  /// The paths beside which a `.logtriage` folder is looked for.
  func ruleLocations(operands: [String]) -> [String] {
    guard case .running(let stack, _) = self, !stack.composeFolders.isEmpty else { return operands }
    return stack.composeFolders
  }

  /// Whether the engine has containers that were started from a folder.
  private static func hasContainers(_ folder: String, _ terminal: Terminal) -> Bool {
    let program = DockerProgram(environment: terminal.environment)
    guard let listing = try? program.query(.list(ContainerChoice())) else { return false }
    return FolderProject.name(of: folder, ListedContainer.list(listing)) != nil
  }

  /// Whether a word may be the name of a container: it is no file, and no path.
  static func mayBeName(_ word: String) -> Bool {
    word != "-" && !word.contains("/") && !FileManager.default.fileExists(atPath: word)
      && word.allSatisfy { $0.isAlphanumeric(or: "_.-") }
  }
}
