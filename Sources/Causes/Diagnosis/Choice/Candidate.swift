package import Basics
package import Findings

/// Proposes causes from one kind of fact; `CauseTable` chooses among the proposals of all sources.
package protocol CauseSource {
  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate]
}

/// What the failures of one incident show, so that a source can link its facts to them.
package struct IncidentSymptoms {
  package let root: String
  /// The classes of its known errors, the most telling first.
  package let classes: [FailureClass]
  /// The hosts, ports, paths and settings that those errors name.
  package let objects: [String]
  /// The services to which they point, with the root.
  package let services: Set<String>
}

/// A cause that one source proposes.
package struct Candidate {
  /// What connects a cause with a symptom; the raw value is the wording of `--explain`.
  package enum Link: String, Sendable {
    /// The only link that needs no failing service.
    case proof = "what was observed is itself the failure"
    case named = "the failing run names it"
    case sameClass = "the failing run shows its class"
    case brokenConnection = "a connection of the failing service cannot work"
    case followsChange = "the failure began after it, where all had worked"
  }

  /// Selects the row of the table.
  package var ground: CauseGround
  /// Nil if nothing connects it with a symptom; it is then a risk at most.
  package var link: Link?
  /// Without an incident of its own, it belongs to that of its service.
  package var cause: FoundCause
  @Indirect package var repair: Repair?
  /// The rule for its error, where that error is not in the log of a container.
  @Indirect package var rule: RuleAdvice?
  /// Whether its repair is the same for many errors, so that the rule for this one says more.
  package var hasGeneralAdvice: Bool = false
  /// Whether its title has the versions before and after an update, which no cause file knows.
  package var namesBothVersions: Bool = false
  /// The finding that a report lists only if the candidate is chosen.
  @Indirect package var finding: Finding?
  /// What a report lists if the candidate is not chosen.
  @Indirect package var risk: Risk?
  /// The other service that it is about.
  package var peer: String?
  /// Whether the evidence names the service at fault.
  package var isServiceCertain: Bool = false
  /// The ids of the causes that follow from it or only state its class.
  var explains: Set<String> = []
  /// The findings of its incident, where a cause file describes it.
  @Indirect var text: PassageContext?

  package init(_ ground: CauseGround, link: Link?, _ cause: FoundCause) {
    (self.ground, self.link, self.cause) = (ground, link, cause)
  }

  /// The supporting findings that are warnings or errors.
  var complaints: [Finding] {
    (text?.findings(cause.supporting) ?? []).filter { $0.severity >= .warning }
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
