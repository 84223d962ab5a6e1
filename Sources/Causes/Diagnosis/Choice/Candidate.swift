package import Basics
package import Findings

/// Proposes causes from one kind of fact; `CauseChoice` chooses among the proposals of all sources.
package protocol CauseSource {
  /// The explanations of one error.
  func candidates(for error: IncidentError) -> [Candidate]
  /// What needs no error of a container: a command that has failed, an obstacle to a start, and risks.
  func candidates(besideIncidentsOf roots: [String]) -> [Candidate]
}

extension CauseSource {
  package func candidates(for error: IncidentError) -> [Candidate] { [] }
  package func candidates(besideIncidentsOf roots: [String]) -> [Candidate] { [] }
}

/// An explanation that one source proposes for one error.
package struct Candidate {
  /// What connects an explanation with its error, the weakest first; `--explain` prints the raw value.
  package enum Link: String, CaseIterable, Comparable, Sendable {
    case restatement = "none: it only restates the error"
    case circumstance = "circumstance: a connection cannot work, or an edit came just before"
    case known = "known: a rule matches the error"
    case named = "named: the error names it"
    case observed = "observed: a check, a reading or an API shows the failure itself"

    package static func < (left: Link, right: Link) -> Bool {
      allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
    }
  }

  /// Its place in the list that breaks ties.
  package var ground: CauseGround
  /// Nil if nothing connects it with an error; it is then a risk at most.
  package var link: Link?
  /// Without an incident of its own, it belongs to that of its service.
  package var cause: FoundCause
  /// The error that it explains; nil for a failure without a line.
  @Indirect package var error: DecisiveLine?
  /// Whether its evidence is a failure by itself, so that it needs no failing service.
  package var provesFault: Bool = false
  @Indirect package var repair: Repair?
  /// The rule for its error, where that error is not in the log of a container.
  @Indirect package var rule: RuleAdvice?
  /// Whether its repair is the same for many errors, so that the rule for this one says more.
  package var hasGeneralAdvice: Bool = false
  /// The finding that a report lists only if the candidate is chosen.
  @Indirect package var finding: Finding?
  /// What a report lists if the candidate is not chosen.
  @Indirect package var risk: Risk?
  /// The other service that it is about.
  package var peer: String?
  /// Whether the evidence names the service at fault.
  package var isServiceCertain: Bool = false
  /// The ids of the causes that follow from it; nil if any other error of its incident may.
  package var consequences: Set<String>?
  /// The findings of its incident, where a cause file describes it.
  @Indirect var text: PassageContext?

  package init(_ ground: CauseGround, link: Link?, _ cause: FoundCause) {
    (self.ground, self.link, self.cause) = (ground, link, cause)
  }

  var needsIncident: Bool { link != .observed && !provesFault }

  /// Whether a rule or a cause file proposes it.
  var isFromPatternFile: Bool {
    [.causeFile, .ruleWithFix, .failureClass, .crash, .possible].contains(ground)
  }

  /// The supporting findings that are warnings or errors.
  var complaints: [Finding] {
    (text?.findings(cause.supporting) ?? []).filter { $0.severity >= .warning }
  }

  /// Whether it rests on a wrong value in the files as they are now.
  var restsOnFiles: Bool {
    [.mismatch, .projectFiles, .projectLine].contains(ground)
      || complaints.contains { $0.kind == .compose }
  }

  /// The remedy that the source has written itself.
  package var remedy: Remedy? {
    get { if case .stated(let remedy) = repair { remedy } else { nil } }
    set { repair = newValue.map(Repair.stated) }
  }
}

extension FoundCause {
  /// A cause that facts about the stack show directly, so that it needs no scoring.
  package init(
    observed id: String, _ title: String, service: String?, confidence: Confidence = .confirmed,
    failureClass: FailureClass? = nil
  ) {
    self.init(
      id: id, confidence: confidence,
      title: title, explanation: "", subjects: service.map { [.service($0)] } ?? [],
      failureClass: failureClass, service: service)
  }
}

extension Risk {
  /// A difference between the project's files and its containers, with the command that ends it.
  package init(pending id: String, _ explanation: String, command: String?) {
    self.init(id: id, explanation: explanation, command: command, isPending: true)
  }
}
