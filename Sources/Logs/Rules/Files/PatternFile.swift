import BuiltInPatterns
package import YAML

/// One YAML file of a folder of patterns.
package struct PatternFile: Sendable {
  /// The path for messages.
  package let path: String
  /// The path below its folder without `.yaml`.
  package var id: String
  private let source: Lazy<[UInt8]>
  /// The same text, parsed when the program was built.
  private var packed: PackedYAML?
  /// The same for a file of the program itself, whose rules need no check.
  private(set) var builtIn: PackedYAML?

  /// The maximum size of a file.
  static let maxBytes = 1 << 20

  private static let builtInByID = Dictionary(BuiltInPatterns.files.map { ($0.id, $0) }) { $1 }

  package init(path: String, id: String, bytes: [UInt8]) {
    (self.path, self.id, source) = (path, id, Lazy { bytes })
    if let shipped = Self.builtInByID[id], shipped.bytes == bytes { packed = shipped.document }
  }

  init(_ file: BuiltInPatterns.File) {
    (path, id, packed) = ("Patterns/\(file.id).yaml", file.id, file.document)
    builtIn = file.document
    source = Lazy { file.bytes }
  }

  package var bytes: [UInt8] { source.value }

  /// Parses the file, which must have exactly one document.
  package func root() throws(PatternProblem) -> YAMLNode {
    if let packed { return packed.node }
    var limits = YAMLStream.Limits()
    (limits.bytes, limits.depth, limits.nodes) = (Self.maxBytes, 32, 100_000)
    let documents: [YAMLNode]
    do {
      documents = try YAMLStream(bytes, limits: limits).documents
    } catch {
      throw problem(error.line, error.message)
    }
    guard documents.count == 1 else { throw problem(1, "expected one YAML document") }
    return documents[0]
  }

  package func problem(_ line: Int, _ message: String) -> PatternProblem {
    PatternProblem(path: path, line: line, message: message)
  }
}
