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
  let sources: ProjectSources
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
    let folder = SourceFolder(local, policy)
    let listing = folder.list(startingWith: scope ?? [])
    let listed = Set(listing.paths)
    sources = ProjectSources(paths: listing.paths) { path in
      listed.contains(path) || folder.isReadable(path) ? folder.text(of: path) : nil
    }
    sources.isPartial = listing.isPartial
  }

  init(_ intake: EvidenceIntake, _ evidence: StackEvidence) {
    let policy = SourcePolicy(evidence.writtenProject)
    compose = evidence.writtenProject
    self.policy = policy
    // A folder that the user names may be a checkout with ignored files.
    let root = intake.files.firstResult { file in
      file.entry.plainFile.flatMap { path in
        FileSystem.resolved(path.dropLast(file.path.count) + ".")
      }
    }
    let folder = root.map { root in SourceFolder(LocalProject(folder: root), policy) }
    let own = intake.files.filter { file in
      if let known = file.projectFile { return !known.isSecret }
      let isSource =
        SourcePolicy.isCode(file.path) || Dockerfile.isName(file.path)
        || Manifest.matches(file.path)
      return isSource && folder?.isReadable(file.path) != false
    }
    let whole = Set(own.map(\.path).filter(policy.allows))
    let excerpts = (evidence.workspace?.excerpts ?? [:]).filter { path, _ in !whole.contains(path) }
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

  /// The project's folder within the input, with its slash.
  var folder: String { compose?.mainFiles.first?.folderPrefix ?? "" }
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
