/// Finds where the values of a JSON text stand, without reading what is inside.
///
/// An object of a page goes into a batch as its server wrote it: no number is rounded, and a
/// vector of thousands of numbers costs one walk over its bytes. Whether a piece is sound JSON is
/// for the server to say that gets it; nesting costs no stack.
struct JSONPieces {
  let bytes: ArraySlice<UInt8>

  init(_ bytes: some Collection<UInt8>) {
    self.bytes = Array(bytes)[...]
  }

  private init(slice: ArraySlice<UInt8>) {
    bytes = slice
  }

  /// The members of an object in their order; nil for anything else.
  var members: [(name: String, value: JSONPieces)]? {
    var result: [(name: String, value: JSONPieces)] = []
    let isObject = walk(from: UInt8(ascii: "{"), to: UInt8(ascii: "}")) { place in
      guard let end = endOfString(place) else { return nil }
      let name = bytes[(place + 1)..<(end - 1)]
      let colon = afterBlanks(end)
      guard colon < bytes.endIndex, bytes[colon] == UInt8(ascii: ":") else { return nil }
      let start = afterBlanks(colon + 1)
      guard let next = endOfValue(start) else { return nil }
      result.append((String(decoding: name, as: UTF8.self), JSONPieces(slice: bytes[start..<next])))
      return next
    }
    return isObject ? result : nil
  }

  /// The elements of an array; nil for anything else.
  var elements: [JSONPieces]? {
    var result: [JSONPieces] = []
    let isArray = walk(from: UInt8(ascii: "["), to: UInt8(ascii: "]")) { place in
      guard let next = endOfValue(place) else { return nil }
      result.append(JSONPieces(slice: bytes[place..<next]))
      return next
    }
    return isArray ? result : nil
  }

  /// The text of a string without escapes, or of a number; nil for anything else.
  var plain: String? {
    guard let first = bytes.first else { return nil }
    if first == UInt8(ascii: "\"") {
      let text = bytes.dropFirst().dropLast()
      return text.contains(UInt8(ascii: "\\")) ? nil : String(decoding: text, as: UTF8.self)
    }
    return (0x30...0x39).contains(first) ? String(decoding: bytes, as: UTF8.self) : nil
  }

  var isNull: Bool { bytes.elementsEqual("null".utf8) }

  // MARK: Walking

  /// Gives the start of each item to `take`, which says where the item ends.
  private func walk(from open: UInt8, to close: UInt8, _ take: (Int) -> Int?) -> Bool {
    var place = afterBlanks(bytes.startIndex)
    guard place < bytes.endIndex, bytes[place] == open else { return false }
    place = afterBlanks(place + 1)
    if place < bytes.endIndex, bytes[place] == close { return true }
    while place < bytes.endIndex {
      guard let end = take(place) else { return false }
      place = afterBlanks(end)
      guard place < bytes.endIndex else { return false }
      if bytes[place] == close { return true }
      guard bytes[place] == UInt8(ascii: ",") else { return false }
      place = afterBlanks(place + 1)
    }
    return false
  }

  private func afterBlanks(_ start: Int) -> Int {
    var place = start
    while place < bytes.endIndex, [0x20, 0x09, 0x0a, 0x0d].contains(bytes[place]) { place += 1 }
    return place
  }

  private func endOfString(_ start: Int) -> Int? {
    guard start < bytes.endIndex, bytes[start] == UInt8(ascii: "\"") else { return nil }
    var place = start + 1
    while place < bytes.endIndex {
      switch bytes[place] {
      case UInt8(ascii: "\""): return place + 1
      case UInt8(ascii: "\\"): place += 2
      default: place += 1
      }
    }
    return nil
  }

  private func endOfValue(_ start: Int) -> Int? {
    var place = start
    var depth = 0
    while place < bytes.endIndex {
      switch bytes[place] {
      case UInt8(ascii: "\""):
        guard let end = endOfString(place) else { return nil }
        place = end
        if depth == 0 { return place }
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        depth += 1
        place += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        // The end of what the value stands in.
        if depth == 0 { return place > start ? place : nil }
        depth -= 1
        place += 1
        if depth == 0 { return place }
      case UInt8(ascii: ","), 0x20, 0x09, 0x0a, 0x0d:
        if depth == 0 { return place > start ? place : nil }
        place += 1
      default: place += 1
      }
    }
    return depth == 0 && place > start ? place : nil
  }
}
