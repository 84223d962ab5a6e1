import Basics
import Findings
import Health
import StackModel

/// Proposes the causes of rules and cause files, each at the service that is at fault.
struct CauseFileSource {
  let matched: MatchedCauses

  private var scope: IncidentScope { matched.scope }
  private var library: CauseLibrary { matched.library }

  var candidates: [Candidate] { matched.present.map(candidate) }

  private func candidate(_ match: FoundCause) -> Candidate {
    let (link, file) = (matched.link(of: match), library.cause(match.id))
    let scored = link == nil || link == .observed ? match : inIncident(match)
    var candidate = Candidate(.possible, link: link.map { _ in .restatement }, scored)
    candidate.provesFault = link == .observed
    (candidate.text, candidate.isServiceCertain) = (matched.text, scored.service != nil)
    candidate.consequences = Set(library.downstream(of: scored.id).map(\.id))
    // Without a failing service, it is where its findings want a setting changed.
    let fixes = matched.text.findings(candidate.provesFault ? file?.remedy?.fixesOf ?? [] : [])
    let wanted = fixes.flatMap(\.fixes).map(\.service).first { !$0.isEmpty }
    let service = scored.service ?? wanted ?? service(of: scored)
    candidate.cause.service = service
    if scored.isAccepted || !matched.text.findings(file?.repairWhen ?? []).isEmpty {
      candidate.repair = file?.remedy.map { .planned($0, scored, matched.text) }
    }
    guard scored.isAccepted else {
      candidate.error = scope.base.error(explainedBy: scored, evidence(of: scored))
      return candidate
    }
    let (ground, strength) = Self.rank(of: candidate, isOpenRepair: file?.isOpenRepair == true)
    (candidate.ground, candidate.link) = (ground, link.map { _ in strength })
    if ground == .openRepair { candidate.consequences = nil }
    candidate.cause.incident = (scored.incident ?? service).map(scope.base.health.root)
    candidate.error = scope.base.error(explainedBy: candidate.cause, evidence(of: scored))
    return candidate
  }

  private static func rank(of accepted: Candidate, isOpenRepair: Bool) -> (
    CauseGround, Candidate.Link
  ) {
    if isOpenRepair { return (.openRepair, .observed) }
    guard accepted.cause.isLastResort else { return (.causeFile, .known) }
    if accepted.cause.failureClass == .programBug { return (.crash, .restatement) }
    let hasFix = accepted.complaints.contains {
      $0.values["fix"] != nil && $0.values["usual-fix"] == nil
    }
    return hasFix ? (.ruleWithFix, .known) : (.failureClass, .restatement)
  }

  private func evidence(of cause: FoundCause) -> [Finding] { matched.evidence(of: cause) }

  /// Assigns a cause to the incident.
  ///
  /// A cause not seen since a restart is only possible, unless the compose file or the
  /// product's API still shows the error.
  private func inIncident(_ cause: FoundCause) -> FoundCause {
    var cause = cause
    cause.incident = scope.incident?.root
    guard !scope.isOver else { return cause }
    if library.cause(cause.id)?.isAtServer == true { cause.service = server(of: cause) }
    let state = cause.incident.flatMap { scope.base.health.services[$0] }?.status.state
    let isStillShown = evidence(of: cause).contains {
      [.compose, .api].contains($0.kind) && $0.severity == .error
    }
    if state == .recovering, !isStillShown, library.cause(cause.id)?.isOpenRepair != true {
      cause.confidence = .possible
    }
    // A program also raises errors on purpose, so a line of another class leaves a bug open.
    let shown = cause.incident.flatMap { scope.base.decisive[$0]?.failureClass }
    if cause.isLastResort, cause.failureClass == .programBug, cause.group != .failureClass,
      shown ?? .programBug != .programBug
    {
      cause.confidence = .possible
    }
    return cause
  }

  /// The one peer of the service that reports a cause, or the one that its lines name.
  ///
  /// The product of the cause, or the only address with TLS, also tells peers apart.
  private func server(of cause: FoundCause) -> String? {
    if scope.incident?.basis == .named { return cause.incident }
    let peers = cause.incident.flatMap { scope.base.health.services[$0]?.status.dependsOn } ?? []
    let words = evidence(of: cause).flatMap(\.samples).flatMap { sample in
      sample.text.split { !$0.isLetter && !$0.isNumber && !"-_".contains($0) }
    }
    let named = peers.filter { words.contains($0[...]) }
    if let product = library.cause(cause.id)?.appliesTo {
      guard !scope.base.clusterNodes.contains(cause.incident ?? "") else { return nil }
      // Logs alone show no dependencies, but the server may have logged the same fault.
      let suspects = peers.isEmpty ? evidence(of: cause).compactMap(\.service).distinct() : peers
      let servers = suspects.filter { name in
        name != cause.incident && scope.base.stack[name]?.product == product
      }
      return servers.count == 1 ? servers[0] : nil
    }
    let settings = cause.incident.flatMap { scope.base.stack[$0]?.environment } ?? [:]
    let hosts = settings.values.filter { cause.failureClass == .tls && $0.hasPrefix("https://") }
      .map { String($0.trimmingPrefix("https://").prefix { !":/".contains($0) }) }
    let secured = peers.filter { Set(hosts) == [$0] }
    let candidates = [named, secured].first { !$0.isEmpty } ?? peers
    return candidates.count == 1 ? candidates[0] : nil
  }

  private func service(of cause: FoundCause) -> String? {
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
    // A server that works only reports the refused login of the failing client.
    let isClient =
      cause.failureClass == .wrongCredentials
      && services.contains { scope.base.health.services[$0]?.status.state == .healthy }
    if isRootDown || isClient, let server = server(stating: cause, evidence) { return server }
    return isRootDown || isClient || services.contains(root) ? root : services.first ?? root
  }

  /// The service whose log states a fact about itself that the cause requires.
  ///
  /// A client may crash of what its server says at its start: `Skipping initialization`.
  private func server(stating cause: FoundCause, _ evidence: [Finding]) -> String? {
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

extension FoundCause {
  /// Whether it rests on the kill at the end of a stop.
  ///
  /// People stop or restart a service because of a fault, so such a kill is not where it began.
  var isAboutStop: Bool { supporting.contains("container/stop-timeout") }
}

extension [FoundCause] {
  var withStopsLast: [FoundCause] { filter { !$0.isAboutStop } + filter(\.isAboutStop) }
}
