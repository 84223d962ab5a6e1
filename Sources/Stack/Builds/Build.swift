import Basics

/// A Dockerfile with its context, ignore file, arguments and target.
///
/// Nothing of it is run.
package final class Build {
  /// What `docker build` is told; paths are from the project's folder.
  package struct Options: Codable, Hashable, Sendable {
    package var dockerfile: String
    package var context: String
    package var target: String?
    package var arguments: [String: String] = [:]
    /// The names of `additional_contexts`, each of which replaces the stage of that name.
    package var namedContexts: [String]?

    package init(dockerfile: String, context: String) {
      self.dockerfile = dockerfile
      self.context = context
    }
  }

  package let options: Options
  package let dockerfile: Dockerfile
  package let ignoreFile: IgnoreFile?
  package let listing: ProjectListing
  package let stages: [Stage]
  /// The project files in the image after the step of each line that has been asked for.
  var filesAfterLine: [Int: [String: CopiedFile]] = [:]
  /// How many more paths may be compared with the sources of `COPY`.
  var remainingComparisons: Int = 2_000_000

  /// The listed files that the builder gets, by their paths from the context.
  package private(set) lazy var contextFiles: [String] =
    listing.files(below: options.context).filter { file in ignoreFile?.rule(excluding: file) == nil
    }

  /// Nil if the Dockerfile cannot be read, or is not understood.
  package init?(_ options: Options, listing: ProjectListing, readFile: (String) -> [UInt8]?) {
    var options = options
    // BuildKit also takes the usual name in lower case.
    let lowerCase = options.dockerfile.folderPrefix + "dockerfile"
    if options.dockerfile.lastPathPart == "Dockerfile", !listing.files.contains(options.dockerfile),
      listing.files.contains(lowerCase)
    {
      options.dockerfile = lowerCase
    }
    guard let dockerfile = readFile(options.dockerfile).map(Dockerfile.init),
      dockerfile.isUnderstood,
      case let stages = StageReader(dockerfile, arguments: options.arguments).stages,
      !stages.isEmpty
    else { return nil }
    self.options = options
    self.dockerfile = dockerfile
    self.listing = listing
    self.stages = stages
    let names = [
      options.dockerfile + ".dockerignore", ImagePath.joined(options.context, ".dockerignore"),
    ]
    ignoreFile = names.firstResult { name in
      readFile(name).map { bytes in IgnoreFile(path: name, bytes) }
    }
  }

  /// The stage that becomes the image; nil if no stage has the target's name.
  package var target: Stage? {
    guard let name = options.target, !name.isEmpty else { return stages.last }
    return stage(named: name)
  }

  /// The finished image.
  package var image: ImageState? { target.map(image(of:)) }

  /// The stage of a name or a number.
  package func stage(named name: String) -> Stage? {
    stages.last { stage in stage.name == name.lowercased() || "\(stage.index)" == name }
  }

  /// The stages that the target needs; BuildKit skips the others.
  package var neededStages: [Stage] {
    var needed: Set<Int?> = [target?.index]
    for stage in stages.reversed() where needed.contains(stage.index) {
      if let name = stage.name, options.namedContexts?.contains(name) == true {
        needed.remove(stage.index)
        continue
      }
      needed.insert(stage.parent)
      for name in stage.steps.compactMap(\.copy?.from) {
        needed.insert(self.stage(named: name)?.index)
      }
    }
    return stages.filter { stage in needed.contains(stage.index) }
  }

  package func image(of stage: Stage) -> ImageState {
    ImageState(of: stage, in: self, steps: stage.steps, process: stage.process)
  }

  /// The image on which a step runs.
  package func image(before step: Step) -> ImageState {
    let stage = stages[step.stage]
    let earlier = stage.steps.filter { other in other.line < step.line }
    return ImageState(of: stage, in: self, steps: earlier, process: step.process)
  }

  /// The `COPY` and `ADD` steps that the target needs, and that take from the context.
  package private(set) lazy var contextCopies: [Copy] =
    neededStages.flatMap(\.steps).compactMap(\.copy).filter { copy in copy.from == nil }

  /// Whether a `RUN` reads the context through a mount.
  package var mountsContext: Bool {
    dockerfile.instructions.contains { instruction in
      instruction.flags.joined().containsBytes(of: "type=bind")
    }
  }

  /// Whether a step copies a file; its path is from the project's folder.
  package func copies(_ path: String) -> Bool {
    guard let file = ImagePath.remainder(of: path, below: options.context) else { return false }
    return contextCopies.contains { copy in copy.takes(file) }
      && ignoreFile?.rule(excluding: file) == nil
  }

  /// A path of the context as seen from the project's folder.
  package func projectPath(_ path: String) -> String { ImagePath.joined(options.context, path) }

  /// `api/Dockerfile:6`.
  package func location(of step: Step) -> String { "\(options.dockerfile):\(step.line)" }
}
