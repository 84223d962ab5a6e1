import Basics
import Live
import LogStream
import Platform
package import Weaviate

/// Keeps the `KnownDamage` of each Weaviate node in the state folder, beside the good states.
package struct ClusterDamageStore {
  /// Nil if nothing is to be remembered.
  private let folder: String?
  private let engine: String

  private static let maxBytes = 1 << 20

  package init(_ environment: [String: String]) {
    folder = MemoryStore.active(environment).map { $0.folder + "/damage" }
    engine = EngineLocation.identity(environment)
  }

  /// Changes the record of a node, and returns it; one that cannot be written holds for this run.
  package func update(_ service: String, in project: String?, _ change: (inout KnownDamage) -> Void)
    -> KnownDamage
  {
    let name = String(FNV.hash("\(project ?? "")\n\(service)\n\(engine)".utf8), radix: 16)
    let path: String? = folder.map { "\($0)/\(name)" }
    let stored = KnownDamage(
      path.flatMap { try? DescriptorSource(path: $0).bytes(limit: Self.maxBytes) } ?? [])
    var damage: KnownDamage = stored
    change(&damage)
    guard damage != stored, let folder, let path else { return damage }
    try? FileSystem.makeFolders(folder)
    try? NewFile.write(Array(damage.text.utf8), to: path, isPrivate: true)
    return damage
  }
}
