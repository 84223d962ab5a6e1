import Basics
import Redaction

/// Redacts every string in a part file's JSON, except the names and paths used for merging.
///
/// Pseudonyms are unnumbered (`<password>`), because each part would number them differently.
package struct PartRedaction {
  private var redactor = Redactor(isNumbered: false)

  package init(_ intake: EvidenceIntake? = nil) {
    intake?.learn(into: &redactor)
  }

  /// Returns the redacted JSON; a first pass learns passwords that other strings repeat unlabelled.
  mutating func redacted(_ json: [UInt8]) -> [UInt8] {
    _ = hidden(json)
    return hidden(json)
  }

  /// Keys whose values are names, paths and words of the program.
  private static let kept: Set<String> = [
    "path", "paths", "source", "sources", "service", "container", "name", "id", "ids", "signatures",
    "products", "stated", "severity", "patterns", "format", "formats", "level", "levels",
    "versions",
  ]

  private mutating func hidden(_ json: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(json.count)
    // The last key is that of a value, also of each text of a list.
    var key = ""
    // The name of the capture whose value comes next.
    var name = ""
    var index = 0
    while index < json.count {
      guard json[index] == UInt8(ascii: "\"") else {
        let isBytes = json[index] == UInt8(ascii: "[") && (key == "text" || key == "sample")
        let end = isBytes ? Self.endOfNumbers(json, index + 1) : nil
        if let end {
          result += hidden(numbers: json[(index + 1)..<end])
          index = end + 1
        } else {
          result.append(json[index])
          index += 1
        }
        continue
      }
      let end = JSONTexts.closingQuote(in: json, from: index + 1)
      let raw = json[(index + 1)..<end]
      index = min(end + 1, json.count)
      if index < json.count, json[index] == UInt8(ascii: ":") {
        key = String(decoding: raw, as: UTF8.self)
        result += [UInt8(ascii: "\"")] + raw + [UInt8(ascii: "\"")]
        continue
      }
      if key == "name" { name = String(decoding: raw, as: UTF8.self) }
      let isKept = Self.kept.contains(key) || raw.isEmpty
      let text = isKept ? Array(raw) : hidden(raw, named: key == "value" ? name : key)
      result += [UInt8(ascii: "\"")] + text + [UInt8(ascii: "\"")]
    }
    return result
  }

  /// Redacts a raw JSON string.
  ///
  /// Pseudonyms hold nothing that would have to be escaped, and an escaped quote is read as one.
  private mutating func hidden(_ raw: ArraySlice<UInt8>, named name: String) -> [UInt8] {
    let text = String(decoding: raw, as: UTF8.self)
    let shown = redactor.redact(text)
    guard shown == text else { return Array(shown.utf8) }
    let marked = redactor.redact("\(name)=\(text)")
    return Array(marked.utf8.dropFirst(name.utf8.count + 1))
  }

  /// Redacts a text that is stored as bytes (`99,97,110`), because a cut may split a character.
  private mutating func hidden(numbers: ArraySlice<UInt8>) -> [UInt8] {
    let bytes = numbers.split(separator: UInt8(ascii: ",")).compactMap {
      UInt8(String(decoding: $0, as: UTF8.self))
    }
    let text = String(decoding: bytes, as: UTF8.self)
    let shown = redactor.redact(text)
    let list =
      shown == text
      ? Array(numbers) : Array(shown.utf8.map(String.init).joined(separator: ",").utf8)
    return [UInt8(ascii: "[")] + list + [UInt8(ascii: "]")]
  }

  /// Where a list that holds nothing but numbers ends; nil for others and for an empty one.
  private static func endOfNumbers(_ json: [UInt8], _ start: Int) -> Int? {
    var index = start
    while index < json.count,
      json[index].isDigit || json[index] == UInt8(ascii: ",")
    {
      index += 1
    }
    return index > start && index < json.count && json[index] == UInt8(ascii: "]") ? index : nil
  }
}
