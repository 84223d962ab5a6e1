import Basics
import Docker
import EvidenceFiles
import LogStream

/// The containers and their names by id, for folders copied from an engine's data folder.
///
/// The engine keeps a container's settings in `ID/config.v2.json` beside its log (moby
/// `daemon/container/container.go`); `docker inspect` has the same.
struct EngineContainers {
  private(set) var names: [String: String] = [:]
  /// What each file of settings says, as `docker inspect` would, by its path.
  private(set) var contents: [String: CollectedStack.Content] = [:]

  init(_ tree: EvidenceTree) {
    for entry in tree.entries {
      let parts = entry.path.split(separator: "/")
      guard parts.count >= 2, parts.last == EngineSettingsFile.name[...] else { continue }
      let id = String(parts[parts.count - 2])
      guard EngineFolder.isID(id),
        let bytes = try? entry.open().bytes(limit: EngineSettingsFile.maxBytes)
      else { continue }
      names[id] = EngineSettingsFile.container(json: bytes)
      let hostPath = entry.path.folderPrefix + EngineSettingsFile.hostName
      let host = tree.entries.first { $0.path == hostPath }.flatMap {
        try? $0.open().bytes(limit: EngineSettingsFile.maxBytes)
      }
      // Without the limits and ports of the host's file, the description would mislead.
      guard let host, let container = EngineSettingsFile.inspection(json: bytes, host: host)
      else { continue }
      contents[entry.path] = .containers([container])
    }
  }
}
