import BuiltInPatterns
import Basics
import Builds
import ComposeFile
import Findings
import Redaction
import StackModel

/// Says why a path that a log misses is not in the image.
struct PathMismatches {
  let process: FailingProcess
  let image: BuiltImage

  private var build: Build { image.build }

  private static let sampleFolders = Set(BuiltInPatterns.words("project/sample-folders"))
  private static let moduleEndings = ["", ".js", ".ts", ".mjs", ".cjs", ".json", "/index.js"]

  /// The project's files by their paths in the container, where a mount replaces those of the image.
  var visibleFiles: [String: String] {
    var files = image.state.files.filter { target, _ in
      process.service?.mount(holding: target) == nil
    }.mapValues(\.source)
    for mount in process.service?.volumes ?? [] {
      guard let source = mount.projectSource else { continue }
      for file in build.listing.files(below: source) {
        files["/" + ImagePath.relative(mount.target + "/" + file)] = ImagePath.joined(source, file)
      }
    }
    return files
  }

  func missing(_ name: String) -> FileMismatch? {
    guard name.isPlainName, let path = ImagePath.absolute(name, in: process.workingFolder) else {
      return nil
    }
    if let source = visibleFiles[path] {
      return ScriptMismatches(process: process, image: image).unstartable(source)
    }
    return reason(forMissing: path) ?? otherWorkingFolder(for: path) ?? unexplained(path)
  }

  /// Node leaves the ending of a file out.
  func missingModule(_ name: String) -> FileMismatch? {
    guard name.first == "/" || name.hasPrefix("./"), name.isPlainName,
      let path = ImagePath.absolute(name, in: process.workingFolder)
    else { return nil }
    let paths = Self.moduleEndings.map { ending in path + ending }
    let files = visibleFiles
    guard !paths.contains(where: files.keys.contains) else { return nil }
    return paths.firstResult(reason) ?? paths.firstResult(misspeltImport) ?? unexplained(path)
  }

  private func reason(forMissing path: String) -> FileMismatch? {
    [hiddenByMount, ignored, copiedLater, elsewhere, inOtherStage, notCopied, misspelt].firstResult
    { check in check(path) }
  }

  /// The command and the word of it that mean a path.
  private func use(of path: String) -> (command: WrittenCommand, word: String)? {
    process.commands.firstResult { command in
      command.tokens.first { token in ImagePath.absolute(token, in: process.workingFolder) == path }
        .map { word in (command, word) }
    }
  }

  private func isMounted(_ path: String) -> Bool { process.service?.mount(holding: path) != nil }

  // MARK: The image has it

  func hiddenByMount(_ path: String) -> FileMismatch? {
    guard let mount = process.service?.mount(holding: path),
      let inner = ImagePath.remainder(of: path, below: mount.target),
      mount.projectSource.map({ source in
        isEmpty(mount) || build.listing.presence(of: ImagePath.joined(source, inner)) == .absent
      }) ?? (mount.kind == .volume),
      let line = image.state.files[path]?.line
        ?? stepBringingOutput(at: path, below: mount.target)?.line,
      let compose = process.stack.text(of: mount.origin.file)
    else { return nil }
    let statement =
      "the mount at \(mount.target) hides \(path), which \(image.dockerfile.path):\(line) puts into the image"
    let mismatch = FileMismatch(
      .hiddenByMount, statement,
      at: compose.place(compose.lines(of: mount.origin), marking: mount.target))
    let corrected = HidingMount(
      mount: mount, isEmpty: isEmpty(mount), compose: compose, build: build
    )
    .corrected(mismatch, hiding: inner, copiedFrom: image.state.files[path]?.source)
    return image.state.files[path] == nil ? corrected.asLikely : corrected
  }

  private func isEmpty(_ mount: VolumeMount) -> Bool {
    process.stack.isEmpty(mount.target, in: process.service?.name ?? "")
  }

  /// The step that compiles what the command starts, or copies it from another stage.
  private func stepBringingOutput(at path: String, below folder: String) -> Step? {
    guard use(of: path) != nil, namesakes(of: path).isEmpty else { return nil }
    return image.state.steps.last { step in
      if step.copy?.from != nil { return step.copy?.destination.map(path.isWithin) == true }
      return step.runs(anyOf: ["build", "tsc", "publish", "package"])
        && step.process.workingFolder == folder
    }
  }

  func namesakes(of path: String) -> [String] {
    let ending = "/" + (path.lastPathPart ?? "")
    return visibleFiles.keys.filter { other in other.hasSuffix(ending) && !Self.isSample(other) }
  }

  /// Whether a file belongs to tests or documents, and so never stands in for its namesake.
  static func isSample(_ path: String) -> Bool {
    path.split(separator: "/").dropLast().map(String.init).contains(where: sampleFolders.contains)
  }

  private func elsewhere(_ path: String) -> FileMismatch? {
    guard let (command, word) = use(of: path), case let found = namesakes(of: path),
      found.count == 1,
      !Self.isOutput(path)
    else { return nil }
    return redirecting(word, of: command, to: found[0])
  }

  /// Whether a path lies in a folder that a compiler fills, so that its namesake is only its source.
  private static func isOutput(_ path: String) -> Bool {
    path.split(separator: "/").dropFirst().dropLast().map(String.init).contains(
      where: ["dist", "build", "out", "target"].contains)
  }

  private func misspelt(_ path: String) -> FileMismatch? {
    guard let (command, word) = use(of: path),
      let right = Self.similar(to: path, among: visibleFiles.keys)
    else { return nil }
    return redirecting(word, of: command, to: right)?.asLikely
  }

  /// The one path that differs only by case, or by a slip of the finger.
  static func similar(to path: String, among others: some Sequence<String>) -> String? {
    let near = others.filter { other in
      other.folderPrefix.lowercased() == path.folderPrefix.lowercased()
        && (other.lowercased() == path.lowercased() || Spelling.isTypingError(path, for: other)
          || other.replacing("s.", with: ".") == path.replacing("s.", with: "."))
    }
    return near.count == 1 ? near.first : nil
  }

  private func redirecting(_ word: String, of command: WrittenCommand, to path: String)
    -> FileMismatch?
  {
    guard path.isPlainName else { return nil }
    var new = path
    if word.first != "/", let folder = process.workingFolder,
      let inner = ImagePath.remainder(of: path, below: folder)
    {
      new = word.hasPrefix("./") ? "./" + inner : inner
    }
    let origin =
      isMounted(path)
      ? "in a mount"
      : "where \(image.dockerfile.path):\(image.state.files[path]?.line ?? 0) copies it"
    return FileMismatch(
      .command, "the file \(path.lastPathPart ?? "") is at \(path), \(origin)",
      at: command.place(marking: word)
    )
    .corrected("Use the actual path of the file", by: command.replacing(word, with: new))
  }

  private func misspeltImport(_ path: String) -> FileMismatch? {
    let files = visibleFiles
    guard let source = Self.similar(to: path, among: files.keys).flatMap({ right in files[right] })
    else { return nil }
    return FileMismatch(.module, "an import misspells \(source)", at: nil)
      .corrected("Spell the import as the file is named", needsBuild: !isMounted(path))
  }

  /// A tool such as npm looks for its manifest in the working folder.
  private func otherWorkingFolder(for path: String) -> FileMismatch? {
    guard ImagePath.parent(of: path) == process.workingFolder, use(of: path) == nil,
      path.contains("."),
      case let found = namesakes(of: path), found.count == 1, let command = process.commands.last
    else { return nil }
    let folder = ImagePath.parent(of: found[0])
    let isUnset =
      image.state.last("WORKDIR") == nil && !command.isSetInComposeFile && folder.isPlainName
    let edit =
      isUnset
      ? image.dockerfile.inserting(["WORKDIR " + folder], after: command.lines.lowerBound - 1) : nil
    return FileMismatch(
      .file, "the file is at \(found[0]), and the command runs in \(ImagePath.parent(of: path))",
      at: command.place()
    )
    .corrected("Run the command in \(folder)", by: edit).asLikely
  }

  // MARK: The project has it

  private func contextCopies(among steps: [Step]) -> [(step: Step, copy: Copy)] {
    steps.compactMap { step in step.copy.flatMap { copy in copy.from == nil ? (step, copy) : nil } }
  }

  private func isInProject(_ path: String) -> Bool {
    build.listing.presence(of: build.projectPath(path)).exists
  }

  func ignored(_ path: String) -> FileMismatch? {
    guard !isMounted(path) else { return nil }
    let origins = contextCopies(among: image.state.steps).flatMap { _, copy in
      copy.origins(of: path)
    }
    return origins.filter(isInProject).firstResult(image.exclusion)
  }

  private func copiedLater(_ path: String) -> FileMismatch? {
    guard let failed = process.step else { return nil }
    for (step, copy) in contextCopies(among: image.state.laterSteps) {
      guard let origin = copy.origins(of: path).first(where: build.contextFiles.contains) else {
        continue
      }
      let lines = step.instruction.lines
      let moved = image.dockerfile.replacing(lines, with: [])
        .inserting(lines.map { number in image.dockerfile[number] }, after: failed.line - 1)
      let isMovable =
        step.process.workingFolder == failed.process.workingFolder && copy.owner == nil
        && !step.instruction.arguments.contains("$")
      return FileMismatch(
        .file, "the file \(origin) is copied only later, by \(build.location(of: step))",
        at: image.place(of: failed)
      )
      .corrected("Copy it before the step that needs it", by: isMovable ? moved : nil)
    }
    return nil
  }

  private func inOtherStage(_ path: String) -> FileMismatch? {
    guard !isMounted(path), !Self.mayBeSecret(path),
      let stage = image.state.otherStages.first(where: { stage in
        build.image(of: stage).files[path] != nil
      })
    else { return nil }
    return FileMismatch(
      .file, "only the stage \(stage.reference) has \(path)",
      at: image.place(of: image.state.stage.steps[0])
    )
    .corrected(
      "Copy it from that stage",
      by: image.insertingAfterFiles(["COPY --from=\(stage.reference) \(path) \(path)"]))
  }

  func notCopied(_ path: String) -> FileMismatch? {
    let inner = process.workingFolder.flatMap { folder in
      ImagePath.remainder(of: path, below: folder)
    }
    let named = use(of: path) == nil ? nil : path.lastPathPart
    guard !isMounted(path), !Self.mayBeSecret(path),
      let origin = [inner, named].compactMap(\.self).first(where: { origin in
        !origin.isEmpty && build.contextFiles.contains { file in file.isWithin(origin) }
      }),
      image.state.steps.allSatisfy({ step in step.copy == nil || step.copy?.destination != nil }),
      !image.state.files.values.contains(where: { file in
        file.source.isWithin(build.projectPath(origin))
      })
    else { return nil }
    let place = image.ownSteps.last { step in step.copy != nil }.map { step in image.place(of: step)
    }
    return FileMismatch(
      .file, "no COPY instruction copies \(build.projectPath(origin)) into the image", at: place
    )
    .corrected("Copy it", by: image.insertingAfterFiles(["COPY \(origin) \(path)"]))
  }

  /// The place alone, where a command names the path.
  private func unexplained(_ path: String) -> FileMismatch? {
    guard process.step == nil, !isMounted(path), let (command, word) = use(of: path),
      word.contains(where: "/.".contains)
    else { return nil }
    if command.words.first == word, let copy = stageCopy(to: path) {
      return FileMismatch(
        .program,
        "the build copies \(path), so \(image.state.base.text) lacks the loader or interpreter that it asks for",
        at: image.place(of: copy)
      )
      .corrected("Link it statically, or run it on the system that has built it").asLikely
    }
    return FileMismatch(
      .command, "the image has no \(path), which \(command.name) starts",
      at: command.place(marking: word)
    ).asLikely
  }

  /// The step that takes exactly this file from another stage; the build would have failed without it.
  private func stageCopy(to path: String) -> Step? {
    image.state.steps.last { step in
      guard let copy = step.copy, copy.from != nil else { return false }
      return copy.sources.contains { source in
        source.isLiteral && copy.targets(of: source.path).contains(path)
      }
    }
  }

  /// Whether a file may be kept out of images on purpose.
  static func mayBeSecret(_ path: String) -> Bool {
    let marks = [
      ".env", ".pem", ".npmrc", ".netrc", ".git/", ".ssh", ".aws", "id_rsa", "secret", "credential",
      "account", "token", "key.json", ".db", ".sqlite",
    ]
    return SecretFiles.isSecret(path)
      || marks.contains(where: (path.lowercased() + "/").containsBytes)
  }
}
