package import Basics
import BuiltInPatterns
package import Diagnosis
package import Docker
import Failures
import Intake
import Platform
package import Rules

/// What the program knows before it sees any input: rules and causes, with what is wrong with their
/// files.
package struct TriageKnowledge: Sendable {
  package let library: RuleLibrary
  package let causes: CauseLibrary
  let logAnalyzer: LogAnalyzer
  /// One message for each mistake in a pattern file, whatever the input.
  package let problems: [String]
  /// The `.logtriage` folders of the user's project.
  private(set) var projectFolders: [String] = []
  /// Its sources, if they have a sender's folders, which it has not loaded.
  private var sourcesWithSender: PatternSources?
  /// Whether `x-logtriage` also counts in a compose file that is not the user's.
  private(set) var heedsSender: Bool = false
  /// The findings and causes that `--ignore` names.
  package var ignored: [String] = []
  /// The logins of earlier runs with `--exec` that a server has refused.
  package var ownLogins: [RefusedLogin] = []

  private static let builtIn = TriageKnowledge(RuleLibrary([.builtIn]))

  package var index: RuleIndex { library.index }

  /// Starts to build the tables of an analysis on another thread, while the caller opens the input.
  package func prepareInBackground() {
    Threads.detach {
      index.prepare()
      _ = ImageCatalog.builtIn
    }
  }

  /// The problems as lines for standard error.
  package var warnings: String { problems.map { "warning: \($0)\n" }.joined() }

  /// Reads the built-in patterns and those that the user adds; later ones win.
  ///
  /// With `inputs`, the `.logtriage` folder that belongs to them is read too.
  package init(
    _ environment: [String: String], adding added: [String], inputs: RuleLocations? = nil
  )
    throws(InvalidRequest)
  {
    self.init(try Self.sources(environment, adding: added, inputs: inputs))
  }

  /// Finds the folders of the patterns, without reading them.
  package static func sources(
    _ environment: [String: String], adding added: [String], inputs: RuleLocations?
  ) throws(InvalidRequest) -> PatternSources {
    var sources = try PatternSources(named: environment["LOGTRIAGE_PATTERNS"], adding: added)
    inputs?.add(to: &sources, where: ReadableFolders(environment).contains)
    return sources
  }

  package init(_ sources: PatternSources) {
    self = sources.isBuiltIn ? Self.builtIn : TriageKnowledge(RuleLibrary(sources.folders))
    projectFolders = sources.ofProject
    sourcesWithSender = sources.ofSender.isEmpty ? nil : sources
  }

  /// The `.logtriage` folders that came with the input, and are not a part of it.
  var sendersFolders: [String] { sourcesWithSender?.ofSender ?? [] }

  /// The same knowledge with the rules and the ignore list of the input's sender.
  var includingSender: TriageKnowledge {
    var knowledge = sourcesWithSender.map { TriageKnowledge($0.includingSender) } ?? self
    (knowledge.ignored, knowledge.ownLogins) = (ignored, ownLogins)
    (knowledge.projectFolders, knowledge.heedsSender) = (projectFolders, true)
    return knowledge
  }

  package init(_ library: RuleLibrary) {
    self.library = library
    logAnalyzer = LogAnalyzer(library)
    var problems = library.problems.map(\.description)
    var causes: [Cause] = []
    for file in library.causeFiles {
      do {
        causes.append(try CauseFile.read(try file.root(), id: file.id, path: file.path))
      } catch {
        problems.append("\(error)")
      }
    }
    let ids = Set(causes.map(\.id))
    for rule in library.advisingSignatures where !ids.contains(rule.id) {
      causes.append(
        Cause(ofRule: rule.id, title: rule.title, failureClass: rule.failureClass, fix: rule.fix))
    }
    self.causes = CauseLibrary(causes)
    self.problems = problems
  }

  /// The causes of an assessment that a `.logtriage` folder has a part in; their steps are only shown.
  package func untrustedCauses(among all: [FoundCause]) -> Set<String> {
    let causes = all.filter {
      !library.projectIDs.isDisjoint(with: [$0.id] + $0.supporting)
    }
    return library.projectIDs.union(causes.map(\.id))
  }
}
