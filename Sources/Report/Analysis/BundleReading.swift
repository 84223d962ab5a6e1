package import Basics
package import Intake
package import Redaction
package import Rules

/// An analysed bundle: its files and the outcome, not yet redacted.
package struct BundleReading {
  package let intake: EvidenceIntake
  @Indirect package var outcome: TriageRun.Outcome
  /// The folder whose sources belong to the logs.
  package internal(set) var project: LocalProject?
  /// The user's current project where nothing ties the logs to it; only a model's briefing uses it.
  var assumedProject: LocalProject?
  /// The note of the report that says why the project was not used.
  var unusedProjectNote: String?
  /// The files that the search for a place has listed and read; a briefing uses them again.
  var searchedProject: BriefedProject?
  /// The earlier texts of changed files.
  var formerTexts: [String] = []
  var formerSecrets: HashedSecrets?
  /// Teaches the secrets of settings that are no part of the input.
  package var learnOtherSecrets: @Sendable (inout Redactor) -> Void = { _ in }
  /// The last lines of standard input, where that cannot be read again.
  var pipedTail: [UInt8]?
  /// The rules and formats by which the logs were read.
  package var index: RuleIndex = .builtInFormats

  package init(intake: EvidenceIntake, outcome: TriageRun.Outcome) {
    self.intake = intake
    self.outcome = outcome
  }

  /// Whether the project was looked at, here or by the collector of a bundle.
  package var hasProjectFiles: Bool { project != nil || !intake.files(.workspace).isEmpty }

  /// Adds the secrets of the bundle's settings and logs, since a line may repeat them unlabelled.
  package func learn(into redactor: inout Redactor) {
    intake.learn(into: &redactor)
    learnQuotedSources(into: &redactor)
    learnOtherSecrets(&redactor)
    for text in formerTexts { redactor.learn(text) }
    redactor.formerSecrets = formerSecrets ?? redactor.formerSecrets
    redactor.learn(logged: outcome.secrets)
  }
}
