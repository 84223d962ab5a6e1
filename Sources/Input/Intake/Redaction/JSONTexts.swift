import JSON
import Redaction

/// Transforms the strings of a JSON document and keeps it valid.
package enum JSONTexts {
  /// Whether an output is a JSON object or list.
  package static func isDocument(_ output: String) -> Bool {
    output.first == "{" || output.first == "["
  }

  /// The strings of a document with their quotes, keys included, in order.
  static func literals(in json: [UInt8]) -> [Range<Int>] {
    var (ranges, index): ([Range<Int>], Int) = ([], 0)
    while let start = json[index...].firstIndex(of: UInt8(ascii: "\"")) {
      index = start + 1
      while index < json.count, json[index] != UInt8(ascii: "\"") {
        index += json[index] == UInt8(ascii: "\\") ? 2 : 1
      }
      index = min(index + 1, json.count)
      ranges.append(start..<index)
    }
    return ranges
  }

  /// Returns the document with each string transformed and all other bytes unchanged.
  package static func changed(_ document: String, _ change: (String) -> String) -> String {
    let json = Array(document.utf8)
    let changes = literals(in: json).compactMap { range -> (Range<Int>, String)? in
      guard let text = JSONValue(json[range])?.string, case let new = change(text), new != text
      else { return nil }
      return (range, JSONValue.string(new).line)
    }
    return String(decoding: json.replacing(ranges: changes), as: UTF8.self)
  }
}
