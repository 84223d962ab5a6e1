import BuiltInPatterns
package import YAML

/// The YAML text of one signature.
package struct SignatureFile: Sendable {
  /// The path for messages.
  package var path: String { document == nil ? place : "Patterns/\(place).yaml" }
  /// The path, or the id of a built-in file: to make paths that nobody asks for takes time.
  private let place: String
  package var id: String
  private let source: Source

  private enum Source {
    case read([UInt8])
    case builtIn(BuiltInPatterns.File)
  }

  /// The same text, parsed when the program was built; nil for one that was read.
  package let document: PackedYAML?

  package init(path: String, id: String, bytes: [UInt8]) {
    place = path
    self.id = id
    source = .read(bytes)
    document = nil
  }

  init(_ file: BuiltInPatterns.File) {
    place = file.id
    id = file.id
    source = .builtIn(file)
    document = file.document
  }

  package var bytes: [UInt8] { withBytes { Array($0) } }

  /// Lends the text.
  func withBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
    switch source {
    case .read(let bytes): bytes.withUnsafeBytes(body)
    case .builtIn(let file): file.source.withScalar(body)
    }
  }

  /// Larger files are refused: a signature is a page of text.
  static let maxBytes = 256 << 10

  /// What the file says; all that is wrong with it is in `problems`.
  ///
  /// - Returns: The signature, or nil when it lacks what every signature must have.
  package func read(problems: inout [PatternProblem]) -> Signature? {
    do {
      var reader = SignatureReader(file: self, root: try root(of: bytes))
      let signature = reader.read()
      problems += reader.problems
      return signature
    } catch {
      problems.append(error)
      return nil
    }
  }

  /// The signature, as much of it as is wanted; nil, and what is wrong, where it cannot be read.
  func read(
    _ extent: SignatureLibrary.Extent, problems: inout [PatternProblem]
  ) -> Signature? {
    extent == .whole ? read(problems: &problems) : readForMatching(problems: &problems)
  }

  /// As `read`, but for a sound file the prose is read when it is first asked for.
  ///
  /// A file in which anything is wrong, as far as that is seen without its prose, and one that is
  /// written in an unusual way are read whole at once.
  func readForMatching(problems: inout [PatternProblem]) -> Signature? {
    if let document {
      var reader = SignatureReader(file: self, root: document.node(leavingOut: Self.packedProse))
      return reader.read(proseLater: Lazy { prose })
    }
    let bytes = bytes
    guard bytes.count <= Self.maxBytes,
      let excerpt = YAMLExcerpt(bytes, leavingOut: Self.proseKeys),
      let root = try? root(of: excerpt.text)
    else { return read(problems: &problems) }
    var reader = SignatureReader(file: self, root: root)
    let signature = reader.read(proseLater: Lazy { prose })
    return reader.problems.isEmpty ? signature : read(problems: &problems)
  }

  private static let proseKeys = [
    YAMLExcerpt.Key("examples", isRequired: true), YAMLExcerpt.Key("source", isRequired: true),
    YAMLExcerpt.Key("title", isRequired: true), YAMLExcerpt.Key("proves"),
    YAMLExcerpt.Key("proves-not"), YAMLExcerpt.Key("also"),
  ]

  private static let packedProse: [StaticString] = [
    "examples", "source", "title", "proves", "proves-not", "also",
  ]

  /// What of the file is not for matching; of one that cannot be read, its id as the title.
  private var prose: Signature.Prose {
    guard let root = try? document?.node() ?? root(of: bytes) else {
      return Signature.Prose(title: id)
    }
    var reader = SignatureReader(file: self, root: root)
    return reader.readProse()
  }

  private func root(of text: [UInt8]) throws(PatternProblem) -> YAMLNode {
    let documents: [YAMLNode]
    do {
      documents = try YAMLStream(text, limits: Self.limits).documents
    } catch {
      throw problem(error.line, error.message)
    }
    guard documents.count == 1, let only = documents.first else {
      throw problem(1, "a signature file holds one YAML document")
    }
    return only
  }

  func problem(_ line: Int, _ message: String) -> PatternProblem {
    PatternProblem(path: path, line: line, message: message)
  }

  private static var limits: YAMLStream.Limits {
    var limits = YAMLStream.Limits()
    limits.bytes = maxBytes
    limits.depth = 16
    limits.nodes = 10_000
    return limits
  }
}
