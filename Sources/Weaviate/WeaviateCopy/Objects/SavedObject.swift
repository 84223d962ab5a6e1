import JSON
import Weaviate

/// An object as a server once returned it, ready to be written to its collection again.
package struct SavedObject {
  package let partition: CopyPartition
  /// Its `blobHash` properties; they are left out, since a server would hash the hash.
  package let omittedProperties: [String]
  let stored: StoredObject

  /// Names the object among those of all collections and tenants.
  package var key: String { partition.key(ofObject: stored.id) }

  /// Nil unless the text is an object of one of these collections.
  package init?(_ text: some Collection<UInt8>, collections: [String: CollectionSettings]) {
    let pieces = JSONPieces(text)
    let members: [(name: String, value: JSONPieces)] = pieces.members ?? []
    let tenant: String? = members.first { $0.name == "tenant" }?.value.plain
    guard let name = members.first(where: { $0.name == "class" })?.value.plain,
      NodeQuery.isPlain(name), tenant.map(TenantList.isPlain) ?? true,
      let settings = collections[name]
    else { return nil }
    var partition: CopyPartition = settings.partition
    partition.tenant = tenant
    guard var stored = StoredObject(pieces, in: partition) else { return nil }
    let hashed: [String] = settings.properties
      .filter { CollectionSettings.types($0) == ["blobHash"] }.compactMap { $0["name"]?.string }
    omittedProperties = hashed.filter { stored.values.removeValue(forKey: $0) != nil }
    self.partition = partition
    self.stored = stored
  }

  /// The names of the parts in which a replica's version differs; a vector that only it has is none.
  func differences(in version: StoredObject?) -> [String] {
    guard var version else { return ["every part"] }
    for name in omittedProperties { version.values[name] = nil }
    let lists: [String] = partition.references.keys.sorted().filter { name in
      !Beacon.match(version.references[name] ?? [], stored.references[name] ?? [])
    }
    return version.differences(from: stored) + lists.map { "references \($0)" }
  }
}
