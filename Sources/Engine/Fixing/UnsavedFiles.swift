import StackModel
import Basics
import Diagnosis
import Docker
import Findings
import Live
import Remedies

/// The files that a container has written on no volume, apart from disposable and empty ones.
struct UnsavedFiles {
  private let container: ContainerInspection
  /// The first of those that a new container is not expected to write again.
  private var data: [String] = []
  /// The files and folders that hold all of them.
  private var roots: Set<String> = []

  private static let maxCheckedFiles = 48
  private static let maxListedFiles = 3
  /// With more places than this, one export of the container is simpler.
  private static let maxCopies = 16
  /// When a start script writes; the engine notes a start when the program already runs.
  private static let startSeconds = -5.0...30
  /// The archive of an empty file or folder is one header and the closing blocks.
  private static let emptyArchiveBytes = 1536

  /// Asks the engine for the files that a container has changed, which is its slowest answer.
  static func pendingDiff(of container: ContainerInspection, _ site: ProjectSite, seconds: Double)
    -> Background<String?>
  {
    site.pendingText(of: ["diff", container.id], seconds: seconds)
  }

  /// Nil if the engine does not list them; `renewed` are paths that compose fills in each container.
  init?(
    in container: ContainerInspection, diff: Background<String?>, beside renewed: [String],
    dataFolder: String?, _ site: ProjectSite
  ) {
    guard let diff = diff.value else { return nil }
    self.container = container
    let (changes, kept) = (ContainerChanges(diff), container.mounts.map(\.destination) + renewed)
    var checked = 0
    for path in changes.possibleData(beside: kept, dataFolder: dataFolder) {
      func isData(wasWrittenAtStartup: Bool) -> Bool {
        dataFolder.map(path.isWithin) == true
          || !ContainerChanges.isLog(path)
            && !ContainerChanges.isWrittenAgain(path, wasWrittenAtStartup: wasWrittenAtStartup)
      }
      if data.count < Self.maxListedFiles,
        isData(wasWrittenAtStartup: false) || ContainerChanges.isLog(path)
      {
        checked += 1
        let archive =
          checked > Self.maxCheckedFiles ? nil : site.archive(of: path, in: container, limit: 4096)
        if let archive, archive.status == 0, archive.output.count <= Self.emptyArchiveBytes {
          continue
        }
        if isData(wasWrittenAtStartup: wasWrittenAtStartup(ArchiveHead(archive?.output ?? []))) {
          data.append(path)
        }
      }
      roots.insert(changes.root(of: path, beside: kept))
    }
  }

  private func wasWrittenAtStartup(_ file: ArchiveHead?) -> Bool {
    guard let modified = file?.modified, let started = container.state.started else { return false }
    return Self.startSeconds.contains(Double(modified) - Double(started.nanoseconds) / 1e9)
  }

  /// Nil where nothing of it may be data.
  var obstacle: Remedy.Obstacle? {
    guard !data.isEmpty else { return nil }
    return Remedy.Obstacle(
      .unsavedData, service: container.service,
      "\(container.name) has files outside volumes, which a new container would lose: "
        + data.joined(separator: ", ") + ".")
  }

  /// The operations that save them; with the container's id in its name, a copy replaces no other.
  func copies(before recreation: ContainerOperation) -> [ContainerOperation] {
    let isFew = roots.count <= Self.maxCopies && roots.allSatisfy(ShellWord.isSafe)
    let paths: [String?] = isFew ? roots.sorted() : [nil]
    return paths.enumerated().map { index, path in
      let name = (path?.lastPathPart ?? "all.tar").filter { $0.isAlphanumeric(or: "._-") }.suffix(
        80)
      var copy = recreation
      copy.service.container = container.name
      copy.action = .keepCopy(
        path: path, target: "saved-\(container.id.prefix(6))-\(index + 1)-\(name)")
      return copy
    }
  }
}
