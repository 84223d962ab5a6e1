import Basics
import Live
package import Weaviate

/// Keeps the `KnownDamage` of each Weaviate node in the state folder, beside the good states.
package struct ClusterDamageStore {
  /// Nil if nothing is to be remembered.
  private let folder: String?
  private let engine: String

  /// A record has a reading for each tenant that has passed.
  private static let maxBytes: Int = 32 << 20

  package init(_ environment: [String: String]) {
    folder = MemoryStore.active(environment).map { $0.folder + "/damage" }
    engine = EngineLocation.identity(environment)
  }

  /// Changes the record of a node, and returns it; one that cannot be written holds for this run.
  package func update(_ service: String, in project: String?, _ change: (inout KnownDamage) -> Void)
    -> KnownDamage
  {
    let name = String(FNV.hash("\(project ?? "")\n\(service)\n\(engine)".utf8), radix: 16)
    let file = folder.map { StateFile("\($0)/\(name)", maxBytes: Self.maxBytes) }
    let stored = KnownDamage(file?.bytes ?? [])
    var damage: KnownDamage = stored
    change(&damage)
    if damage != stored { try? file?.write(damage.text.utf8) }
    return damage
  }
}
