import Basics

/// A file of the project in an image.
package struct CopiedFile: Sendable {
  /// The path from the project's folder.
  package let source: String
  /// The line of the last `COPY` that put it there.
  package let line: Int
}

/// What the Dockerfile says about an image at one point of its build.
///
/// A base image or a `RUN` may have made or removed any file, so only a log proves an absence.
package struct ImageState {
  package let build: Build
  package let stage: Stage
  /// The steps so far, beginning with those of the stage's parents.
  package let steps: [Step]
  package let process: ProcessSettings

  /// The files of the project by their absolute paths in the image.
  package var files: [String: CopiedFile] {
    let line = steps.last?.line ?? 0
    let files = build.filesAfterLine[line] ?? copiedFiles()
    build.filesAfterLine[line] = files
    return files
  }

  /// Folders of any Linux image, into which a file can be copied without a closing slash.
  private static let systemFolders: Set<String> = [
    "/", "/bin", "/etc", "/home", "/opt", "/root", "/srv", "/tmp", "/usr/bin", "/usr/local/bin",
    "/usr/src",
  ]

  init(of stage: Stage, in build: Build, steps: [Step], process: ProcessSettings) {
    self.build = build
    self.stage = stage
    self.process = process
    let parents = sequence(first: stage) { child in
      child.parent.map { index in build.stages[index] }
    }
    self.steps = parents.dropFirst().reversed().flatMap(\.steps) + steps
  }

  package var base: BaseImage { stage.base }

  /// The package manager, by the base image or else by the one that the steps use.
  package var packageManager: PackageManager? {
    base.packageManager
      ?? PackageManager.allCases.first { manager in lastRun(of: manager.programs) != nil }
  }

  package var entrypoint: Step? { last("ENTRYPOINT") }

  /// An `ENTRYPOINT` clears the `CMD` of a parent stage.
  package var command: Step? {
    last("CMD").flatMap { command in command.stage >= entrypoint?.stage ?? 0 ? command : nil }
  }

  package func last(_ keyword: String) -> Step? { steps.last { step in step.keyword == keyword } }

  /// The last `RUN` with one of some words.
  package func lastRun(of words: [String]) -> Step? {
    steps.last { step in step.runs(anyOf: words) }
  }

  /// The earlier stages on which it is not built, the nearest first.
  package var otherStages: [Stage] {
    let own = Set(steps.map(\.stage))
    return build.stages[..<stage.index].reversed().filter { other in !own.contains(other.index) }
  }

  /// The steps of its stage that have not run yet.
  package var laterSteps: [Step] {
    stage.steps.filter { step in step.line > steps.last?.line ?? 0 }
  }

  /// The shell scripts of the project that `ENTRYPOINT`, `CMD` or some other words name.
  package func scripts(startedBy words: [String]) -> [String] {
    let named = (words + (entrypoint?.words ?? []) + (command?.words ?? [])).filter(
      Self.isScriptName)
    let names = Set(named.compactMap(\.lastPathPart))
    guard !names.isEmpty else { return [] }
    return files.filter { target, _ in names.contains(target.lastPathPart ?? "") }
      .map(\.value.source).sorted().distinct()
  }

  /// The same, unless a step may convert their line ends.
  package func scriptsStartedAsCopied(by words: [String]) -> [String] {
    lastRun(of: ["dos2unix", "sed", "tr"]) == nil ? scripts(startedBy: words) : []
  }

  /// Whether a file is named like a start script.
  package static func isScriptName(_ path: String) -> Bool {
    [".sh", "entrypoint", "/start", "mvnw", "gradlew"].contains(where: path.hasSuffix)
  }

  private func copiedFiles() -> [String: CopiedFile] {
    var files: [String: CopiedFile] = [:]
    var folders = Self.systemFolders
    func addFolder(_ path: String) {
      var folder = path
      while folders.insert(folder).inserted { folder = ImagePath.parent(of: folder) }
    }
    for step in steps {
      if let folder = step.process.workingFolder { addFolder(folder) }
      if step.runs(anyOf: ["mkdir"]) {
        folders.formUnion(step.words.filter { word in !word.contains(".") })
      }
      guard let copy = step.copy, let destination = copy.destination else { continue }
      let offered = offeredFiles(to: copy, inStage: step.stage)
      build.remainingComparisons -= offered.count * copy.sources.count
      guard build.remainingComparisons > 0 else { return [:] }
      let isFolder = folders.contains(destination) || destination.hasSuffix(".d")
      for (path, source) in offered {
        for target in copy.targets(of: path, destinationIsFolder: isFolder) {
          files[target] = CopiedFile(source: source, line: step.line)
          addFolder(ImagePath.parent(of: target))
        }
      }
    }
    return files
  }

  /// The files of the context, or of the earlier stage that `--from` names.
  private func offeredFiles(to copy: Copy, inStage index: Int) -> [(path: String, source: String)] {
    guard let name = copy.from else {
      return build.contextFiles.map { file in (file, build.projectPath(file)) }
    }
    guard let other = build.stage(named: name), other.index < index else { return [] }
    return build.image(of: other).files.map { target, file in
      (String(target.dropFirst()), file.source)
    }.sorted(by: <)
  }
}
