import Basics
package import Docker
import Findings
import JSON
import StackModel
package import Weaviate

/// The files of a node that lie on one of its mounts, while its data path leads somewhere else.
package enum DataElsewhere {
  static let id: String = "weaviate/data-elsewhere"
  /// The file that every data path has.
  package static let sign: String = "raft/raft.db"
  private static let maxFolders: Int = 16

  /// Where an earlier data path may have been: each mount, and its folder `data`.
  package static func candidates(in node: ContainerInspection) -> [String] {
    guard let path = node.weaviateDataPath else { return [] }
    let mounts: [String] = node.mounts.filter { $0.isWritable && $0.type != "tmpfs" }
      .map(\.destination).filter { $0 != path }
    let folders: [String] = mounts.flatMap { [$0, "\($0)/data"] }
    return Array(folders.filter { $0 != path }.distinct().prefix(maxFolders))
  }

  /// Whether no mount of a node can have what it stored before its last start.
  static func isOnNoMount(_ node: ContainerInspection) -> Bool {
    guard let path = node.weaviateDataPath, !node.isOneOff else { return false }
    return !node.place(of: path).storage.outlivesContainer && candidates(in: node).isEmpty
  }

  /// The record of the candidates that have the sign; nil without any.
  package static func record(of folders: [String], on service: String) -> SavedResponse? {
    guard !folders.isEmpty else { return nil }
    let text: String = JSONValue.object(["folders": .array(folders.map(JSONValue.string))]).line
    return SavedResponse(.otherData, text: text, service: service, source: "volume")
  }

  /// A finding for each node that has such files, and found none at its own start.
  static func findings(in records: [SavedResponse], startedEmpty: [String]) -> [Finding] {
    records.filter { $0.request == .otherData && startedEmpty.contains($0.service) }
      .compactMap { record in
        let listed: [JSONValue] = JSONValue(record.body)?["folders"]?.elements ?? []
        let folders: [String] = listed.prefix(maxFolders).compactMap(\.string)
        guard !folders.isEmpty else { return nil }
        let title = "\(record.service) has the files of a node in \(folders.listed(max: 3))"
        let change: SettingChange = .environment(
          record.service, "PERSISTENCE_DATA_PATH", folders[0])
        return Finding(
          id: id, kind: .api, severity: .warning, title: title, subject: .service(record.service),
          samples: [Evidence(source: record.source, text: title)], values: ["folder": folders],
          fixes: folders.count == 1 ? [change] : [])
      }
  }
}
