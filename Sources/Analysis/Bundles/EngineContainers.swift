import Docker
import EvidenceFiles

/// Container names by id, for folders copied from an engine's data folder.
///
/// The engine keeps a container's settings in `ID/config.v2.json` beside its log (moby
/// `daemon/container/container.go`); `docker inspect` would tell the same.
struct EngineContainers {
  private var names: [String: String] = [:]

  init(_ tree: EvidenceTree) {
    for entry in tree.entries {
      let parts = entry.path.split(separator: "/")
      guard parts.count >= 2, String(parts[parts.count - 1]) == EngineSettingsFile.name else {
        continue
      }
      let id = String(parts[parts.count - 2])
      let limit = EngineSettingsFile.maxBytes
      guard EngineFolder.isID(id), let source = try? tree.open(entry),
        let (bytes, _) = try? EvidenceFile.contents(of: source, limit: limit)
      else { continue }
      names[id] = EngineSettingsFile.container(json: bytes)
    }
  }

  /// The name of a container, if its settings file is present.
  func name(of id: String) -> String? { names[id] }
}
