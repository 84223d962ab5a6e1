import Interpretation
import BuiltInPatterns
import Basics
import Analysis
import Rules

/// `logtriage patterns check`: validates rules and causes, and runs their examples.
enum PatternsCheckCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "patterns", "check", operands: .paths("PATH", 0...1), options: [.patternFolders])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let sources = try PatternFolders(words, commandContext).sources
    // In a checkout its own folder is meant, not what was built into the program.
    let here = [PatternSources.projectFolder, "Patterns"].first {
      PatternFolder.isFolder($0) == true
    }
    return check(words.operands.first ?? here ?? sources.replacement, sources.added)
  }

  /// Checks a folder, or one file or subfolder of it beside all others.
  ///
  /// - Parameters:
  ///   - path: What to check; of a file below a folder named `Patterns` all of that folder is read,
  ///     and only its own problems are reported. Without one the built-in patterns are checked.
  ///   - added: Folders whose files override those of `path`.
  /// - Returns: The problems as text; status 1 when there are any.
  static func check(_ path: String?, _ added: [String]) -> Outcome {
    let root = path.map(root)
    let base = root.map { PatternFolder($0) } ?? .builtIn
    let library = RuleLibrary([base] + added.map { PatternFolder($0) })
    let vocabulary = CauseVocabulary(library)
    var all = RuleCheck(library).problems.map(\.description) + TriageKnowledge(library).problems
    // A project's formats add to the built-in ones.
    let isWhole = root == nil || root?.lastPathPart == "Patterns" || library.index.formats.isEmpty
    all += (isWhole ? library : RuleLibrary([.builtIn, base])).index.formatProblems.map(
      \.description)
    all += library.causeFiles.flatMap(vocabulary.problems)
    if let root, root.split(separator: "/").last == PatternSources.projectFolder[...] {
      all += RuleLibrary([.builtIn, PatternFolder(root, isOfProject: true)]).problems
        .map(\.description)
    }
    let problems = all.filter { root == path || $0.hasPrefix(path ?? "") }.distinct()
    let lines = problems.map { "\($0)\n" }.joined()
    let products = Set(library.products.map(\.name)).count
    let counts =
      "\(library.signatures.count) signatures, \(library.causeFiles.count) causes"
      + (library.index.formats.isEmpty ? "" : ", \(library.index.formats.count) formats")
      + (products == 0 ? "" : ", \(products) products")
      + (library.index.messageRules.isEmpty
        ? "" : ", \(library.index.messageRules.count) other rules")
    if problems.isEmpty { return ("\(counts), no problems\n", "", 0) }
    return (lines, "\(counts), \(problems.count) problems\n", 1)
  }

  /// The folder named `Patterns` or `.logtriage` that holds a path, or the path itself.
  private static func root(of path: String) -> String {
    var parts = path.split(separator: "/", omittingEmptySubsequences: false)
    while parts.last == "" { parts.removeLast() }
    guard
      let index = parts.lastIndex(where: { $0 == "Patterns" || $0 == PatternSources.projectFolder })
    else { return path }
    return index == parts.count - 1 ? path : parts[...index].joined(separator: "/")
  }
}
