import Basics
import Builds
import ComposeFile
import EvidenceFiles
import Findings
import Intake
import Places
import Platform
import StackModel

/// The files from which a briefing quotes: a folder on this machine, or what the input has of one.
struct BriefedProject {
  let compose: ComposeProject?
  let policy: SourcePolicy
  private(set) var sources: ProjectSources
  /// The project's folder among the paths of the sources, from which reports and diffs count.
  private let base: String
  private var folder: SourceFolder?
  private var root: String?
  /// The lines that a bundle has of each file that it holds only in part.
  private(set) var keptLines: [String: Set<Int>] = [:]

  static let partialSearchNote: String =
    "The project is large, so only a part of its files was searched."
  /// No file that may be quoted has more lines.
  private static let maxLines = 50_000
  private static let maxKeptFiles = 200

  /// The files of the folders in `scope` are listed first.
  init(_ local: LocalProject, compose: ComposeProject?, scope: [String]?) {
    self.compose = compose
    policy = SourcePolicy(compose)
    let folder = SourceFolder(local.sourceRoot ?? local.folder, policy)
    self.folder = folder
    root = local.sourceRoot ?? local.folder
    base =
      local.sourceRoot.flatMap { root in ImagePath.remainder(of: local.folder, below: root) } ?? ""
    let listing = folder.list(startingWith: scope ?? [])
    let listed = Set(listing.paths)
    sources = ProjectSources(paths: listing.paths) { path in
      listed.contains(path) ? folder.text(ofListed: path) : folder.text(of: path)
    }
    sources.isPartial = listing.isPartial
  }

  init(_ intake: EvidenceIntake, _ evidence: StackEvidence) {
    let policy = SourcePolicy(evidence.writtenProject)
    compose = evidence.writtenProject
    self.policy = policy
    base = ImagePath.parent(of: compose?.mainFiles.first ?? "")
    let folder = intake.namedFolder.map { root in SourceFolder(root, policy) }
    let own = intake.files.filter { file in
      if let known = file.projectFile {
        return !known.isSecret && folder?.isPrivate(file.path) != true
      }
      let isSource =
        SourcePolicy.isCode(file.path) || Dockerfile.isName(file.path)
        || Manifest.matches(file.path)
      return isSource && folder?.isReadable(file.path) != false
    }
    let whole = Set(own.map(\.path).filter { path in policy.refusal(ofFile: path) == nil })
    let excerpts = (evidence.workspace?.excerpts ?? [:]).filter { path, _ in
      !whole.contains(path)
    }
    keptLines = excerpts.mapValues { lines in Set(lines.map(\.number)) }
    let paths = excerpts.keys.sorted().prefix(Self.maxKeptFiles) + whole.sorted()
    sources = ProjectSources(paths: Array(paths)) { [read = evidence.readFile] path in
      guard whole.contains(path) else { return excerpts[path].map(Self.text) }
      return read(path).flatMap { bytes in policy.text(of: path, bytes) }
    }
  }

  /// A text in which some lines have their numbers, and the others are empty.
  private static func text(of kept: [Briefing.Line]) -> String {
    let valid = kept.filter { line in (1...maxLines).contains(line.number) }
    var lines = [String](repeating: "", count: valid.map(\.number).max() ?? 0)
    for line in valid { lines[line.number - 1] = line.text }
    return lines.joined(separator: "\n")
  }

  mutating func replaceSources(byFile path: String, text: String) {
    sources = ProjectSources(paths: [path]) { [sources] other in
      other == path ? text : sources.text(of: other)
    }
    keptLines = [:]
  }

  /// Whether all files are at hand, so that a missing one does not exist.
  var isLocal: Bool { folder != nil }

  /// Whether a file was saved after a line was logged; false where either time is unknown.
  func wasSaved(_ path: String, after line: Evidence?) -> Bool {
    guard let time = line?.time, let root,
      let file = try? FileMetadata(path: ImagePath.joined(root, path))
    else { return false }
    return file.modified > Double(time.nanoseconds) / 1e9 + 1
  }

  /// A path of the sources as seen from the project's folder.
  func title(of path: String) -> String {
    guard isLocal, !base.isEmpty else { return ImagePath.remainder(of: path, below: base) ?? path }
    let (from, to) = (base.split(separator: "/"), path.split(separator: "/"))
    let common = zip(from, to).prefix { one, other in one == other }.count
    return (from[common...].map { _ in ".." } + to[common...]).joined(separator: "/")
  }

  /// The reverse of `title(of:)`; nil for a path outside of the sources.
  func path(titled title: String) -> String? {
    ProjectPath.joined(base, title + "/-").map(ProjectPath.folder)
  }

  /// The path among the sources of a file that the report names.
  func path(reported file: String) -> String { isLocal ? path(titled: file) ?? file : file }

  func text(titled file: String) -> String? { sources.text(of: path(reported: file)) }

  func access(to path: String) -> SourceFolder.Access {
    if sources.text(of: path) != nil { return .file }
    guard let access = folder?.access(to: path) else {
      return names(in: path)?.isEmpty == false ? .folder : .absent
    }
    return access == .file ? .withheld(.content) : access
  }

  /// The names in a folder, with a slash after those of folders; nil if they are withheld.
  func names(in path: String) -> [String]? {
    if let folder { return folder.names(in: path) }
    let below = sources.paths.compactMap { file in ImagePath.remainder(of: file, below: path) }
    return below.map { rest in
      rest.firstIndex(of: "/").map { slash in String(rest[...slash]) } ?? rest
    }.distinct()
  }
}

extension ComposeProject {
  /// The build context and the mounted paths of a service.
  func sourcePaths(of service: ComposeService) -> [String] {
    let mounts = service.volumes.filter { mount in mount.kind == .bind }.compactMap { mount in
      [".", "./"].contains(mount.source) ? "" : mount.projectSource
    }
    return [buildOptions(of: service)?.context].compactMap(\.self) + mounts
  }

  /// The first of the services whose sources lie closest around a file.
  func service(madeFrom file: String) -> ComposeService? {
    let holders = services.flatMap { service in
      sourcePaths(of: service).filter { path in path.isEmpty || file.isWithin(path) }
        .map { path in (service: service, depth: path.utf8.count) }
    }
    return holders.min { one, other in one.depth > other.depth }?.service
  }
}
