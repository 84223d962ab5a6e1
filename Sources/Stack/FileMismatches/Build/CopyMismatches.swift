import StackModel
import Basics
import Builds
import Findings

/// Says why the builder does not find the source of a `COPY` or `ADD`.
struct CopyMismatches {
  let step: Step
  let image: BuiltImage

  private var build: Build { image.build }
  private var context: String { build.options.context.isEmpty ? "." : build.options.context }

  func mismatch(for error: StatedError) -> FileMismatch? {
    guard let copy = step.copy else { return nil }
    if let comment { return comment }
    let path = ImagePath.relative(error.name)
    guard
      let source = copy.sources.first(where: { source in source.path == path })
        ?? copy.sources.first(where: { source in
          !source.isLiteral && path.hasSuffix(ImagePath.parent(of: source.path))
        })
    else { return nil }
    if let name = copy.from {
      return build.stage(named: name).map { stage in missing(source, in: stage) }
    }
    return switch build.listing.presence(of: build.projectPath(source.path)) {
    case .file, .folder: image.exclusion(of: source.path)
    case .unknown: image.exclusion(of: source.path) ?? missing(source)
    case .absent: missing(source)
    }
  }

  /// The mismatch that the files prove without a log.
  ///
  /// A wildcard may match nothing.
  var proven: FileMismatch? {
    guard let copy = step.copy, copy.from == nil else { return nil }
    return comment
      ?? copy.sources.filter(\.isLiteral).firstResult { source in
        switch build.listing.presence(of: build.projectPath(source.path)) {
        case .absent: missing(source)
        case .unknown: nil
        case .file, .folder: image.exclusion(of: source.path)
        }
      }
  }

  /// Docker takes a comment after an instruction for more arguments.
  private var comment: FileMismatch? {
    let number = step.instruction.lines.upperBound
    guard step.words.contains("#"), case let line = image.dockerfile[number],
      let start = line.firstRange(of: " # ")
    else { return nil }
    let lines = [
      line[start.lowerBound...].trimmingBlanks, line[..<start.lowerBound].trimmingBlanks,
    ]
    return FileMismatch(
      .file, "the comment after \(step.keyword) is read as paths",
      at: image.place(of: step, marking: "#")
    )
    .corrected(
      "Give the comment its own line", by: image.dockerfile.replacing(number...number, with: lines))
  }

  private func missing(_ source: Copy.Source) -> FileMismatch {
    let place = image.place(of: step, marking: source.text)
    if !source.text.hasPrefix("../"), let right = intended(source.path), right.isPlainName {
      return FileMismatch(
        .file, "the build context, \(context), has \(right) and no \(source.path)", at: place
      )
      .corrected("Copy \(right)", by: replacingSource(source.text, with: right))
    }
    let folders = sequence(first: build.options.context) { folder in
      folder.isEmpty ? nil : ImagePath.parent(of: folder)
    }
    let outer = folders.dropFirst().first { folder in
      build.listing.presence(of: ImagePath.joined(folder, source.path)).exists
    }
    if outer != nil || source.text.hasPrefix("../") {
      let folder =
        outer.map { folder in folder.isEmpty ? "the project's folder" : folder }
        ?? "a folder that holds it"
      return FileMismatch(
        .file, "the path \(source.text) is outside the build context, \(context)", at: place
      )
      .corrected("Make \(folder) the context, and write the sources of each COPY from there")
    }
    return absent(source.path, at: place)
  }

  private func absent(_ source: String, at place: Place) -> FileMismatch {
    var mismatch = FileMismatch(
      .file, "the build context, \(context), has no \(source)", at: place
    ).asLikely
    let path = build.projectPath(source)
    if let lock = LockFile(path) {
      mismatch.correction = lock.correction
    } else if let template = build.listing.template(near: path) {
      mismatch.correction = FileCorrection("Create \(path) from \(template), and check its values")
      mismatch.correction?.command = (["cp", "-n", "./" + template, "./" + path], "")
    } else {
      let others = namesakes(of: source)
      if !others.isEmpty { mismatch.statement += ", only \(others.listed(max: 3))" }
      mismatch.correction = FileCorrection("Create \(path) before the build, or correct that path")
    }
    if build.listing.ignoredSources?.contains(path) == true {
      mismatch.statement += "; git ignores \(path), so a clone does not have it"
    }
    return mismatch
  }

  /// The same path as seen from the project's or the Dockerfile's folder, or one that is spelt nearly the same.
  private func intended(_ path: String) -> String? {
    func exists(_ other: String) -> Bool {
      build.listing.presence(of: build.projectPath(other)).exists
    }
    if !build.options.context.isEmpty,
      let inner = ImagePath.remainder(of: path, below: build.options.context), exists(inner)
    {
      return inner.isEmpty ? "." : inner
    }
    guard !PathMismatches.mayBeSecret(path) else { return nil }
    if let folder = ImagePath.remainder(
      of: ImagePath.parent(of: build.options.dockerfile), below: build.options.context),
      case let beside = ImagePath.joined(folder, path), exists(beside)
    {
      return beside
    }
    return startedScript(named: path) ?? PathMismatches.similar(to: path, among: build.contextFiles)
  }

  private func namesakes(of path: String) -> [String] {
    build.contextFiles.filter { file in file.hasSuffix("/" + path) && !PathMismatches.isSample(file)
    }
  }

  /// The project's only script of a name that the image starts; nobody makes that before a build.
  private func startedScript(named path: String) -> String? {
    let start = [build.image?.entrypoint, build.image?.command].flatMap { step in step?.words ?? []
    }
    let found = namesakes(of: path)
    guard [".py", ".sh", ".rb"].contains(where: path.hasSuffix),
      start.map(\.lastPathPart).contains(path.lastPathPart)
    else { return nil }
    return found.count == 1 ? found[0] : nil
  }

  /// The destination may be the same word, and stays.
  private func replacingSource(_ word: String, with new: String) -> SourceText? {
    guard
      let (number, range) = image.dockerfile.occurrences(of: word, in: step.instruction.lines).first
    else { return nil }
    let line = image.dockerfile[number]
    return image.dockerfile.replacing(
      number...number, with: [line[..<range.lowerBound] + new + line[range.upperBound...]])
  }

  private func missing(_ source: Copy.Source, in stage: Stage) -> FileMismatch {
    var mismatch = FileMismatch(
      .file, "the stage \(stage.reference) does not create /\(source.path)",
      at: image.place(of: step, marking: source.text))
    guard let folder = stage.process.workingFolder, folder != "/",
      !("/" + source.path).isWithin(folder)
    else { return mismatch }
    mismatch.statement += "; it works in \(folder)"
    guard source.text.first != "/" else { return mismatch }
    return mismatch.corrected(
      "Use the absolute path, since COPY --from starts at /",
      by: replacingSource(source.text, with: "\(folder)/\(source.path)"))
  }
}

extension BuiltImage {
  /// The rule of the ignore file that keeps a path of the context out of the build.
  func exclusion(of path: String) -> FileMismatch? {
    guard !path.isEmpty, let file = build.ignoreFile, let text = ignoreText,
      let rule = file.rule(excluding: path),
      build.listing.presence(of: build.projectPath(path)) == .file || !file.mayInclude(below: path)
    else { return nil }
    let lines = rule.line...rule.line
    let mismatch = FileMismatch(
      .file, "a rule of \(file.path) keeps \(path) out of the build",
      at: text.place(lines, marking: text[rule.line].trimmingBlanks))
    if PathMismatches.mayBeSecret(path) {
      return mismatch.corrected(
        "Give \(path) to the container by a mount or env_file, since an image would pass it on")
    }
    let edited = rule.text == path ? text.replacing(lines, with: []) : text.appending(["!" + path])
    let isEnough = IgnoreFile(path: file.path, edited.bytes).rule(excluding: path) == nil
    return mismatch.corrected(
      "Include \(path) in the build context", by: isEnough && path.isPlainName ? edited : nil,
      caution: "Whoever gets the image can then read \(path).")
  }
}
