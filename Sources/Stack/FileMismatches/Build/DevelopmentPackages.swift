import Basics
import Builds
import Findings

/// Finds the step that leaves out a package which a manifest lists only for development.
struct DevelopmentPackages {
  let process: FailingProcess
  let image: BuiltImage

  private static let omittingOptions = [
    "--omit=dev", "--only=production", "--only=prod", "--production", "--production=true", "--prod",
    "--no-dev",
  ]
  /// What overrides `NODE_ENV=production` for each installer.
  private static let includingOptions = [
    "npm": "--include=dev", "yarn": "--production=false", "pnpm": "--prod=false",
  ]

  static func installsNodePackages(_ step: Step) -> Bool { nodeInstallation(in: step) != nil }

  private static func nodeInstallation(in step: Step) -> (installer: String, verb: String)? {
    guard step.keyword == "RUN" else { return nil }
    return step.instruction.arguments.split(whereSeparator: "&;|".contains).firstResult { command in
      let words = command.split(separator: " ").map(String.init).drop { word in
        includingOptions[word] == nil
      }
      guard let installer = words.first, !words.contains("-g"),
        case let verb = words.dropFirst().first ?? "",
        ["ci", "install", "i", "", "--frozen-lockfile", "--production"].contains(verb)
      else { return nil }
      return (installer, verb)
    }
  }

  func omission(of dependency: FailingProcess.Dependency) -> FileMismatch? {
    // The packages may be copied from a stage that only installs them.
    let others = image.state.steps.compactMap(\.copy?.from).compactMap(image.build.stage).flatMap(
      \.steps)
    let steps = others + image.state.steps + [process.step].compactMap(\.self)
    guard dependency.isForDevelopment,
      let step = steps.last(where: { step in
        dependency.manifest.hasSuffix("package.json")
          ? Self.installsNodePackages(step) : step.runs(anyOf: ["--no-dev"])
      }),
      let (reason, place, edit) = byOption(of: step) ?? byVariable(for: step, among: steps)
    else { return nil }
    let statement =
      "the build leaves out \(dependency.name) by \(reason), since \(dependency.location) lists it for development"
    let mismatch = FileMismatch(.module, statement, at: place)
    guard process.step == nil else {
      return mismatch.corrected("Install the development packages for the build", by: edit)
    }
    if let cache = image.state.files.values.first(where: { file in
      file.source.hasSuffix("bootstrap/cache/packages.php")
    }) {
      return mismatch.corrected(
        "Keep \(cache.source.folderPrefix)*.php out of the image by .dockerignore: that cache lists the packages of your machine"
      )
    }
    return mismatch.corrected(
      "Move \(dependency.name) to the dependencies, if the running service is meant to use it")
  }

  private func byOption(of step: Step) -> (String, Place, SourceText?)? {
    guard let option = Self.omittingOptions.first(where: step.words.contains) else { return nil }
    let isProduction = step.process.environment["NODE_ENV"] == "production"
    let including = Self.nodeInstallation(in: step).flatMap { installer, _ in
      Self.includingOptions[installer]
    }
    return (
      option, image.place(of: step, marking: option),
      image.replacing(option, with: isProduction ? including ?? "" : "", in: step)
    )
  }

  private func byVariable(for step: Step, among steps: [Step]) -> (String, Place, SourceText?)? {
    let setting = "NODE_ENV=production"
    guard step.process.environment["NODE_ENV"] == "production",
      let (installer, verb) = Self.nodeInstallation(in: step),
      let option = Self.includingOptions[installer],
      !step.runs(anyOf: Array(Self.includingOptions.values)),
      let definition = steps.last(where: { other in
        other.line < step.line && other.words.contains(setting)
      })
    else { return nil }
    let command = "\(installer) \(verb)".trimmingBlanks
    return (
      setting, image.place(of: definition, marking: "production"),
      image.replacing(command, with: "\(command) \(option)", in: step)
    )
  }
}
