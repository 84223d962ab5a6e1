import BuiltInPatterns
import YAML

extension ValueShape {
  /// A whole compose file.
  static let file: ValueShape = named["file"] ?? anything

  /// The keys of one entry of `services`.
  package static var serviceKeys: [String: ValueShape] {
    if case .keys(let known, _) = named["service"] { known } else { [:] }
  }

  /// The shapes that the table uses without defining them.
  private static let basic: [String: ValueShape] = [
    "text": text, "nothing": null, "anything": anything,
    "number": scalar([.number]), "flag": scalar([.flag]),
    "number-or-nothing": scalar([.number, .null]), "scalar": scalar([.number, .flag, .null]),
    "whole": form(.wholeNumber), "duration": form(.duration), "size": form(.size),
    "true-or-false": form(.flag), "container-name": form(.containerName),
  ]

  /// A row with a mistake is missing, and so are those that use it; a test looks for that.
  static let named: [String: ValueShape] = BuiltInPatterns.table("compose-schema")
    .flatMap(\.entries).reduce(into: basic) { named, row in
      named[row.key.text ?? ""] = try? shape(row.value, named)
    }

  struct UnknownShape: Error {}

  static func shape(_ node: YAMLNode, _ named: [String: ValueShape]) throws -> ValueShape {
    if let name = node.text, let shape = named[name] { return shape }
    if !node.items.isEmpty { return either(try node.items.map { try shape($0, named) }) }
    if let item = node["list"] { return list(try shape(item, named)) }
    if let value = node["map"] { return map(try shape(value, named)) }
    if let words = node["word"] { return word(Set(words.texts)) }
    guard let entries = node["keys"]?.entries else { throw UnknownShape() }
    var known: [String: ValueShape] = [:]
    for entry in entries { known[entry.key.text ?? ""] = try shape(entry.value, named) }
    return keys(known, needed: node["needed"]?.texts ?? [])
  }
}
