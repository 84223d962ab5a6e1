import Basics
import Builds
import ComposeFile
import Findings
package import StackModel

/// The mistakes of one service's build that its files prove without any log.
package struct ProvenMismatches {
  private let name: String
  private let stack: Stack

  package init(of service: String, in stack: Stack) {
    name = service
    self.stack = stack
  }

  /// The first reason for which the build must fail.
  package var ofBuild: FileMismatch? {
    guard let build = stack.build(of: name) else { return missingDockerfile }
    func image(before step: Step) -> BuiltImage? {
      BuiltImage(build.image(before: step), in: stack)
    }
    if let step = build.stages.flatMap(\.steps).first(where: { step in
      !Instruction.keywords.contains(step.keyword)
    }) {
      return image(before: step).flatMap { image in
        StepMismatches(step: step, image: image).unknownInstruction
      }
    }
    guard build.target != nil else { return missingTarget(of: build) }
    return build.neededStages.flatMap(\.steps).filter { step in step.copy != nil }.firstResult {
      step in
      image(before: step).flatMap { image in CopyMismatches(step: step, image: image).proven }
    }
  }

  /// The reason for which the container cannot start.
  package var ofStart: FileMismatch? {
    let process = FailingProcess(containerOf: name, in: stack)
    // The entrypoint of an unknown base image may give its arguments to a shell.
    guard let image = process.image, image.state.base.isKnown || process.entrypoint != nil,
      let command = process.commands.first, let program = command.words.first
    else { return nil }
    if let mismatch = CommandMismatches.invalidList(command) { return mismatch }
    let isJoined =
      program.contains(" ") && !program.prefix { character in character != " " }.contains("/")
    return isJoined ? CommandMismatches.joinedWords(program, in: command) : nil
  }

  /// A key below `build`, or else `build` itself.
  private func setting(_ key: String) -> (text: SourceText, lines: ClosedRange<Int>)? {
    guard let build = stack.service(named: name)?.node["build"],
      case let origin = (build[key] ?? build).origin,
      let text = stack.text(of: origin.file)
    else { return nil }
    return (text, origin.line...origin.line)
  }

  private func missingTarget(of build: Build) -> FileMismatch? {
    guard let target = build.options.target, let (text, lines) = setting("target") else {
      return nil
    }
    let names = build.stages.compactMap(\.name)
    let known = names.isEmpty ? "" : ", only \(names.listed(max: 5))"
    let mismatch = FileMismatch(
      .setting, "the file \(build.options.dockerfile) has no stage \(target)\(known)",
      at: text.place(lines, marking: target))
    let related = names.filter { name in
      name.hasPrefix(target) || target.hasPrefix(name) || Spelling.isTypingError(target, for: name)
    }
    guard related.count == 1 else { return mismatch }
    return mismatch.corrected(
      "Build the stage \(related[0])", by: text.replacing(target, with: related[0], in: lines))
  }

  private var missingDockerfile: FileMismatch? {
    let listing = stack.files.listing
    guard let service = stack.service(named: name),
      let options = stack.project.buildOptions(of: service),
      listing.presence(of: options.dockerfile) == .absent,
      // BuildKit also takes the usual name in lower case.
      !listing.files.contains(options.dockerfile.replacing("Dockerfile", with: "dockerfile"))
    else { return nil }
    let hasContext = listing.presence(of: options.context).exists
    guard let (text, lines) = setting(hasContext ? "dockerfile" : "context") else { return nil }
    let written = (hasContext ? service.build?.dockerfile : service.build?.context) ?? ""
    var mismatch = FileMismatch(
      .file, "the project has no \(hasContext ? options.dockerfile : options.context)",
      at: text.place(lines, marking: written))
    if written.isEmpty, listing.files.contains(ImagePath.joined(options.context, "Containerfile")) {
      mismatch.statement += "; only Podman takes the Containerfile by itself"
      return mismatch.corrected("For Docker, set dockerfile: Containerfile").asLikely
    }
    let others = listing.files(below: options.context).filter(Dockerfile.isName)
    if !others.isEmpty { mismatch.statement += "; the context has \(others.listed(max: 3))" }
    guard others.count == 1, others[0].isPlainName else { return mismatch.asLikely }
    return mismatch.corrected(
      "Set dockerfile: \(others[0]), which is read from the context",
      by: text.replacing(written, with: others[0], in: lines))
  }
}
