import Analysis
import Failures
import Signatures

/// `logtriage patterns check`.
enum PatternsCheck {
  /// Checks a folder, or one file or subfolder of it beside all others.
  ///
  /// - Parameters:
  ///   - path: What to check; of a file below a folder named `Patterns` all of that folder is read,
  ///     and only its own problems are told. Without one the built-in patterns are checked.
  ///   - added: Folders whose files come on top.
  /// - Returns: The problems as text; status 1 when there are any.
  static func run(_ path: String?, _ added: [String]) -> CommandLineProgram.Outcome {
    let root = path.map(root)
    let base = root.map { PatternFolder($0) } ?? .builtIn
    let library = SignatureLibrary([base] + added.map { PatternFolder($0) })
    let knowledge = TriageKnowledge.failures(library.knowledgeFiles)
    let all =
      SignatureCheck(library).problems.map(\.description) + causeProblems(library)
      + knowledge.problems.map(\.description)
    let problems = all.filter { root == path || $0.hasPrefix(path ?? "") }
    let lines = problems.map { "\($0)\n" }.joined()
    let products = knowledge.products.isEmpty ? "" : ", \(knowledge.products.count) products"
    let counts =
      "\(library.signatures.count) signatures, \(library.causeFiles.count) causes\(products)"
    if problems.isEmpty { return ("\(counts), no problems\n", "", 0) }
    return (lines, "\(counts), \(problems.count) problems\n", 1)
  }

  private static func causeProblems(_ library: SignatureLibrary) -> [String] {
    guard !library.causeFiles.isEmpty else { return [] }
    let vocabulary = CauseVocabulary(library)
    return library.causeFiles.flatMap { file in
      UserPatterns.problem(ofCause: file).map { [$0] }
        ?? UserPatterns.distinct(vocabulary.problems(of: file))
    }
  }

  /// The folder named `Patterns` that holds a path, or the path itself.
  private static func root(of path: String) -> String {
    var parts = path.split(separator: "/", omittingEmptySubsequences: false)
    while parts.last == "" { parts.removeLast() }
    guard let place = parts.lastIndex(of: "Patterns") else { return path }
    return place == parts.count - 1 ? path : parts[...place].joined(separator: "/")
  }
}
