import ComposeFile
import Docker
import EvidenceFiles
import Findings
import Intake
import Live
import Redaction
import StackModel

/// What a reader of a stack's logs needs: the logs, the events, and the settings with their secrets.
///
/// It runs no check and reads no container's log ahead, so that the first line comes quickly.
struct ViewedStack {
  let members: [SupportBundle.Member]
  let logFiles: LogFiles.Result
  private(set) var formerTexts: [String] = []
  private(set) var formerSecrets: HashedSecrets?

  /// The end of a container's own log that shows whether a file repeats it.
  private static let comparedBytes = 64 << 10

  init(
    _ chosen: [ListedContainer], _ containers: [ContainerInspection], _ evidence: StackEvidence,
    _ engine: EngineMembers, _ source: LiveEvidence, folder: String?
  ) {
    let program = source.program
    let host = HostFacts.read(of: engine.info, at: EngineLocation(environment: source.environment))
    let search = LogFiles(containers, source, isLocal: host != nil)
    let written = Background {
      search.read { container in
        LogTail.read(
          container.id, program, driver: container.logDriver, since: nil,
          limit: Self.comparedBytes, seconds: 10
        ).bytes
      }
    }
    let logs = chosen.map { container in
      let stream: RepeatableStream = { WholeLog(of: container.id, program) }
      return SupportBundle.Member(
        name: ContainerLogs.path(of: container, among: containers), bytes: [],
        content: .unreadLog(stream))
    }
    let files = ProjectMembers.all(of: evidence, folder: folder, logs: [])
    if let folder, let project = evidence.writtenProject ?? evidence.described?.project {
      let compared = Self.comparison(
        of: files.map(\.name), project, named: containers.first?.project ?? "",
        in: ProjectFolder(folder.isEmpty ? "." : folder), source.environment)
      (formerTexts, formerSecrets) = (compared.formerTexts, compared.formerSecrets)
    }
    let events = engine.read(for: containers, source.environment)
    logFiles = written.value
    members = files + events + logs + logFiles.members
  }

  /// One message for each log file that is cut, and for each mount in which one may be missed.
  var gaps: [String] {
    let cut = logFiles.members.filter { $0.total != nil }.map { member in
      "\(member.name): \(Coverage.shortenedLog); name the file itself to see all"
    }
    let missed = logFiles.unread.map { container, mounts in
      "\(container): log files in \(mounts.joined(separator: ", ")) may be missing; try it with sudo"
    }
    return cut + missed.sorted()
  }

  /// Compares the files with their texts in the good states or else in git, which a log may quote.
  private static func comparison(
    of paths: [String], _ project: ComposeProject, named name: String, in folder: ProjectFolder,
    _ environment: [String: String]
  ) -> FileComparison {
    let store = MemoryStore.active(environment)
    let reading = store.map {
      $0.read($0.path(of: ProjectMemory(project: name, folder: folder.path)))
    }
    let comparison = FileComparison(project, folder, key: store?.keyFile.stored ?? HashKey())
    var earlier: [(path: String, text: String?)] = []
    if case .memory(let memory) = reading, memory.fingerprint == comparison.key.fingerprint {
      earlier = memory.services.values.joined().flatMap { state in
        state.files.keys.map { path in (path, comparison.formerText(of: path, in: state, memory)) }
      }
    } else if let git = GitHistory(folder, environment) {
      earlier = paths.map { path in (path, git.former(path)?.text) }
    }
    for case (let path, let text?) in earlier {
      _ = comparison.hunks(of: path, since: text, isSettings: false)
    }
    return comparison
  }
}
