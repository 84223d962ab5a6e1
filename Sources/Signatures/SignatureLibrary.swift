import YAML

/// All signatures of one or more `Patterns` folders.
package struct SignatureLibrary: Sendable {
  /// Sorted by id.
  let listed: [ListedSignature]
  /// The files of the causes, which the Diagnosis module reads, sorted by id.
  package let causeFiles: [SignatureFile]
  /// How products and all programs word their failures, sorted by id.
  package let knowledgeFiles: [SignatureFile]
  /// All that is wrong with the files; a signature with a problem may still be in `signatures`.
  package let problems: [PatternProblem]
  /// What a later folder replaced, as `later path replaces earlier path`.
  package let replacements: [String]
  /// 16 hexadecimal digits that change when any file's id or content does.
  package var digest: String { deferredDigest.value }
  private let deferredDigest: Lazy<String>

  /// How much of the files is read at once.
  package enum Extent: Sendable {
    /// Everything, with all that is wrong.
    case whole
    /// What matching needs; a built-in signature, and the prose of any, when it is asked for. What is
    /// wrong there is left to the check.
    case matching
  }

  /// Reads folders in turn; a file of a later one replaces that of the same id.
  package init(folders: [String], _ extent: Extent = .whole) {
    self.init(folders.map { PatternFolder($0) }, extent)
  }

  /// Joins folders that were read, in turn.
  package init(_ folders: [PatternFolder], _ extent: Extent = .whole) {
    var problems = folders.flatMap(\.problems)
    var replacements: [String] = []
    let files = Self.join(folders.map(\.signatures), &replacements)
    let causes = Self.join(folders.map(\.causes), &replacements)
    knowledgeFiles = Self.join(folders.map(\.speech), &replacements)
    let read = Parallel.map(files, inOneRun: files.last?.document != nil) { file in
      var problems: [PatternProblem] = []
      if extent == .matching, let document = file.document {
        return (Optional(ListedSignature(file, document)), problems)
      }
      return (file.read(extent, problems: &problems).map(ListedSignature.init), problems)
    }
    listed = read.compactMap(\.0)
    problems += read.flatMap(\.1)
    causeFiles = causes
    self.problems = problems.sorted()
    self.replacements = replacements
    deferredDigest = Lazy { [knowledgeFiles] in
      ContentHash((files + causes + knowledgeFiles).map { ContentHash($0) }).digits
    }
  }

  /// The `knowledgeFiles` of some folders, without reading their signatures.
  package static func knowledgeFiles(in folders: [PatternFolder]) -> [SignatureFile] {
    var replacements: [String] = []
    return join(folders.map(\.speech), &replacements)
  }

  /// All, sorted by id; this reads those that no line has needed yet.
  package var signatures: [Signature] { listed.map(\.compiled.signature) }

  /// The ids of all, in their order.
  package var ids: [String] { listed.map(\.id) }

  /// The signature of an id.
  package func signature(_ id: String) -> Signature? {
    listed.first { $0.id == id }?.compiled.signature
  }

  /// What each line shows to be over: signature id → ids, and prefixes as `prefix/*`, of findings.
  package var endings: [String: [String]] {
    Dictionary(listed.filter { !$0.ends.isEmpty }.map { ($0.id, $0.ends) }, uniquingKeysWith: +)
  }

  private static func join(
    _ folders: [[SignatureFile]], _ replacements: inout [String]
  ) -> [SignatureFile] {
    let all = folders.count == 1 ? folders[0] : folders.flatMap { $0 }
    // The usual case, one folder, is in order and without repetition.
    if zip(all, all.dropFirst()).allSatisfy({ $0.id < $1.id }) { return all }
    var byID: [String: SignatureFile] = [:]
    for file in all {
      if let earlier = byID.updateValue(file, forKey: file.id) {
        replacements.append("\(file.path) replaces \(earlier.path)")
      }
    }
    return byID.values.sorted { $0.id < $1.id }
  }
}
