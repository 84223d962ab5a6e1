import JSON
import Weaviate

/// An object as a server once returned it, ready to be written to its collection again.
package struct SavedObject {
  package let partition: CopyPartition
  /// The services that had this version; none if its file does not say.
  package let replicas: [String]
  /// Its `blobHash` properties; they are left out, since a server would hash the hash.
  package let omittedProperties: [String]
  let stored: StoredObject
  /// The vectors that a module computes if a write lacks them.
  private let computedVectors: Set<String>

  /// Names the object among those of all collections and tenants.
  package var key: String { partition.key(ofObject: stored.id) }

  /// Whether a write makes the server compute a vector from its references, whatever was saved.
  package var hasCentroid: Bool { !partition.derivedVectors.isEmpty }

  /// The line of a file that saves the response of a single read.
  package static func line(of response: [UInt8], on replicas: [String]) -> [UInt8] {
    let members = response.drop { $0 != UInt8(ascii: "{") }.dropFirst()
    return Array(#"{"replicas":\#(JSONOutput.strings(replicas).line),"#.utf8)
      + members.filter { $0 != UInt8(ascii: "\n") } + [UInt8(ascii: "\n")]
  }

  /// Nil unless the text is an object of one of these collections.
  package init?(_ text: some Collection<UInt8>, collections: [String: CollectionSettings]) {
    let pieces = JSONPieces(text)
    let members: [(name: String, value: JSONPieces)] = pieces.members ?? []
    func member(_ name: String) -> JSONPieces? { members.first { $0.name == name }?.value }
    let tenant: String? = member("tenant")?.plain
    guard let name = member("class")?.plain, NodeQuery.isPlain(name),
      tenant.map(TenantList.isPlain) ?? true, let settings = collections[name]
    else { return nil }
    var partition: CopyPartition = settings.partition
    partition.tenant = tenant
    guard var stored = StoredObject(pieces, in: partition) else { return nil }
    let hashed: [String] = settings.properties
      .filter { CollectionSettings.types($0) == ["blobHash"] }.compactMap { $0["name"]?.string }
    omittedProperties = hashed.filter { stored.values.removeValue(forKey: $0) != nil }
    replicas = (member("replicas")?.elements ?? []).compactMap(\.plain)
    computedVectors = Set(settings.vectors.filter { $0.value.module != nil }.keys)
    self.partition = partition
    self.stored = stored
  }

  /// The latest of some versions of one object; of equally late ones, that with most parts.
  package static func newest(of versions: [SavedObject]) -> SavedObject? {
    let newest: StoredObject? = StoredObject.newest(of: versions.map(\.stored))
    return versions.first { $0.stored == newest }
  }

  // MARK: References

  /// The keys that the objects which it refers to may have.
  package var referencedKeys: [String] {
    stored.references.flatMap { name, list in list.flatMap { keys(of: $0, in: name) } }
  }

  /// A beacon may not name its collection, and does not say whether that has tenants.
  func keys(of beacon: Beacon, in property: String) -> [String] {
    let collections: [String] =
      beacon.collection.map { [$0] } ?? partition.references[property] ?? []
    return collections.flatMap { collection in
      [nil, partition.tenant].map { tenant in
        CopyPartition(collection: collection, tenant: tenant).key(ofObject: beacon.id ?? "")
      }
    }
  }

  // MARK: Comparing

  /// The names of the parts in which a replica's version differs, except those that a server computes.
  ///
  /// `references` are the lists that it should have, if not the saved ones.
  func differences(in version: StoredObject?, references: [String: [Beacon]]? = nil) -> [String] {
    guard let version else { return ["every part"] }
    let lists: [String] = differentLists(in: version, from: references ?? stored.references)
    return differentValues(in: version) + lists.map { "references \($0)" }
  }

  /// Whether a version has this content, except for lists that an interrupted write has left empty.
  func isUnfinished(as version: StoredObject) -> Bool {
    differentValues(in: version).isEmpty
      && differentLists(in: version, from: stored.references).allSatisfy { name in
        version.references[name, default: []].isEmpty
      }
  }

  private func differentValues(in version: StoredObject) -> [String] {
    let (found, saved) = (comparable(version), comparable(stored))
    let extra: [String] = found.vectors.keys.filter { saved.vectors[$0] == nil }
    return found.differences(from: saved)
      + extra.filter { !computedVectors.contains($0) }.sorted().map(StoredObject.label(ofVector:))
  }

  private func comparable(_ version: StoredObject) -> StoredObject {
    var object: StoredObject = version
    object.values = object.values.filter { name, value in
      !omittedProperties.contains(name) && !value.elementsEqual("[]".utf8)
    }
    object.vectors = object.vectors.filter { !partition.derivedVectors.contains($0.key) }
    return object
  }

  /// Concurrent references reach the replicas in any order.
  private func differentLists(in version: StoredObject, from lists: [String: [Beacon]]) -> [String]
  {
    func sorted(_ list: [Beacon]?) -> [Beacon] { (list ?? []).sorted { $0.id ?? "" < $1.id ?? "" } }
    return partition.references.keys.sorted().filter { name in
      !Beacon.match(sorted(version.references[name]), sorted(lists[name]))
    }
  }
}

/// A saved object that is to be written, unless a client has changed the object since.
package struct Replacement {
  /// What it may take the place of.
  package enum Scope {
    /// Only itself, after a run has written it without its references.
    case unfinished
    /// A delete on all replicas.
    case absence
    /// These versions; some replicas may also lack the object.
    case versions([SavedObject])
  }

  let object: SavedObject
  private let scope: Scope

  package init(_ object: SavedObject, of scope: Scope) {
    self.object = object
    self.scope = scope
  }

  /// Whether the replicas have nothing but what may be replaced.
  func isAllowed(over found: [StoredObject?]) -> Bool {
    let held: [StoredObject] = found.compactMap { $0 }
    // A batch sets both times, so an edited object without references is a client's.
    let areUnfinished: Bool = found.allSatisfy { version in
      guard let version else { return false }
      return object.differences(in: version).isEmpty
        || object.isUnfinished(as: version) && !(version.isEdited && version.references.isEmpty)
    }
    switch scope {
    case .absence: return held.isEmpty || areUnfinished
    case .unfinished:
      return areUnfinished && held.contains { $0.updated > object.stored.updated }
    case .versions(let saved):
      return !held.isEmpty
        && held.allSatisfy { version in
          object.isUnfinished(as: version) || saved.contains { $0.differences(in: version).isEmpty }
        }
    }
  }
}
