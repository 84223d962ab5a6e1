package import StackModel
import Collecting
package import Diagnosis
package import Docker
package import Live
import Platform
import Remedies

/// A running compose project with local files, on which `fix --apply` acts.
package struct ProjectSite: Sendable {
  package let name: String
  /// The project folder, to which the paths of edits are relative.
  package let folder: String
  let containers: [ContainerInspection]
  private let invocation: ComposeInvocation
  let program: DockerProgram
  let environment: [String: String]
  /// The file of `--patch`, which is no other change if it was saved in a build context.
  package var patchFile: String?

  /// Long enough for a build, or for a dependency to become healthy.
  package static let commandSeconds: Double = 600.0

  /// `planned` stands in where `docker compose down` has removed the containers.
  package init(
    _ containers: [ContainerInspection], planned: ComposeInvocation? = nil,
    _ environment: [String: String]
  )
    throws(FixFailure)
  {
    let labels = ProjectLabels(containers, planned: planned)
    if !containers.isEmpty, Set(containers.map(\.project)).count == 1,
      LocalProjectFiles(labels) == nil
    {
      let site = Site(containers)
      let reason = site.reasonWithoutFiles ?? "these containers have none"
      throw FixFailure(
        reason: "--apply needs the project's files, and \(reason). Without --apply, logtriage fix "
          + "prints the steps; settings are changed in \(site.settingsPlace)", kind: .usage)
    }
    guard let name = labels.name, let files = LocalProjectFiles(labels),
      let invocation = labels.invocation
    else {
      throw FixFailure(
        reason: "--apply needs one running compose project whose files are on this machine; run it "
          + "in the folder of the compose file", kind: .usage)
    }
    (self.name, self.containers, self.invocation) = (name, containers, invocation)
    folder = FolderProject.resolved(files.folder)
    program = DockerProgram(environment: environment)
    // The first variable would make `up` delete the containers of services that the files do not
    // have; the others make compose's messages readable.
    self.environment = environment.merging([
      "COMPOSE_REMOVE_ORPHANS": "false", "COMPOSE_PROGRESS": "plain", "COMPOSE_ANSI": "never",
    ]) { $1 }
  }

  /// The resolved path of an edited file; nil if it is outside the folder, also through a link.
  package func resolvedPath(of path: String) -> String? {
    ProjectTree(folder: folder).projectPath(of: path).map { inner in "\(folder)/\(inner)" }
  }

  /// A call as the user would type it; nil if a word is unsafe.
  package func line(_ call: [String]) -> String? {
    ContainerOperation.line(of: call, client: program.isPodman ? "podman" : "docker")
  }

  /// Runs `docker` with the variables of the user's shell, which compose reads.
  package func run(_ arguments: [String], seconds: Double = commandSeconds) -> DockerProgram.Result
  {
    program.run(arguments, environment: environment, seconds: seconds, limit: 16 << 20)
  }

  /// The standard output of `docker` alone; nil if it fails.
  package func text(of arguments: [String], variables: [String: String] = [:], seconds: Double)
    -> String?
  {
    let result = program.run(
      arguments, environment: environment.merging(variables) { $1 }, seconds: seconds,
      joinsErrors: false)
    return result.status == 0 ? String(decoding: result.output, as: UTF8.self) : nil
  }

  /// The same as `text`, while the caller asks other questions.
  func pendingText(of arguments: [String], seconds: Double) -> Background<String?> {
    Background { text(of: arguments, seconds: seconds) }
  }

  /// The start of the archive of a path in a container.
  func archive(of path: String, in container: ContainerInspection, limit: Int)
    -> DockerProgram.Result
  {
    program.run(
      ["cp", "\(container.id):\(path)", "-"], environment: environment, seconds: 30, limit: limit,
      joinsErrors: false)
  }

  /// The output of `docker compose config`; nil if that fails, and for podman-compose.
  package func configuration(of invocation: ComposeInvocation) -> String? {
    guard invocation.program != .podman, let options = invocation.options(isAbsolute: true) else {
      return nil
    }
    return text(of: ["compose"] + options + ["config"], seconds: Self.commandSeconds)
  }

  /// Why compose refuses the files that some operations need; nil if it accepts them.
  package func refusal(of operations: [ContainerOperation]) -> String? {
    let used = Set(operations.compactMap(\.invocation))
    for invocation in used.isEmpty ? [self.invocation] : used {
      // Early releases of podman-compose lack `config`; each verb reads the files first.
      let check = [invocation.program == .podman ? "ps" : "config", "--quiet"]
      let result = run([invocation.verb] + (invocation.options(isAbsolute: true) ?? []) + check)
      if result.status != 0 { return result.lastLine }
    }
    return nil
  }
}
