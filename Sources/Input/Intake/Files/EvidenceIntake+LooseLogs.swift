import Basics
import Docker
import EvidenceFiles
import Findings
import LogImport

/// Decides what the logs are that no container claims.
extension EvidenceIntake {
  /// The logs of one service that nothing but their file's name tells apart.
  private var looseLogs: [Int] {
    files.indices.filter { index in
      let file = files[index]
      return file.kind == .log && file.container == nil && file.piece == nil && file.path != "-"
        && !file.entry.isPipe && !file.entry.isStream
    }
  }

  /// Leaves out notes beside other logs; one that is the only text may quote all there is.
  mutating func setCoverNotesAside() {
    let logCount = files.count(where: \.kind.isLog)
    let notes = looseLogs.filter { index in
      let file = files[index]
      guard logCount > 1, file.entry.size <= CoverNoteDetector.maxBytes,
        let (bytes, isCut) = try? file.contents(limit: CoverNoteDetector.maxBytes), !isCut
      else { return false }
      return CoverNoteDetector.matches(name: file.path.lastPathPart ?? "", bytes)
    }
    guard notes.count < logCount else { return }
    for index in notes {
      files[index].kind = .other(why: CoverNoteDetector.reason)
      refused.append(
        Self.unused(
          files[index].path, "other", CoverNoteDetector.reason, bytes: files[index].entry.size))
    }
  }

  /// Gives logs whose names are no service's to the services that lack one.
  mutating func findOwnersOfLogs() {
    // `collect` names each log after its service.
    guard files(.workspace).isEmpty, !looseLogs.isEmpty else { return }
    var (inputs, ignored): ([InputSummary], [String]) = ([], [])
    let reader = EvidenceReader(self)
    let project = reader.composeProject(reader.labels, &inputs, &ignored)
    let logs = LogSet.all(of: files).sets.map(\.name)
    let names = ContainerServices.joined(StackFacts.serviceNames(containers, project), logs: logs)
    guard !names.isEmpty else { return }
    let (singles, services) = (LogChoice(logs) { names[$0] }.singles, Set(names.values))
    let strays = singles.filter { !services.contains($0.service) && !$0.service.contains("/") }
    let strayPaths = Set(strays.flatMap(\.log.paths))
    let unknown = looseLogs.filter { strayPaths.contains(files[$0].path) }.prefix(Self.maxLooseLogs)
    let owners = LogOwners(project, containers)
      .owners(of: unknown.map { files[$0] }, logged: Set(singles.map(\.service)))
    for index in unknown { files[index].container = owners[files[index].path] }
  }

  /// Nobody names more files by hand.
  private static let maxLooseLogs = 200
}
