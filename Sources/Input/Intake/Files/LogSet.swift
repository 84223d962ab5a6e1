import Basics
import EvidenceFiles

/// One log of the evidence: a file, or the parts of a rotated set, oldest first.
package struct LogSet {
  package var files: [EvidenceFile]
  /// Whether each line names its own service.
  var isCombined: Bool
  /// The zones of its containers' own times.
  package var zones: LogZones = LogZones()

  /// The paths that identify the log.
  package var name: LogName {
    LogName(
      paths: files.map(\.path), isCombined: isCombined, container: files.first?.container,
      piece: files.first?.piece)
  }

  /// Groups the files into logs, sorted by path; `doubled` are compressed duplicates of parts.
  package static func all(of files: [EvidenceFile]) -> (sets: [LogSet], doubled: [EvidenceFile]) {
    var sets: [LogSet] = []
    var doubled: [EvidenceFile] = []
    for kind in [EvidenceKind.log, .composeLog] {
      let logs = files.filter { $0.kind == kind && $0.piece == nil }
      let byPath = Dictionary(logs.map { ($0.path, $0) }) { first, _ in first }
      let groups = RotatedSet.groups(of: logs.map(\.entry)).map {
        $0.compactMap { byPath[$0.path] }
      }
      let pieces = files.filter { $0.kind == kind && $0.piece != nil }.map { [$0] }
      sets += (groups + pieces).map { LogSet(files: $0, isCombined: kind == .composeLog) }
      let taken = Set(groups.joined().map(\.path))
      doubled += logs.filter { !taken.contains($0.path) }
    }
    return (sets, doubled)
  }
}

/// The identity of a log.
package struct LogName: Hashable, Comparable, Codable {
  package var paths: [String]
  var isCombined: Bool
  /// The container that its path in a bundle names.
  package var container: String?
  /// Its position among the pieces of a paste, which share one path.
  var piece: Int?

  package init(paths: [String], isCombined: Bool, container: String? = nil, piece: Int? = nil) {
    self.paths = paths
    self.isCombined = isCombined
    self.container = container
    self.piece = piece
  }

  /// The path of its oldest part, which represents the log.
  package var first: String { paths.first ?? "" }
  /// The name of its newest file, after which its service is called.
  var fileName: String { paths.last?.lastPathPart ?? "" }

  package static func < (left: LogName, right: LogName) -> Bool {
    (left.first, left.piece ?? 0) < (right.first, right.piece ?? 0)
  }
}
