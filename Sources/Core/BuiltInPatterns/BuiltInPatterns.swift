package import YAML

/// The files of `Patterns/` as they were when the program was built.
///
/// Their contents are in a source file that `pattern-pack` generates during the build.
package enum BuiltInPatterns {
  /// One file.
  package struct File: Sendable {
    /// Its path below `Patterns/` without `.yaml`.
    package let id: String
    /// The original text.
    package var bytes: [UInt8] { BuiltInPatterns.sources[index].withScalar { Array($0) } }
    fileprivate let index: Int
    /// The parsed text.
    package let document: PackedYAML
  }

  /// The original texts; most runs need none, so they are stored apart from the documents.
  fileprivate static let sources = PackedYAML(packedSources).members.map(\.value)

  /// The rows of a file in `Patterns/tables`, which no folder of a user replaces.
  package static func table(_ name: String) -> [YAMLNode] {
    files.last { $0.id == "tables/" + name }?.document.node.items ?? []
  }

  /// A list of `Patterns/tables/words.yaml`.
  package static func words(_ name: String) -> [String] {
    let row = wordLists.first { $0["name"]?.text == name }
    assert(row != nil, "\(name) is not in words.yaml")
    return row?["words"]?.texts ?? []
  }

  private static let wordLists = table("words")

  /// All files, sorted by id.
  package static let files: [File] = PackedYAML(packedDocuments).members.enumerated().map {
    File(id: $1.key, index: $0, document: $1.value)
  }
}
