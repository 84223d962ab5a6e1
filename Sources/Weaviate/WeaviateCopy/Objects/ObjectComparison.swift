/// Compares the properties, vectors and references of the objects of one partition.
struct ObjectComparison {
  let resolver: ReferenceResolver
  private(set) var tally = CopyTally()

  /// Counts the objects, and names those that the target does not have in their newest version.
  mutating func compare(_ objects: [ObjectVersions]) throws(CopyError) {
    for object in objects {
      tally.compared += 1
      if object.newest.hasDroppedVector { tally.droppedVectors += 1 }
      let label = resolver.partition.label(object.id)
      if let difference = try difference(object) {
        tally.different += 1
        if object.isUndecided { tally.undecided += 1 }
        tally.addSample(label, difference)
      } else if !object.extraVectors.isEmpty {
        let names = object.extraVectors.map(StoredObject.label(ofVector:)).joined(separator: ", ")
        tally.extraVectors += 1
        tally.addSample(
          label, "only the target has \(names); it stays, so remove it there if it is outdated")
      }
    }
  }

  private mutating func difference(_ object: ObjectVersions) throws(CopyError) -> String? {
    guard let target = object.target else {
      tally.absent += 1
      tally.outdated += 1
      return "the target does not have it"
    }
    var lists: [String] = []
    for property in object.differentLists {
      let list = object.newest.references[property] ?? []
      let existing = try resolver.withoutDangling(list, of: property)
      if Beacon.match(existing, target.references[property] ?? []) {
        tally.danglingReferences += list.count - existing.count
      } else {
        lists.append("references \(property)")
      }
    }
    let parts = target.differences(from: object.newest) + lists
    guard !parts.isEmpty else { return nil }
    let difference = "differs in \(parts.prefix(5).joined(separator: ", "))"
    if object.hasValues, lists.isEmpty {
      return difference + "; the target recomputed it (ref2vec) from the referenced objects, "
        + "whose vectors changed after the source computed it"
    }
    if object.isReplaceable { tally.outdated += 1 }
    return object.isReplaceable || !object.writableLists.isEmpty
      ? difference : difference + "; the target's version was written later and stays"
  }
}
