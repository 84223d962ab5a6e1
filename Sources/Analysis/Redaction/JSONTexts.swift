import JSON

/// Transforms the strings of a JSON document and keeps it valid.
package enum JSONTexts {
  /// Whether an output is a JSON object or list.
  package static func isDocument(_ output: String) -> Bool {
    output.first == "{" || output.first == "["
  }

  /// Returns the document with each string transformed and all other bytes unchanged.
  package static func changed(_ document: String, _ change: (String) -> String) -> String {
    let bytes = Array(document.utf8)
    var result: [UInt8] = []
    result.reserveCapacity(bytes.count)
    var index = 0
    while index < bytes.count {
      guard bytes[index] == UInt8(ascii: "\"") else {
        result.append(bytes[index])
        index += 1
        continue
      }
      let end = min(closingQuote(in: bytes, from: index + 1) + 1, bytes.count)
      result += changed(Array(bytes[index..<end]), change)
      index = end
    }
    return String(decoding: result, as: UTF8.self)
  }

  /// The index of the quote that ends a string, or the end of the document.
  static func closingQuote(in json: [UInt8], from start: Int) -> Int {
    var index = start
    while index < json.count, json[index] != UInt8(ascii: "\"") {
      index += json[index] == UInt8(ascii: "\\") ? 2 : 1
    }
    return min(index, json.count)
  }

  private static func changed(_ literal: [UInt8], _ change: (String) -> String) -> [UInt8] {
    guard let text = JSONValue(literal)?.string else { return literal }
    let new = change(text)
    return new == text ? literal : JSONValue.string(new).bytes
  }
}
