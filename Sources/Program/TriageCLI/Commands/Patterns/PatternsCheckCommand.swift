import Interpretation
import BuiltInPatterns
import Basics
import Analysis
import Diagnosis
import Platform
import Rules

/// `logtriage patterns check`: validates rules and causes, and runs their examples.
enum PatternsCheckCommand: Command {
  static let redactsItself = true

  /// In a folder with a file of this name, missing advice is a problem; elsewhere it is a warning.
  private static let strictMark: String = ".strict"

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
    let knowledge = TriageKnowledge(library)
    var all = RuleCheck(library).problems.map(\.description) + knowledge.problems
    var warnings = missingAdvice(knowledge)
    if root.map({ folder in FileSystem.kind(of: "\(folder)/\(strictMark)") == .file }) ?? true {
      let isAdded = { (line: String) in added.contains(where: line.hasPrefix) }
      all += warnings.filter { line in !isAdded(line) }
      warnings = warnings.filter(isAdded)
    }
    // A project's formats add to the built-in ones.
    let isWhole = root == nil || root?.lastPathPart == "Patterns" || library.index.formats.isEmpty
    all += (isWhole ? library : RuleLibrary([.builtIn, base])).index.formatProblems.map(
      \.description)
    all += library.causeFiles.flatMap(vocabulary.problems)
    if let root, root.split(separator: "/").last == PatternSources.projectFolder[...] {
      all += RuleLibrary([.builtIn, PatternFolder(root, isOfProject: true)]).problems
        .map(\.description)
    }
    let isChecked = { (line: String) in root == path || line.hasPrefix(path ?? "") }
    let problems = all.filter(isChecked).distinct()
    let remarks = warnings.filter(isChecked).warningLines
    let lines = problems.map { "\($0)\n" }.joined()
    let products = Set(library.products.map(\.name)).count
    let counts =
      "\(library.signatures.count) signatures, \(library.causeFiles.count) causes"
      + (library.index.formats.isEmpty ? "" : ", \(library.index.formats.count) formats")
      + (products == 0 ? "" : ", \(products) products")
      + (library.index.messageRules.isEmpty
        ? "" : ", \(library.index.messageRules.count) other rules")
    if problems.isEmpty { return ("\(counts), no problems\n", remarks, 0) }
    return (lines, remarks + "\(counts), \(problems.count) problems\n", 1)
  }

  private static func missingAdvice(_ knowledge: TriageKnowledge) -> [String] {
    let advised = knowledge.causes.causes.filter { cause in
      !cause.isFromRule && (cause.remedy != nil || cause.nextCheck != nil)
    }
    let explained = Set(advised.flatMap(\.evidence).map(\.finding))
    return RuleCheck.signaturesWithoutAdvice(in: knowledge.library, explained: explained)
      .map(\.description)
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
