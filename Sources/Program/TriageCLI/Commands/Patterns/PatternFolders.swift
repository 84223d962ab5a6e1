import Analysis
import Findings
import Matching
import Rules

/// The folders of patterns that a `patterns` command works on: the program's and the user's.
struct PatternFolders {
  let sources: PatternSources

  init(_ words: CommandWords, _ commandContext: CommandContext) throws {
    var sources = try PatternSources(
      named: commandContext.environment["LOGTRIAGE_PATTERNS"], adding: words.all("--patterns"))
    sources.addProjectFolders(of: [], isOwn: { _ in true })
    self.sources = sources
  }

  /// Reads all folders and lets `body` work on them; problems in files become warnings.
  func withLibrary(_ body: (RuleLibrary) -> Command.Outcome) -> Command.Outcome {
    let knowledge = TriageKnowledge(sources)
    var outcome = body(knowledge.library)
    outcome.errors += (knowledge.problems + knowledge.library.replacements).warningLines
    return outcome
  }
}

extension Rule {
  /// The severity of a signature, or the role of any other rule.
  var label: String { role == .signature ? severity.rawValue : role.rawValue }

  /// A description in one line.
  var summary: String {
    guard role != .signature else { return title }
    let what = meaning ?? match.map(\.text).joined(separator: " | ")
    return failureClass.map { "\($0.rawValue): \(what)" } ?? what
  }
}

extension String {
  /// The text, padded with blanks to a width.
  func padded(to width: Int) -> String {
    self + String(repeating: " ", count: max(0, width - count))
  }
}
