import Basics
import Builds
import Findings
import StackModel

/// The errors of the builder and of package managers that lie in the failed instruction itself.
struct StepMismatches {
  let step: Step
  let image: BuiltImage

  private var base: BaseImage { image.state.base }

  func mismatch(for error: StatedError, among errors: [StatedError]) -> FileMismatch? {
    let alike = errors.filter { other in other.kind == error.kind }
    return switch error.kind {
    case .package:
      errors.filter { other in other.kind == .release }.firstResult(goneRelease)
        ?? missingLists ?? unknownPackages(alike.map(\.name).distinct())
    case .packageVersion: missingListsForPin ?? goneVersions(alike)
    case .packageLists:
      updating("the package lists are those of an earlier layer, and name files that are gone")
    case .release: goneRelease(error)
    case .confirmation: unconfirmed
    case .bundler: missingBundler(error.version)
    case .instruction: unknownInstruction
    case .baseImage: unknownImage
    default: nil
    }
  }

  var unknownInstruction: FileMismatch? {
    guard !Instruction.keywords.contains(step.keyword) else { return nil }
    let word = String(
      image.dockerfile[step.line].trimmingBlanks.prefix { character in !character.isWhitespace })
    let mismatch = FileMismatch(
      .setting, "line \(step.line) does not begin with a Dockerfile instruction",
      at: image.place(of: step, marking: word))
    if word == step.keyword, let right = Spelling.nearest(word, in: Instruction.keywords) {
      return mismatch.corrected("Write \(right)", by: image.replacing(word, with: right, in: step))
    }
    let previous = step.line - 1
    guard image.ownSteps.last?.instruction.lines.upperBound == previous,
      !image.dockerfile.indent(of: step.line).isEmpty,
      !image.dockerfile[previous].contains(where: "#\\".contains)
    else { return mismatch }
    return mismatch.corrected(
      "Continue the line before it with a backslash",
      by: image.dockerfile.replacing(
        previous...previous, with: [image.dockerfile[previous] + " \\"]))
  }

  /// Images of Debian come without package lists, and many steps delete them again.
  private var missingLists: FileMismatch? {
    let words = image.state.steps.flatMap(\.words)
    let last = words.last { word in word == "update" || word.hasPrefix("/var/lib/apt/lists") }
    return last == "update" ? nil : updating("the image has no package lists at this step")
  }

  /// Without package lists, the error does not show whether the pinned version still exists.
  private var missingListsForPin: FileMismatch? {
    var mismatch = missingLists
    mismatch?.correction?.action +=
      ". If the version is still not found, remove the pin, or choose one that `apt-cache madison` lists"
    return mismatch
  }

  private func updating(_ statement: String) -> FileMismatch? {
    guard step.runs(anyOf: PackageManager.apt.programs), !step.runs(anyOf: ["update"]) else {
      return nil
    }
    let first = image.dockerfile[step.line]
    let isFirstCommand =
      PackageManager.apt.programs.contains(step.words[0]) && first.hasPrefix("RUN apt")
    let edited = image.dockerfile.replacing(
      step.line...step.line, with: ["RUN apt-get update && " + first.dropFirst("RUN ".count)])
    return FileMismatch(.program, statement, at: image.place(of: step))
      .corrected("Run apt-get update in the same step", by: isFirstCommand ? edited : nil)
  }

  private func unknownPackages(_ names: [String]) -> FileMismatch? {
    let manager: PackageManager = step.runs(anyOf: ["apk"]) ? .apk : .apt
    let mismatch = FileMismatch(
      .program, "the repositories of \(base.text) have no \(names.listed(max: 3))",
      at: image.place(of: step, marking: names.first ?? ""))
    var edited: SourceText? = image.dockerfile
    var successors: [String] = []
    for name in names {
      guard let package = SystemPackage(replacing: name), package.isAvailable(in: base.release),
        let new = package.names(for: manager).first, new != name
      else {
        return mismatch
      }
      successors.append(new)
      // The same word may also be a command of the step.
      let isUnique = image.dockerfile.occurrences(of: name, in: step.instruction.lines).count == 1
      edited = isUnique ? edited?.replacing(name, with: new, in: step.instruction.lines) : nil
    }
    let differences = names.compactMap { name in
      SystemPackage(replacing: name)?.incompatibility(on: base)
    }
    return mismatch.corrected(
      "Install \(successors.listed(max: 3)) instead", by: edited,
      note: differences.isEmpty ? nil : differences.joined(separator: ". ") + ".")
  }

  private func goneVersions(_ errors: [StatedError]) -> FileMismatch? {
    let pins = errors.distinct(by: \.name).compactMap { error in
      step.words.first { word in word.hasPrefix(error.name + "=") }.map { word in
        (word: word, name: error.name)
      }
    }
    guard let first = pins.first else { return nil }
    let edited = pins.reduce(Optional(image.dockerfile)) { text, pin in
      text?.replacing(pin.word, with: pin.name, in: step.instruction.lines)
    }
    return FileMismatch(
      .program,
      "the repositories no longer have the pinned version of \(pins.map(\.name).listed(max: 3))",
      at: image.place(of: step, marking: first.word)
    )
    .corrected(
      "Install the version that is available", by: edited,
      note: "The version may be pinned on purpose.")
  }

  private func goneRelease(_ error: StatedError) -> FileMismatch? {
    RetiredRelease(step: step, image: image).mismatch(for: error)
  }

  /// The builder takes a `--from` that names no stage for an image.
  private var unknownImage: FileMismatch {
    let name = step.copy?.from ?? base.text
    let place = image.place(of: step, marking: name)
    let stages = image.build.stages[..<step.stage].compactMap(\.name)
    guard step.copy != nil, !stages.isEmpty, !name.contains(where: "/:".contains) else {
      return FileMismatch(
        .setting, "the registry has no \(name), or requires docker login for it", at: place
      )
      .corrected("Correct its name and tag, or log in")
    }
    return FileMismatch(
      .setting, "no stage is called \(name), only \(stages.listed(max: 4))", at: place
    )
    .corrected("Write the name of a stage after --from")
  }

  private var unconfirmed: FileMismatch {
    let commands = PackageManager.apt.programs.flatMap { program in
      ["\(program) install", "\(program) upgrade"]
    }
    let edits = commands.filter { command in !step.instruction.arguments.contains(command + " -y") }
    let edited = edits.reduce(image.dockerfile) { text, command in
      text.replacing(command, with: command + " -y", in: step.instruction.lines) ?? text
    }
    return FileMismatch(
      .command, "apt asks for confirmation, which a build cannot give", at: image.place(of: step)
    )
    .corrected("Add -y", by: edited.bytes == image.dockerfile.bytes ? nil : edited)
  }

  private func missingBundler(_ version: String) -> FileMismatch? {
    guard version.isPlainName else { return nil }
    return FileMismatch(
      .program, "the lock file was written by Bundler \(version), which the image lacks",
      at: image.place(of: step)
    )
    .corrected(
      "Install that version before the step",
      by: image.inserting(["RUN gem install bundler:\(version)"], after: image.ownSteps.last))
  }
}
