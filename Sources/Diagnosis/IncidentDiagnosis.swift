import Findings
import Health

/// The scored causes of one incident.
struct IncidentDiagnosis {
  let scope: IncidentScope
  let observations: Observations
  let sorting: CandidateSorting
  /// The accepted causes, then the likeliest of the possible ones.
  private(set) var causes: [CauseScore] = []
  /// Causes that rest on nothing but a similarity to known messages.
  private(set) var guesses: [CauseScore] = []
  private(set) var past: [CauseScore] = []

  private let library: CauseLibrary

  private static let maxPossible = 3

  init(_ scope: IncidentScope, _ scorer: CauseScorer) {
    (self.scope, library) = (scope, scorer.library)
    observations = Observations(scope.base)
    sorting = CandidateSorting(
      library: scorer.library, base: scope.base, observations: observations)
    let scored = scorer.scores(sorting.present, observations, scope.base)
    var own: [CauseScore] = []
    var hidden: [CauseScore] = []
    for cause in scored {
      let evidence = evidence(of: cause)
      if scope.isExplained(by: evidence) {
        own.append(inIncident(cause))
      } else if scope.provesHiddenFault(cause, evidence) {
        if scope.concernsBlamedPeer(evidence) {
          own.append(inIncident(cause))
        } else {
          hidden.append(cause)
        }
      }
    }
    let all = scorer.withoutConsequences(own) + scorer.withoutConsequences(hidden)
    guesses = all.filter(isGuess)
    let worded =
      withOwnEvidence(all.filter(\.isAccepted)).withStopsLast
      + all.filter { $0.confidence == .possible && !isGuess($0) }.prefix(Self.maxPossible)
    causes =
      MismatchRule(scope: scope, library: library, observations: observations, causes: worded)
      .result
    past = scorer.scores(sorting.past, observations.includingEnded, scope.base)
      .filter(\.isAccepted)
  }

  private func evidence(of cause: CauseScore) -> [Finding] {
    observations.findings(cause.supporting)
  }

  /// Drops each cause whose lines another one explains.
  ///
  /// That a program crashed says nothing beside the reason for which it did.
  private func withOwnEvidence(_ accepted: [CauseScore]) -> [CauseScore] {
    let specific = accepted.filter {
      $0.failureClass != .programBug || library.cause($0.id)?.isLastResort != true
    }
    var explained: Set<String> = []
    return (specific.isEmpty ? accepted : specific).filter { cause in
      let own = evidence(of: cause).filter { $0.severity >= .warning }
      defer { explained.formUnion(own.map(\.id)) }
      return own.isEmpty || own.contains { $0.kind != .log || !explained.contains($0.id) }
    }
  }

  /// Whether all its lines are only similar to known messages.
  private func isGuess(_ cause: CauseScore) -> Bool {
    evidence(of: cause).allSatisfy { $0.values["guess"] != nil }
  }

  /// Assigns a cause to the incident.
  ///
  /// A cause not seen since a restart is only possible, unless the compose file still has the
  /// error.
  private func inIncident(_ cause: CauseScore) -> CauseScore {
    var cause = cause
    cause.incident = scope.incident?.root
    if library.cause(cause.id)?.isAtServer == true { cause.service = server(of: cause) }
    let state = cause.incident.flatMap { scope.base.health.services[$0] }?.status.state
    let isStillMisconfigured = evidence(of: cause).contains {
      $0.kind == .compose && $0.severity == .error
    }
    if state == .recovering, !isStillMisconfigured {
      cause.confidence = .possible
      cause.probability = min(cause.probability, Likelihood.maxAfterRestart)
    }
    return cause
  }

  /// The one peer of the service that reports a cause, or the one that its lines name.
  private func server(of cause: CauseScore) -> String? {
    let peers = cause.incident.flatMap { scope.base.health.services[$0]?.status.dependsOn } ?? []
    let words = evidence(of: cause).flatMap(\.samples).flatMap { sample in
      sample.text.split { !$0.isLetter && !$0.isNumber && !"-_".contains($0) }
    }
    let named = peers.filter { words.contains($0[...]) }
    let candidates = named.isEmpty ? peers : named
    return candidates.count == 1 ? candidates[0] : nil
  }

  /// A cause with the service that is at fault.
  func located(_ cause: CauseScore) -> CauseScore {
    var located = cause
    located.service = cause.service ?? service(of: cause)
    return located
  }

  private func service(of cause: CauseScore) -> String? {
    let evidence = evidence(of: cause)
    // The client reports it, and the server must listen on another address.
    if cause.failureClass == .listensElsewhere,
      let server = evidence.lazy.compactMap({ $0.values["service"]?.first }).first
    {
      return server
    }
    if let service = misconfigured(in: evidence, root: cause.incident) { return service }
    let services = evidence.compactMap { finding in
      let node = finding.subject?.kind == .node ? finding.subject?.name : nil
      return finding.service
        ?? scope.base.services.first { node != nil && $0.node == node }?.service
    }
    guard let root = cause.incident else { return services.first }
    let isRootDown = scope.base.health.services[root]?.isDown == true
    if isRootDown, let server = server(stating: cause, evidence) { return server }
    return isRootDown || services.contains(root) ? root : services.first ?? root
  }

  /// The service whose log states a fact about itself that the cause requires.
  ///
  /// A client may crash of what its server says at its start: `Skipping initialization`.
  private func server(stating cause: CauseScore, _ evidence: [Finding]) -> String? {
    let required = Set((library.cause(cause.id)?.requires ?? []).joined())
    return evidence.first { finding in
      finding.kind == .log && finding.severity == .info && required.contains(finding.id)
        && finding.values["listening"] == nil
    }?.service
  }

  /// The one service whose settings support a cause, where it cannot report the fault itself.
  ///
  /// It has no container, or it is a node whose errors the other nodes of its cluster log.
  private func misconfigured(in evidence: [Finding], root: String?) -> String? {
    let settings = evidence.filter { $0.kind == .compose }
    let names = Set(settings.filter { $0.id == settings.first?.id }.compactMap(\.service))
    guard let root, names.count == 1, let name = names.first else { return nil }
    let isPeerNode =
      scope.base.clusterNodes.isSuperset(of: [root, name]) && settings[0].severity != .info
      && scope.base.health.services[root]?.isDown == false
    let isAbsent = scope.base.inputs.contains("inspect") && scope.base.health.services[name] == nil
    return isPeerNode || isAbsent ? name : nil
  }
}

extension CauseScore {
  /// Whether it rests on the kill at the end of a stop.
  ///
  /// People stop or restart a service because of a fault, so such a kill is not where it began.
  var isAboutStop: Bool { supporting.contains("container/stop-timeout") }
}

extension [CauseScore] {
  var withStopsLast: [CauseScore] { filter { !$0.isAboutStop } + filter(\.isAboutStop) }
}
