/// Compares the properties, vectors and references of the objects of one partition.
struct ObjectComparison {
  let resolver: ReferenceResolver
  private(set) var tally = CopyTally()

  /// Counts the objects, and names those that the target does not have in their newest version.
  mutating func compare(_ objects: [ObjectVersions]) throws(CopyError) {
    for object in objects {
      tally.compared += 1
      if object.newest.hasDroppedVector { tally.droppedVectors += 1 }
      guard let difference = try difference(object) else { continue }
      tally.different += 1
      tally.addSample(resolver.partition.label(object.id), difference)
    }
  }

  private mutating func difference(_ object: ObjectVersions) throws(CopyError) -> String? {
    guard let target = object.target else { return "the target does not have it" }
    var parts = target.differences(from: object.newest)
    for property in object.differentLists {
      let list = object.newest.references[property] ?? []
      let existing = try resolver.withoutDangling(list, of: property)
      if Beacon.match(existing, target.references[property] ?? []) {
        tally.danglingReferences += list.count - existing.count
      } else {
        parts.append("references \(property)")
      }
    }
    guard !parts.isEmpty else { return nil }
    return "differs in \(parts.prefix(5).joined(separator: ", "))"
      + (object.isReplaceable ? "" : "; the target's version was written later and stays")
  }
}
