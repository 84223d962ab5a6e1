import Diagnosis
package import Signatures

/// Checks the pattern files that a user wrote or changed.
///
/// An analysis reads only the parts of a file that it needs, so a mistake in the rest would go unseen.
package enum UserPatterns {
  /// One message for each mistake in the signatures and causes of some folders.
  static func problems(in folders: [PatternFolder]) -> [String] {
    let signatures = changed(folders.flatMap(\.signatures), from: \.signatures)
    var problems: [PatternProblem] = []
    for file in signatures { _ = file.read(problems: &problems) }
    return problems.map(\.description)
      + changed(folders.flatMap(\.causes), from: \.causes).compactMap(problem(ofCause:))
  }

  /// Why a cause file is not accepted; nil where it is.
  package static func problem(ofCause file: SignatureFile) -> String? {
    do {
      _ = try CauseFile.read(file.bytes, id: file.id, path: file.path)
      return nil
    } catch {
      return "\(error)"
    }
  }

  /// The files that were read from disk and are no copies of built-in ones.
  private static func changed(
    _ files: [SignatureFile], from kind: (PatternFolder) -> [SignatureFile]
  ) -> [SignatureFile] {
    let read = files.filter { $0.document == nil }
    guard !read.isEmpty else { return [] }
    let builtIn = Dictionary(kind(.builtIn).map { ($0.id, $0) }) { first, _ in first }
    return read.filter { builtIn[$0.id]?.bytes != $0.bytes }
  }

  /// Messages without repetitions, in their order.
  package static func distinct(_ messages: [String]) -> [String] {
    var seen: Set<String> = []
    return messages.filter { seen.insert($0).inserted }
  }
}
