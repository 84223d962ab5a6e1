import Basics
import JSON
import Weaviate

/// One object of a collection, as its server lists it with `include=vector`.
struct StoredObject: Equatable, Sendable {
  /// In lower case, as servers write it.
  var id: String
  /// Milliseconds since 1970.
  var updated = 0
  private var created: Int?
  /// The JSON text of each property that is no reference.
  var values: [String: ArraySlice<UInt8>] = [:]
  /// The JSON text of each property that only the target's collection has.
  var ownValues: [String: ArraySlice<UInt8>] = [:]
  /// The list of each reference property; one that was never written has no entry.
  var references: [String: [Beacon]] = [:]
  /// The JSON text of each vector.
  var vectors: [String: ArraySlice<UInt8>] = [:]
  /// Whether it still has a vector whose index was dropped; that one is not in `vectors`.
  var hasDroppedVector = false

  /// Whether it was changed after it was written as a whole, which sets both times.
  var isEdited: Bool { created.map { $0 < updated } ?? false }

  /// The key in `vectors` of the vector without a name.
  static let unnamedVector = ""

  /// The objects of one page (`/v1/objects?class=…`); nil for a response of another shape.
  static func page(_ body: [UInt8], in partition: CopyPartition) -> [StoredObject]? {
    let list = JSONPieces(body).members?.first { $0.name == "objects" }?.value.elements
    guard let list else { return nil }
    let objects = list.compactMap { StoredObject($0, in: partition) }
    return objects.count == list.count ? objects : nil
  }

  /// Nil without an id that is safe in a path.
  init?(_ text: JSONPieces, in partition: CopyPartition) {
    guard let members = text.members,
      let id = members.first(where: { $0.name == "id" })?.value.plain, Self.isID(id)
    else { return nil }
    self.id = id.lowercased()
    for (name, value) in members where !value.isNull {
      switch name {
      case "lastUpdateTimeUnix": updated = value.plain.flatMap { Int($0) } ?? 0
      case "creationTimeUnix": created = value.plain.flatMap { Int($0) }
      case "properties": readProperties(value, partition)
      case "vector": readVector(Self.unnamedVector, value, partition)
      case "vectors":
        for (name, vector) in value.members ?? [] { readVector(name, vector, partition) }
      default: break
      }
    }
  }

  private mutating func readProperties(_ text: JSONPieces, _ partition: CopyPartition) {
    for (name, value) in text.members ?? [] where !value.isNull {
      if partition.ownProperties.contains(name) {
        ownValues[name] = value.bytes
      } else if partition.references[name] == nil {
        values[name] = value.bytes
      } else {
        references[name] = (JSONValue(value.bytes)?.elements ?? [])
          .compactMap { $0["beacon"]?.string.map(Beacon.init) }
      }
    }
  }

  private mutating func readVector(_ name: String, _ text: JSONPieces, _ partition: CopyPartition) {
    guard !text.isNull, !text.bytes.elementsEqual("[]".utf8) else { return }
    if partition.droppedVectors.contains(name) {
      hasDroppedVector = true
    } else {
      vectors[name] = text.bytes
    }
  }

  /// Whether a text has the length and the characters of a UUID.
  static func isID(_ text: String) -> Bool {
    text.utf8.count == 36
      && text.utf8.allSatisfy { byte in
        byte.isHexDigit || byte == 0x2d
      }
  }

  // MARK: Comparing

  /// The latest of some versions; a repair can leave a replica with that time and only a part.
  static func newest(of versions: [StoredObject]) -> StoredObject? {
    versions.max { ($0.updated, $0.partCount) < ($1.updated, $1.partCount) }
  }

  private var partCount: Int { values.count + references.count + vectors.count }

  /// Whether its collection has named vectors, and it shows none.
  func lacksNamedVectors(in partition: CopyPartition) -> Bool {
    !partition.namedVectors.isEmpty && partition.namedVectors.isDisjoint(with: vectors.keys)
  }

  /// Whether both have the same properties, vectors and references, whatever their times are.
  func hasSameContent(as other: StoredObject) -> Bool {
    let lists: Set<String> = Set(references.keys).union(other.references.keys)
    return differences(from: other).isEmpty && other.differences(from: self).isEmpty
      && lists.allSatisfy { Beacon.match(references[$0] ?? [], other.references[$0] ?? []) }
  }

  /// The names of the properties and vectors of `original` that this object lacks.
  ///
  /// References are not compared, nor is a vector that only this object has.
  func differences(from original: StoredObject, ignoring ignored: Set<String> = []) -> [String] {
    let properties = Set(values.keys).union(original.values.keys)
      .filter { !Self.isEqual(values[$0], original.values[$0]) }
      .union(original.ownValues.filter { !Self.isEqual(ownValues[$0.key], $0.value) }.keys)
    let names = original.vectors.keys
      .filter { !ignored.contains($0) && !Self.isEqual(vectors[$0], original.vectors[$0]) }
    return properties.sorted().map { "property \($0)" }
      + names.sorted().map(Self.label(ofVector:))
  }

  /// A vector's name in a report.
  static func label(ofVector name: String) -> String {
    name == unnamedVector ? "the vector" : "vector \(name)"
  }

  /// Whether two texts are the same value; they are parsed only if their bytes differ.
  private static func isEqual(_ left: ArraySlice<UInt8>?, _ right: ArraySlice<UInt8>?) -> Bool {
    if left == right { return true }
    guard let left, let right, let value = JSONValue(left) else { return false }
    return value == JSONValue(right)
  }
}
