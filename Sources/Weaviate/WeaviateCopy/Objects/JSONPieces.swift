import Basics

/// Finds the byte ranges of the values in a JSON text without parsing them.
///
/// An object is copied into a batch as its server wrote it: no number is rounded, and a long vector
/// costs one pass over its bytes. The receiving server validates the JSON. Nesting uses no stack.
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
    let isObject = scan(from: UInt8(ascii: "{"), to: UInt8(ascii: "}")) { index in
      guard let end = endOfString(index) else { return nil }
      let name = bytes[(index + 1)..<(end - 1)]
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
    let isArray = scan(from: UInt8(ascii: "["), to: UInt8(ascii: "]")) { index in
      guard let next = endOfValue(index) else { return nil }
      result.append(JSONPieces(slice: bytes[index..<next]))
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
    return first.isDigit ? String(decoding: bytes, as: UTF8.self) : nil
  }

  var isNull: Bool { bytes.elementsEqual("null".utf8) }

  // MARK: Scanning

  /// Calls `item` with the start of each item; it returns the item's end.
  private func scan(from open: UInt8, to close: UInt8, _ item: (Int) -> Int?) -> Bool {
    var index = afterBlanks(bytes.startIndex)
    guard index < bytes.endIndex, bytes[index] == open else { return false }
    index = afterBlanks(index + 1)
    if index < bytes.endIndex, bytes[index] == close { return true }
    while index < bytes.endIndex {
      guard let end = item(index) else { return false }
      index = afterBlanks(end)
      guard index < bytes.endIndex else { return false }
      if bytes[index] == close { return true }
      guard bytes[index] == UInt8(ascii: ",") else { return false }
      index = afterBlanks(index + 1)
    }
    return false
  }

  private func afterBlanks(_ start: Int) -> Int {
    var index = start
    while index < bytes.endIndex, [0x20, 0x09, 0x0a, 0x0d].contains(bytes[index]) { index += 1 }
    return index
  }

  private func endOfString(_ start: Int) -> Int? {
    guard start < bytes.endIndex, bytes[start] == UInt8(ascii: "\"") else { return nil }
    var index = start + 1
    while index < bytes.endIndex {
      switch bytes[index] {
      case UInt8(ascii: "\""): return index + 1
      case UInt8(ascii: "\\"): index += 2
      default: index += 1
      }
    }
    return nil
  }

  private func endOfValue(_ start: Int) -> Int? {
    var index = start
    var depth = 0
    while index < bytes.endIndex {
      switch bytes[index] {
      case UInt8(ascii: "\""):
        guard let end = endOfString(index) else { return nil }
        index = end
        if depth == 0 { return index }
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        depth += 1
        index += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        // The end of the enclosing object or array.
        if depth == 0 { return index > start ? index : nil }
        depth -= 1
        index += 1
        if depth == 0 { return index }
      case UInt8(ascii: ","), 0x20, 0x09, 0x0a, 0x0d:
        if depth == 0 { return index > start ? index : nil }
        index += 1
      default: index += 1
      }
    }
    return depth == 0 && index > start ? index : nil
  }
}
