import Basics
import Builds
import ComposeFile
import Findings

/// Says why the image lacks a program, a library or a package.
struct ProgramMismatches {
  let process: FailingProcess
  let image: BuiltImage

  private var state: ImageState { image.state }
  private var build: Build { image.build }

  /// "No such file" may be about any file, and is then taken only for a well-known program.
  func missingProgram(_ path: String, isSurelyProgram: Bool) -> FileMismatch? {
    guard ["", "/bin/", "/usr/bin/"].contains(path.folderPrefix), let name = path.lastPathPart,
      name.isPlainName
    else { return nil }
    guard isSurelyProgram else { return missingSystemPackage(name) }
    let checks = [
      otherPackageManager, inWorkingFolder, inVirtualEnvironment, ofDependency, ofOtherStage,
      missingSystemPackage,
      unlistedTool,
    ]
    return checks.firstResult { check in check(name) }
  }

  /// A package of Node, or a class of PHP, that the build leaves out or leaves behind.
  func missingModule(_ name: String) -> FileMismatch? {
    let isClass = name.contains("\\")
    let parts = name.split(whereSeparator: "/\\".contains).prefix(
      name.first == "@" || isClass ? 2 : 1)
    guard name.first != "/",
      let dependency = process.dependency(named: parts.joined(separator: "/"))
    else { return nil }
    return DevelopmentPackages(process: process, image: image).omission(of: dependency)
      ?? leftInOtherStage(dependency)
  }

  func missingSystemPackage(_ name: String) -> FileMismatch? {
    guard let package = SystemPackage(providing: name), let manager = state.packageManager else {
      return nil
    }
    func lacking(_ names: [String]) -> [String] {
      names.filter { name in
        !(state.steps + [process.step].compactMap(\.self)).contains { step in
          step.installs(name)
        }
      }
    }
    var names = lacking(package.names(for: manager))
    guard let first = names.first, name != "Python.h" || state.base.runtime != "python" else {
      return nil
    }
    if package.needsCompiler, !state.base.hasBuildTools, lacking(["gcc"]) != [] {
      names = lacking(SystemPackage(providing: "gcc")?.names(for: manager) ?? []) + names
    }
    var statement =
      "the base image \(state.base.text) lacks \(name == "node-gyp" ? "the tools for node-gyp" : name)"
    if let user = package.users.firstResult(process.dependency) {
      statement = "the package \(user.name) (\(user.location)) is compiled, and " + statement
    } else if let stage = state.otherStages.first(where: { stage in
      stage.steps.contains { step in step.installs(first) }
    }) {
      statement += ", and only the stage \(stage.reference) installs it"
    }
    let mismatch = FileMismatch(
      name.contains(".") ? .module : .program, statement,
      at: image.place(of: image.from, marking: state.base.text))
    guard package.isAvailable(in: state.base.release) else {
      return mismatch.corrected("Stop using \(name), since this release has no package for it")
    }
    let action = "Install \(names.joined(separator: ", ")) in the image"
    guard isKnownToBuildAsRoot else { return mismatch.corrected(action + ", as root") }
    return mismatch.corrected(action, by: installing(manager.installCommand, names))
  }

  /// An unknown base image may have set another user.
  private var isKnownToBuildAsRoot: Bool {
    state.base.isKnown || state.base.reference.isOfficial
      || state.lastRun(of: state.packageManager?.programs ?? []) != nil
  }

  /// The place and the reason alone, for a program or a library of which no package is known.
  func unknownProvider(of error: StatedError) -> FileMismatch? {
    let name = error.name
    guard error.kind != .path, name.isPlainName, !name.contains("/"), !name.hasSuffix(".sh"),
      process.dependency(named: name) == nil, !Self.packageManagers.contains(name),
      !state.steps.contains(where: { step in
        step.keyword == "RUN" && step.instruction.arguments.contains(name)
      })
    else { return nil }
    let named = process.command(naming: name)?.place(marking: name)
    let mismatch = FileMismatch(
      error.kind == .library ? .module : .program,
      "the base image \(state.base.text) lacks \(name), and no step installs it by that name",
      at: named ?? image.place(of: image.from, marking: state.base.text))
    // A word of the start command may be misspelt, or a program of the project.
    guard named == nil || process.step != nil else { return mismatch.asLikely }
    var general =
      mismatch.corrected("Install the package that has \(name) in \(image.dockerfile.path)")
      .asLikely
    general.hasGeneralStep = error.kind == .library
    return general
  }

  /// The entrypoint of Node's image gives a command that is not in `PATH` to node, as a file.
  func commandGivenToNode(_ path: String) -> FileMismatch? {
    guard let program = process.commands.first?.words.first,
      ImagePath.absolute(program, in: process.workingFolder) == path
    else { return nil }
    return ofDependency(program)
  }

  /// Installs before the project's files are copied, so that the cache keeps the packages, but after
  /// the steps that set up the package manager.
  private func installing(_ command: String, _ names: [String]) -> SourceText? {
    let setup = image.ownSteps.last { step in
      step.runs(anyOf: state.packageManager?.programs ?? [])
        || step.instruction.arguments.contains("/etc/ap")
    }
    let header = image.ownSteps.prefix { step in
      !["COPY", "ADD", "RUN", "CMD", "ENTRYPOINT"].contains(step.keyword)
    }
    return image.insertingAsRoot(
      ([command] + names).joined(separator: " "), after: setup ?? header.last)
  }

  private func place(naming word: String) -> Place? {
    process.command(naming: word)?.place(marking: word) ?? process.commands.last?.place()
  }

  private static let packageManagers: Set<String> = ["apt-get", "apt", "apk", "yum", "dnf"]

  private func otherPackageManager(_ name: String) -> FileMismatch? {
    guard Self.packageManagers.contains(name),
      let own = state.base.packageManager,
      !own.programs.contains(name)
    else { return nil }
    return FileMismatch(
      .program, "the base image \(state.base.text) has \(own.programs[0]), not \(name)",
      at: place(naming: name)
    )
    .corrected("Install with \(own.installCommand), using that distribution's package names")
  }

  private func inWorkingFolder(_ name: String) -> FileMismatch? {
    guard let path = ImagePath.absolute(name, in: process.workingFolder), state.files[path] != nil,
      let command = process.command(naming: name)
    else { return nil }
    return FileMismatch(
      .command, "the program is at \(path), and a command without a path is looked up only in PATH",
      at: command.place(marking: name)
    )
    .corrected("Start it by its path", by: command.replacing(name, with: "./" + name))
  }

  // MARK: Packages of a language

  /// The step that installs the packages of a manifest.
  private static func installation(among steps: [Step]) -> Step? {
    steps.last { step in
      DevelopmentPackages.installsNodePackages(step)
        || (step.runs(anyOf: ["pip", "pip3", "poetry", "pipenv", "uv"])
          && step.runs(anyOf: ["install", "sync"]))
    }
  }

  /// The stage that installs the packages, if the image's own does not.
  private var installingStage: Stage? {
    guard Self.installation(among: state.steps) == nil else { return nil }
    return state.otherStages.first { stage in Self.installation(among: stage.steps) != nil }
  }

  /// uv installs into `.venv`, and a second copy of a program outside of it would not find its packages.
  private func inVirtualEnvironment(_ name: String) -> FileMismatch? {
    guard let step = Self.installation(among: state.steps), step.runs(anyOf: ["sync"]),
      !step.runs(anyOf: ["--system", "pipenv", "poetry"]),
      SystemPackage(providing: name)?.name(forRuntime: "python") != nil
        || process.dependency(named: name) != nil,
      let folder = ImagePath.absolute(".venv/bin", in: step.process.workingFolder),
      step.process.environment["UV_PROJECT_ENVIRONMENT"] == nil,
      state.process.environment["PATH"]?.contains(".venv") != true
    else { return nil }
    return FileMismatch(
      .program, "the programs of uv sync are in \(folder), which is not in PATH",
      at: place(naming: name)
    )
    .corrected(
      "Add that folder to PATH", by: image.inserting(["ENV PATH=\(folder):$PATH"], after: step))
  }

  private func ofDependency(_ name: String) -> FileMismatch? {
    guard
      let dependency = process.dependency(
        named: SystemPackage(providing: name)?.name(forRuntime: "node") ?? name)
    else { return nil }
    if let omission = DevelopmentPackages(process: process, image: image).omission(of: dependency) {
      return omission
    }
    let isOfNode = dependency.manifest.hasSuffix("package.json")
    if isOfNode, Self.installation(among: state.steps) != nil, let command = process.commands.first,
      command.words.first == name
    {
      return FileMismatch(
        .command, "the program \(name) is in node_modules/.bin, which is not in PATH",
        at: command.place(marking: name)
      )
      .corrected("Start it with npx", by: command.replacing(name, withWords: ["npx", name]))
    }
    guard !isOfNode, let stage = installingStage else { return nil }
    let copies = state.steps.filter { step in step.copy?.from != nil }
    let destinations = copies.compactMap(\.copy?.destination)
    let mismatch = FileMismatch(
      .program,
      "the stage \(stage.reference) installs \(name), and the last stage does not have it in PATH",
      at: place(naming: name))
    if let prefix = destinations.first(where: { path in
      path.hasSuffix("venv") || path.hasSuffix("/.local")
    }) {
      guard state.process.environment["PATH"]?.contains(prefix) != true else { return nil }
      return mismatch.corrected(
        "Add \(prefix)/bin to PATH",
        by: image.inserting(["ENV PATH=\(prefix)/bin:$PATH"], after: copies.last))
    }
    guard !destinations.contains(where: "/usr/local/bin".isWithin) else { return nil }
    let hasLibraries = destinations.contains { path in path.isWithin("/usr/local/lib") }
    let folder = hasLibraries ? "/usr/local/bin" : "/usr/local"
    let isInPlace =
      hasLibraries
      || Self.installation(among: stage.steps)?.runs(anyOf: [
        "--user", "--prefix", "--target", "poetry", "uv", "pipenv",
      ]) == false
    let fits =
      isInPlace && stage.base.runtimeVersion == state.base.runtimeVersion
      && stage.base.packageManager == state.base.packageManager
      && (hasLibraries || stage.process.environment["PATH"] == nil)
    return mismatch.corrected(
      "Copy what that stage installs",
      by: fits
        ? image.insertingAfterFiles(["COPY --from=\(stage.reference) \(folder) \(folder)"]) : nil)
  }

  /// The tools of a language in an image that has only what they built, such as npm in nginx.
  private func ofOtherStage(_ name: String) -> FileMismatch? {
    guard process.step == nil, let command = process.command(naming: name),
      let stage = state.otherStages.first(where: { stage in
        stage.base.runtime != state.base.runtime
          && stage.steps.contains { step in step.keyword == "RUN" && step.words.first == name }
      })
    else { return nil }
    return FileMismatch(
      .program,
      "only the stage \(stage.reference) has \(name); the image is made from \(state.base.text)",
      at: command.place(marking: name)
    )
    .corrected("Set target: \(stage.reference) under build, if this command is meant")
  }

  private func leftInOtherStage(_ dependency: FailingProcess.Dependency) -> FileMismatch? {
    guard dependency.manifest.hasSuffix("package.json"), dependency.name.isPlainName,
      let stage = installingStage,
      let origin = stage.process.workingFolder, let folder = process.workingFolder,
      process.service?.mount(holding: folder + "/node_modules") == nil
    else { return nil }
    let copies = state.steps.filter { step in step.copy?.from != nil }
    let copied = copies.flatMap { step in step.copy?.sources ?? [] }.map { source in
      "/" + source.path
    }
    guard !copied.contains(where: "\(origin)/node_modules/\(dependency.name)".isWithin) else {
      return nil
    }
    // A stage that picks single packages gets one more.
    let picking = copies.last { step in step.instruction.arguments.contains("node_modules/") }
    let path = picking == nil ? "node_modules" : "node_modules/" + dependency.name
    let line =
      "COPY --from=\(stage.reference) \(ImagePath.joined(origin, path)) \(ImagePath.joined(folder, path))"
    let place = (picking ?? copies.last).map { step in image.place(of: step) }
    return FileMismatch(
      .module,
      "the stage \(stage.reference) installs \(dependency.name), and the last stage does not copy it",
      at: place
    )
    .corrected(
      "Copy \(path) from that stage",
      by: image.inserting([line], after: picking) ?? image.insertingAfterFiles([line]))
  }

  private func unlistedTool(_ name: String) -> FileMismatch? {
    guard let runtime = state.base.runtime,
      let package = SystemPackage(providing: name)?.name(forRuntime: runtime),
      process.dependency(named: package) == nil,
      !state.steps.contains(where: { step in
        step.keyword == "RUN" && step.instruction.arguments.contains(package)
      })
    else { return nil }
    let mismatch = FileMismatch(
      .program, "neither the Dockerfile nor a manifest installs \(package)", at: place(naming: name)
    )
    // These tools have an environment of their own, which pip would miss.
    guard state.lastRun(of: ["uv", "poetry", "pipenv"]) == nil else {
      return mismatch.corrected("Add \(package) to the project's dependencies")
    }
    let command = runtime == "python" ? "pip install" : "npm install -g"
    let edit =
      image.insertingAsRoot("\(command) \(package)", after: Self.installation(among: state.steps))
      ?? installing(command, [package])
    return mismatch.corrected("Install \(package) in the image", by: edit)
  }
}
