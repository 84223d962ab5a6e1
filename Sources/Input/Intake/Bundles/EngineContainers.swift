import Docker
import EvidenceFiles
import LogStream

/// Container names by id, for folders copied from an engine's data folder.
///
/// The engine keeps a container's settings in `ID/config.v2.json` beside its log (moby
/// `daemon/container/container.go`); `docker inspect` has the same.
struct EngineContainers {
  private(set) var names: [String: String] = [:]

  init(_ tree: EvidenceTree) {
    for entry in tree.entries {
      let parts = entry.path.split(separator: "/")
      guard parts.count >= 2, parts.last == EngineSettingsFile.name[...] else { continue }
      let id = String(parts[parts.count - 2])
      guard EngineFolder.isID(id),
        let bytes = try? tree.open(entry).bytes(limit: EngineSettingsFile.maxBytes)
      else { continue }
      names[id] = EngineSettingsFile.container(json: bytes)
    }
  }
}
