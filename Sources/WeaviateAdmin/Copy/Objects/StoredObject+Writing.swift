import JSON

extension StoredObject {
  /// The body of a batch that writes the objects with their ids.
  static func batch(_ objects: [StoredObject], in partition: CopyPartition) -> String {
    let list = objects.map { $0.text(in: partition) }.joined(separator: ",")
    return "{\"objects\":[\(list)]}"
  }

  /// The JSON text of a list of references.
  static func list(_ beacons: [Beacon]) -> String {
    let list = JSONValue.array(beacons.map { .object(["beacon": .string($0.text)]) })
    return String(decoding: list.bytes, as: UTF8.self)
  }

  /// The object without its references, which may point to objects that come later.
  var withoutReferences: StoredObject {
    var object = self
    object.references = [:]
    return object
  }

  private func text(in partition: CopyPartition) -> String {
    var members = ["class": "\"\(partition.collection)\"", "id": "\"\(id)\""]
    members["tenant"] = partition.tenant.map { "\"\($0)\"" }
    members["properties"] = Self.object(
      values.mapValues(Self.clampingIntegers).merging(references.mapValues(Self.list)) { $1 })
    var named = vectors.mapValues { String(decoding: $0, as: UTF8.self) }
    members["vector"] = named.removeValue(forKey: Self.unnamedVector)
    if !named.isEmpty { members["vectors"] = Self.object(named) }
    return Self.object(members)
  }

  /// The names are written as they were read, with their escapes.
  private static func object(_ members: [String: String]) -> String {
    let list = members.sorted { $0.key < $1.key }.map { "\"\($0.key)\":\($0.value)" }
    return "{\(list.joined(separator: ","))}"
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
