import WeaviateTriage
import YAML
import BuiltInPatterns
import Remedies
import ComposeChecks
import Diagnosis
import Findings
import Rules

/// The findings, causes and `{names}` that a cause file may refer to.
///
/// Findings and names that the program's code provides have no file of their own. They are known by
/// the built-in causes that use them, or else by `Patterns/tables/cause-vocabulary.yaml`.
struct CauseVocabulary {
  private var findings: Set<String>
  private let causes: Set<String>
  private var names: Set<String>

  /// The vocabulary of the built-in patterns together with those of a library.
  init(_ library: RuleLibrary) {
    let builtIn = PatternFolder.builtIn
    findings = Set(
      (builtIn.ruleFiles.flatMap(\.rules) + library.signatures).map(\.id)
        + CheckRule.all.map(\.id))
    findings.formUnion(
      FailureClass.allCases.map { "failure/\($0.rawValue)" } + Self.listed("findings"))
    causes = Set((builtIn.causes + library.causeFiles).map(\.id))
    names = Set(Self.listed("names") + StepScope.products + ClusterVerb.allCases.map(\.name))
    for reference in builtIn.causes.flatMap(Self.references) {
      switch reference.kind {
      case .name: names.insert(Self.withoutRole(reference.text))
      case .consequence where causes.contains(reference.text): break
      case .finding, .consequence: findings.insert(reference.text)
      }
    }
  }

  /// One message for each unknown reference in a file.
  func problems(of file: PatternFile) -> [String] {
    Self.references(in: file).compactMap { reference in
      problem(of: reference).map { "\(file.path):\(reference.line): \($0)" }
    }
  }

  private func problem(of reference: CauseReference) -> String? {
    let text = reference.text
    guard reference.kind != .name else {
      let name = Self.withoutRole(text)
      guard !names.contains(name), !Self.openPrefixes.contains(where: name.hasPrefix) else {
        return nil
      }
      let hint = Spelling.hint(name, among: names.sorted())
      return "unknown name {\(text)}" + (hint.isEmpty ? "; see Names in Patterns/README.md" : hint)
    }
    let known = reference.kind == .finding ? findings : findings.union(causes)
    if known.contains(text) { return nil }
    if text.hasSuffix("*"), known.contains(where: { $0.hasPrefix(text.dropLast()) }) { return nil }
    let hint = Spelling.hint(text, among: known.filter { $0.first == text.first }.sorted())
    return "unknown finding `\(text)`" + (hint.isEmpty ? "; see logtriage patterns list" : hint)
  }

  /// Removes the role from a name: `peer.exec` is `exec` of another service.
  private static func withoutRole(_ name: String) -> String {
    let parts = name.split(separator: ".", maxSplits: 1).map(String.init)
    let isRole = parts.count == 2 && (["peer", "client"] + StepScope.products).contains(parts[0])
    return isRole ? parts[1] : name
  }

  /// Names whose rest comes from the input or is the author's choice.
  private static let openPrefixes = ["found.", "env.", "run:", "root:"]

  private static func listed(_ key: String) -> [String] {
    BuiltInPatterns.table("cause-vocabulary").flatMap { $0[key]?.texts ?? [] }
  }

  private static func references(in file: PatternFile) -> [CauseReference] {
    (try? file.root()).map(CauseReference.all) ?? []
  }
}
