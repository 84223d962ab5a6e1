import Basics
import CauseSources
import WeaviateTriage
import Analysis
import ComposeChecks
import Diagnosis
import Findings
import Matching
import Rendering
import Rules

/// Everything that has an ID: causes, signatures, compose checks and the checks that are code.
struct IDCatalog {
  private let causes: CauseLibrary
  private let library: RuleLibrary
  private let checks = CheckRule.all

  /// The titles of findings that code creates, by ID prefix.
  private static let families: [(prefix: String, title: String)] = [
    ("container/", "A container's state or history, from docker inspect, events or its log"),
    ("weaviate/api/", "A response of the Weaviate API, or a comparison of the nodes' responses"),
    ("compose/data-beside-volume", "A volume is mounted beside the folder that holds the data"),
    (
      "compose/database-set-after-first-start", "A server lacks the database that its settings name"
    ),
    ("compose/other-account-refused", "A server refuses a user that its variables do not set up"),
    ("compose/password-cut", "Compose reads a $ in a password as the start of a variable"),
    ("compose/stored-password-cut", "A server has stored a password that Compose had cut at a $"),
    ("docker/server-in-background", "A command sends its server to the background, and ends"),
    ("docker/server-prints-usage", "A server's program prints its usage and exits"),
    ("docker/server-exits", "A server exits with status 0 right after its start"),
    (
      "failure/perhaps/",
      "A known kind of error whose class, or whose part in the fault, is not certain"
    ),
    ("failure/unexplained", "A log ends with an error that logtriage does not know"),
    ("http/requests-failing", "Requests get server errors, or their clients give up waiting"),
    ("http/requests-refused", "A route refuses its requests"),
    ("work/slow", "Requests or jobs take many times their usual duration"),
    ("work/stalled", "Requests or jobs arrive, but do not finish"),
    ("work/down", "A service with steady traffic is not running"),
  ]

  init(_ environment: [String: String], adding added: [String]) throws(InvalidRequest) {
    let knowledge = try TriageKnowledge(environment, adding: added, inputs: [])
    (causes, library) = (knowledge.causes, knowledge.library)
  }

  var ids: [String] {
    let ofCode =
      checks.map(\.id) + ComposeState.allCases.map(\.rawValue) + [Place.riskID]
      + OperatingFault.allCases.map(\.rawValue)
    return Set(causes.causes.map(\.id) + library.signatures.map(\.id) + ofCode).sorted()
  }

  /// The page of a cause, or else of a finding; nil for an ID that nothing has.
  func page(of id: String) -> ExplanationPage? {
    if let cause = causes.cause(id) { return page(of: cause) }
    let supported = causes.causes.filter { $0.evidence.contains { $0.finding == id } }
    let family = Self.families.first { id.hasPrefix($0.prefix) }?.title
    let isCited = causes.causes.contains { cause in
      cause.refutedBy.contains { $0.finding == id } || cause.overWhen.contains(id)
    }
    let fallback = supported.isEmpty && !isCited ? nil : "A finding that sums up several log lines"
    guard let title = title(of: id) ?? family ?? fallback else { return nil }
    var page = ExplanationPage(id: id, title: title)
    if let rule = library.signature(id) {
      page.paragraphs = [
        rule.proves, rule.provesNot.isEmpty ? "" : "It does not prove: \(rule.provesNot)",
      ]
      page.add("Matches", rule.match.map(\.text))
    }
    page.add("Evidence for", supported.map { "\($0.title) [\($0.id)]" })
    return page
  }

  private func page(of cause: Cause) -> ExplanationPage {
    var page = ExplanationPage(id: cause.id, title: Self.withoutPlaceholders(cause.title))
    page.paragraphs = cause.explanation.compactMap(Self.general)
    if cause.isFromRule {
      page.add("Matches", library.signature(cause.id)?.match.map(\.text) ?? [])
    } else {
      page.add("Evidence", cause.evidence.map { described($0.finding) })
    }
    page.add(
      "Ruled out when",
      cause.refutedBy.map {
        $0.because.isEmpty ? described($0.finding) : Self.withoutPlaceholders($0.because)
      })
    page.add("A risk when", cause.riskWhen.map { described($0.finding) })
    page.add(
      "Not to be confused with",
      cause.confusedWith.map { "\($0.title): \(Self.withoutPlaceholders($0.because))" })
    if let remedy = cause.remedy {
      page.add("Danger", remedy.danger.compactMap(Self.general))
      page.add("Fix", [Self.withoutPlaceholders(remedy.title)])
    }
    return page
  }

  private func title(of finding: String) -> String? {
    library.signature(finding)?.title ?? checks.first { $0.id == finding }?.summary
      ?? ComposeState(rawValue: finding)?.summary ?? OperatingFault(rawValue: finding)?.summary
      ?? (finding == Place.riskID ? "A running program warns about a key of its files" : nil)
  }

  private func described(_ finding: String) -> String {
    title(of: finding).map { "\($0) [\(finding)]" } ?? "[\(finding)]"
  }

  /// A passage with its condition in words; nil for one that is only a placeholder.
  private static func general(_ passage: Cause.Passage) -> String? {
    guard passage.text.contains(" ") else { return nil }
    let condition = passage.condition
    let parts = [
      condition.versions.map { "version \($0.text)" },
      condition.when.isEmpty ? nil : "with " + condition.when.joined(separator: " or "),
      condition.unless.isEmpty ? nil : "without " + condition.unless.joined(separator: " or "),
    ].compactMap { $0 }
    let prefix = parts.isEmpty ? "" : "(\(parts.joined(separator: "; "))) "
    return prefix + withoutPlaceholders(passage.text)
  }

  /// Writes `{finding:port}` as `<port>`: there is no stack to take the value from.
  private static func withoutPlaceholders(_ text: String) -> String {
    text.replacing(#/\{(?:[\w./-]*[:./])?([\w-]+)\}/#) { "<\($0.output.1)>" }
  }
}
