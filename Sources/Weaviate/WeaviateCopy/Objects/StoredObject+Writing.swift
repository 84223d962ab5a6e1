import JSON

extension StoredObject {
  /// The body of a batch that writes the objects with their ids.
  static func batch(_ objects: [StoredObject], in partition: CopyPartition) -> String {
    JSONOutput.members(["objects": .array(objects.map { $0.output(in: partition) })]).line
  }

  /// The body that creates the object with its id.
  func body(in partition: CopyPartition) -> String { output(in: partition).line }

  /// The JSON text of a list of references.
  static func list(_ beacons: [Beacon]) -> String {
    JSONOutput.array(beacons.map { .members(["beacon": .string($0.text)]) }).line
  }

  /// The object without its references, which may point to objects that come later.
  var withoutReferences: StoredObject {
    var object = self
    object.references = [:]
    return object
  }

  private func output(in partition: CopyPartition) -> JSONOutput {
    var members: [String: JSONOutput] = ["class": .string(partition.collection), "id": .string(id)]
    members["tenant"] = partition.tenant.map(JSONOutput.string)
    members["properties"] = Self.verbatimObject(
      values.merging(ownValues) { $1 }.mapValues(Self.clampingIntegers)
        .merging(references.mapValues(Self.list)) { $1 })
    var named = vectors.mapValues { String(decoding: $0, as: UTF8.self) }
    members["vector"] = named.removeValue(forKey: Self.unnamedVector).map(JSONOutput.verbatim)
    if !named.isEmpty { members["vectors"] = Self.verbatimObject(named) }
    return .object(members.sorted { $0.key < $1.key })
  }

  /// Joins members as they were read; the writer would escape the escapes in their names again.
  private static func verbatimObject(_ members: [String: String]) -> JSONOutput {
    let list = members.sorted { $0.key < $1.key }.map { "\"\($0.key)\":\($0.value)" }
    return .verbatim("{\(list.joined(separator: ","))}")
  }

  /// 2^63 as a server lists it: it rounds the largest integers, and then refuses its own number.
  private static let roundedLimit = Array("9223372036854776000".utf8)

  /// A value with the nearest 64-bit integer in place of each rounded limit.
  private static func clampingIntegers(_ value: ArraySlice<UInt8>) -> String {
    guard value.first != UInt8(ascii: "\""), value.count >= roundedLimit.count else {
      return String(decoding: value, as: UTF8.self)
    }
    var result: [UInt8] = []
    var rest = value
    while let first = rest.first {
      var length = rest.prefix { "+-.0123456789eE".utf8.contains($0) }.count
      if first == UInt8(ascii: "\"") {
        length = 1
        while let byte = rest.dropFirst(length).first {
          length += byte == UInt8(ascii: "\\") ? 2 : 1
          if byte == UInt8(ascii: "\"") { break }
        }
      }
      let token = rest.prefix(max(1, length))
      let isNegative = first == UInt8(ascii: "-")
      if token.dropFirst(isNegative ? 1 : 0).elementsEqual(roundedLimit) {
        result += String(isNegative ? Int64.min : Int64.max).utf8
      } else {
        result += token
      }
      rest = rest.dropFirst(token.count)
    }
    return String(decoding: result, as: UTF8.self)
  }
}
