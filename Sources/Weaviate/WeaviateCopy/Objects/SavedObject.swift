package import JSON
import Weaviate

/// An object as a server once returned it, ready to be written to its collection again.
///
/// A server rejects an object that refers to a missing one, so the references are written apart.
package struct SavedObject {
  package let partition: CopyPartition
  /// Its `blobHash` properties; they are left out, since a server would hash the hash.
  package let omittedProperties: [String]
  private var stored: StoredObject

  package var id: String { stored.id }
  package var hasReferences: Bool { stored.references.values.contains { !$0.isEmpty } }
  /// Its element in the body of `/v1/batch/objects`, without references.
  package var batchItem: String { stored.withoutReferences.body(in: partition) }

  /// Nil unless the text is an object of one of these collections.
  package init?(_ text: some Collection<UInt8>, classes: [JSONValue]) {
    let pieces = JSONPieces(text)
    let members: [(name: String, value: JSONPieces)] = pieces.members ?? []
    let tenant: String? = members.first { $0.name == "tenant" }?.value.plain
    guard let name = members.first(where: { $0.name == "class" })?.value.plain,
      NodeQuery.isPlain(name), tenant.map(TenantList.isPlain) ?? true,
      let settings = classes.first(where: { $0["class"]?.string == name })
    else { return nil }
    var partition = CopyPartition(collection: name, tenant: tenant)
    var hashed: [String] = []
    for property in settings["properties"]?.elements ?? [] {
      guard let name = property["name"]?.string else { continue }
      let types: [String] = (property["dataType"]?.elements ?? []).compactMap(\.string)
      if types.first?.first?.isUppercase == true { partition.references[name] = types }
      if types == ["blobHash"] { hashed.append(name) }
    }
    guard var stored = StoredObject(pieces, in: partition) else { return nil }
    omittedProperties = hashed.filter { stored.values.removeValue(forKey: $0) != nil }
    self.partition = partition
    self.stored = stored
  }

  /// Its elements in the body of `/v1/batch/references`.
  package var referenceItems: [String] {
    let start: String = Beacon(collection: partition.collection, id: id).text
    return stored.references.sorted { $0.key < $1.key }.flatMap { property, beacons in
      beacons.map { beacon -> String in
        var item: [String: JSONValue] = [
          "from": .string("\(start)/\(property)"), "to": .string(beacon.text),
        ]
        item["tenant"] = partition.tenant.map(JSONValue.string)
        return JSONValue.object(item).line
      }
    }
  }

  /// The object with only those references that an interrupted write of it has not added.
  ///
  /// `response` is the object as the server has it now. Nil if a client has changed its content.
  package func withReferences(missingIn response: [UInt8]) -> SavedObject? {
    guard let current = StoredObject(JSONPieces(response), in: partition),
      current.differences(from: stored).isEmpty
    else { return nil }
    var rest: SavedObject = self
    rest.stored.references = stored.references.filter { current.references[$0.key] == nil }
    return rest
  }

  /// For each item of a batch, why it was rejected; nil if the response is of another shape.
  package static func failures(inBatchResponse body: [UInt8], count: Int) -> [String?]? {
    BatchResult(body, count: count)?.failures
  }
}
