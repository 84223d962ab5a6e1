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
    var at = 0
    while at < bytes.count {
      guard bytes[at] == UInt8(ascii: "\"") else {
        result.append(bytes[at])
        at += 1
        continue
      }
      var end = at + 1
      while end < bytes.count, bytes[end] != UInt8(ascii: "\"") {
        end += bytes[end] == UInt8(ascii: "\\") ? 2 : 1
      }
      end = min(end + 1, bytes.count)
      result += changed(Array(bytes[at..<end]), change)
      at = end
    }
    return String(decoding: result, as: UTF8.self)
  }

  private static func changed(_ literal: [UInt8], _ change: (String) -> String) -> [UInt8] {
    guard let text = JSONValue(literal)?.string else {
      return literal
    }
    let new = change(text)
    return new == text ? literal : JSONValue.string(new).bytes
  }
}
