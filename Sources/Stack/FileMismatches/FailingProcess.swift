import Basics
package import Builds
import ComposeFile
package import Findings
package import StackModel

/// A container, or a step of a build, whose error is compared with the files that it is made from.
package struct FailingProcess {
  /// A package that a manifest of the service lists.
  package struct Dependency {
    package let name: String
    let manifest: String
    let line: Int
    let isForDevelopment: Bool

    package init(_ name: String, manifest: String, line: Int, isForDevelopment: Bool) {
      self.name = name.lowercased()
      self.manifest = manifest
      self.line = line
      self.isForDevelopment = isForDevelopment
    }

    var location: String { "\(manifest):\(line)" }
  }

  let stack: Stack
  /// Nil for a step, which has neither the mounts nor the command of its service.
  let service: ComposeService?
  /// Nil for a container.
  let step: Step?
  /// Nil if the project does not build it.
  let image: BuiltImage?
  let entrypoint: WrittenCommand?
  let command: WrittenCommand?
  package var dependencies: [Dependency] = []

  package init(containerOf name: String, in stack: Stack) {
    let service = stack.site.hasFiles ? stack.service(named: name) : nil
    let image = stack.build(of: name)?.image.flatMap { state in BuiltImage(state, in: stack) }
    func written(_ key: String) -> WrittenCommand? {
      guard let node = service?.node[key], !node.isNull, let text = stack.text(of: node.origin.file)
      else { return nil }
      return WrittenCommand(key, node, in: text)
    }
    self.stack = stack
    self.service = service
    self.image = image
    step = nil
    entrypoint = written("entrypoint") ?? image?.command(of: image?.state.entrypoint)
    // An entrypoint of Compose also clears the image's command.
    command =
      written("command")
      ?? (service?.entrypoint == nil ? image?.command(of: image?.state.command) : nil)
  }

  package init(_ step: Step, of build: Build, in stack: Stack) {
    self.stack = stack
    self.step = step
    service = nil
    image = BuiltImage(build.image(before: step), in: stack)
    entrypoint = nil
    command = image?.command(of: step)
  }

  var commands: [WrittenCommand] { [entrypoint, command].compactMap(\.self) }

  /// Nil if it is unknown, or the command changes it.
  var workingFolder: String? {
    guard command(naming: "cd") == nil else { return nil }
    return service?.workingDirectory?.value ?? image?.state.process.workingFolder
  }

  func command(naming word: String) -> WrittenCommand? {
    commands.first { command in command.tokens.contains(word) }
  }

  func dependency(named name: String) -> Dependency? {
    let all = dependencies.filter { dependency in dependency.name == name.lowercased() }
    return all.first { dependency in !dependency.isForDevelopment } ?? all.first
  }

  /// What the files say about a line of the container's log.
  package func mismatch(for line: Evidence) -> FileMismatch? {
    CommandMismatches(process: self).shellSyntax(loggedIn: line.text)
      ?? NginxFileMismatches(process: self).mismatch(for: line.text)
      ?? StatedError(line).flatMap { error in mismatch(for: error) }
  }

  /// Whether a log names a word of the start command, or shows the runtime of the base image.
  package func isShown(in log: String) -> Bool {
    let words = commands.flatMap(\.tokens).compactMap(\.lastPathPart).filter { word in
      word.count > 5 && word.first?.isLetter == true && !word.hasPrefix("python")
    }
    let programs = commands.compactMap(\.words.first).flatMap { word in
      [": \(word): ", "\"\(word)\""]
    }
    return (words + programs + (image?.state.base.signsInLog ?? [])).contains(
      where: log.containsBytes)
  }

  /// What the files say about an error; the others are those of the same output.
  func mismatch(for error: StatedError, among errors: [StatedError] = []) -> FileMismatch? {
    if let mismatch = CommandMismatches(process: self).mismatch(for: error) { return mismatch }
    if error.kind == .setting { return SettingSpelling(process: self).mismatch(for: error) }
    guard let image else { return PulledImageMismatches(process: self)?.mismatch(for: error) }
    let paths = PathMismatches(process: self, image: image)
    let programs = ProgramMismatches(process: self, image: image)
    let scripts = ScriptMismatches(process: self, image: image)
    let users = UserMismatches(process: self, image: image)
    switch error.kind {
    case .path, .program:
      return programs.missingProgram(error.name, isSurelyProgram: error.kind == .program)
        ?? paths.missing(error.name) ?? programs.unknownProvider(of: error)
    case .module:
      return programs.missingModule(error.name) ?? programs.commandGivenToNode(error.name)
        ?? paths.missingModule(error.name)
    case .lockFile: return LockFileMismatches(process: self, image: image).mismatch(for: error)
    case .pythonModule:
      guard dependency(named: error.name) == nil else { return nil }
      return OwnModule(error.name, missedBy: self).mismatch
    case .library:
      return programs.missingSystemPackage(error.name) ?? programs.unknownProvider(of: error)
    case .lineEnds: return scripts.startScriptWithWindowsLineEnds
    case .notExecutable:
      return scripts.notExecutable(error.name) ?? users.homeOfRoot(holding: error.name)
    case .execFormat: return scripts.withoutInterpreter(error.name)
    case .denied: return users.denied(error.name)
    case .needsRoot: return users.stepWithoutRoot
    case .user: return users.unknownUser(error.name)
    case .runtime, .exactRuntime, .classVersion:
      return RuntimeMismatches(image: image).mismatch(for: error)
    case .copySource:
      return step.flatMap { step in CopyMismatches(step: step, image: image).mismatch(for: error) }
    case .package, .packageVersion, .packageLists, .release, .confirmation, .bundler, .instruction,
      .baseImage:
      return step.flatMap { step in
        StepMismatches(step: step, image: image).mismatch(for: error, among: errors)
      }
    case .refusal, .group, .external, .target, .mountTarget, .buildFile, .argument, .setting,
      .table, .network, .member, .attribute, .uninstalled, .unspecified:
      return nil
    }
  }

  /// The `&&` that no shell reads, so that the container ends with the first program.
  package var unreadCommandChain: FileMismatch? { CommandMismatches(process: self).unreadChain }

  /// The command that makes the server listen on its loopback address only.
  package var loopbackListener: FileMismatch? { CommandMismatches(process: self).loopbackListener }
}
