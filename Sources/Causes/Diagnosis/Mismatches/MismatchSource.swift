import Basics
import BuiltInPatterns
import Findings
import Health
import StackModel

/// Proposes the mismatch of the stack that best explains an error of its client, whatever the wording.
///
/// It is likely if the errors say nothing, and confirmed if one shows a class of the mismatch.
struct MismatchSource {
  private let matched: MatchedCauses
  /// What the cause files make of the errors of the incident.
  private let accepted: [Candidate]

  init(matched: MatchedCauses, known: [Candidate]) {
    self.matched = matched
    let all = known.filter { $0.cause.isAccepted && $0.link != nil }
    let specific = all.filter { own in
      !own.cause.isLastResort
        && !all.contains { matched.library.isConsequence(own.cause.id, of: $0.cause.id) }
    }
    accepted = specific.isEmpty ? all : specific
  }

  /// What the lines of an incident say about one mismatch, the weakest first.
  private enum Support: Comparable {
    case silent, sameClass, named, sameClassAndNamed
  }

  private var base: EvidenceBase { scope.base }
  private var scope: IncidentScope { matched.scope }
  private var library: CauseLibrary { matched.library }
  private var observations: Observations { matched.text.observations }

  var candidates: [Candidate] {
    let supported = base.mismatches.enumerated().compactMap { index, mismatch in
      support(of: mismatch).flatMap { support in
        confidence(of: mismatch, support).map { (index: index, support: support, confidence: $0) }
      }
    }
    let best = supported.max {
      ($0.confidence, $0.support, base.mismatches[$0.index].certainty, $1.index)
        < ($1.confidence, $1.support, base.mismatches[$1.index].certainty, $0.index)
    }
    guard let best else { return proven }
    let link: Candidate.Link =
      switch best.support {
      case .silent: .circumstance
      case .sameClass: .known
      case .named, .sameClassAndNamed: .named
      }
    return [candidate(best.index, best.confidence, link)]
  }

  private func candidate(_ index: Int, _ confidence: Confidence, _ link: Candidate.Link)
    -> Candidate
  {
    let mismatch = base.mismatches[index]
    let showing = causes(showing: mismatch)
    var cause = cause(index, confidence, shownBy: showing.map(\.cause))
    cause.incident =
      link == .observed ? base.health.root(of: mismatch.service) : scope.incident?.root
    var candidate = Candidate(.mismatch, link: link, cause)
    let errors = (showing.map(\.error) + [base.decisive[mismatch.client]]).compactMap(\.self)
    candidate.error =
      errors.first { error in mismatch.mention(in: error.evidence.text) == .this } ?? errors.first
    (candidate.text, candidate.isServiceCertain) = (matched.text, true)
    candidate.consequences = Set(
      matched.present.filter { shows($0, mismatch) || follows($0, from: mismatch) }.map(\.id))
    candidate.repair = library.cause(cause.id)?.remedy.map { .planned($0, cause, matched.text) }
    // A doubtful mismatch is listed only as a cause.
    if !base.findings.contains(mismatch.finding) { candidate.finding = mismatch.finding }
    return candidate
  }

  /// The first mismatch that the kernel proves in a service of which no log complains.
  private var proven: [Candidate] {
    let index = base.mismatches.firstIndex { mismatch in
      mismatch.certainty == .proven && !base.clusterNodes.contains(mismatch.client)
        && base.findings.contains(mismatch.finding)
        && [mismatch.client, mismatch.server].allSatisfy {
          $0.flatMap { base.health.services[$0]?.incident } == nil
        }
    }
    guard scope.isMain, let index, causes(showing: base.mismatches[index]).isEmpty
    else { return [] }
    return [candidate(index, .confirmed, .observed)]
  }

  // MARK: Weighing

  /// Nil where the mismatch is not of this incident, or its lines point elsewhere.
  private func support(of mismatch: SettingMismatch) -> Support? {
    guard isConcerned(mismatch) else { return nil }
    let line = base.decisive[mismatch.client]
    // A doubtful setting of a server explains only what its client has run into.
    guard
      mismatch.certainty != .doubtful || !mismatch.kind.isOfAddress
        || base.health.services[mismatch.client] != nil
    else { return nil }
    let showing = causes(showing: mismatch).map(\.cause)
    let matchesFailureClass = line?.failureClass.map(mismatch.kind.failureClasses.contains) ?? false
    let hasOtherClass =
      line.map { !matchesFailureClass && statesFault($0, besides: mismatch) } ?? false
    // A server's own line on a refused login counts, whatever its client makes of the refusal.
    if hasOtherClass, showing.isEmpty || mismatch.kind.isOfAddress { return nil }
    // A cause that has a wrong setting of its own needs no other.
    guard !showing.contains(where: { restsOnOtherSetting($0, than: mismatch) }) else { return nil }
    let texts =
      [line?.evidence.text].compactMap { $0 }
      + lines(of: showing).filter { $0.severity >= .warning }.flatMap(\.samples).map(\.text)
    if [.user, .password, .sharedSecret].contains(mismatch.kind), hasLoggedIn(line, texts) {
      return nil
    }
    let mentions = texts.map(mismatch.mention)
    let isNamed = mentions.contains(.this)
    guard isNamed || !mentions.contains(.another) else { return nil }
    // An error about some other address does not bear out a mere line of the server.
    let namesAddress = texts.contains(where: Self.hasAddress)
    if mismatch.isStatedByServer, mismatch.certainty == .doubtful, !isNamed, namesAddress {
      return nil
    }
    // HTTP words a refused secret alike for every client.
    if mismatch.kind == .sharedSecret, texts.contains(where: { $0.contains("401 Unauthorized") }) {
      return isNamed ? .sameClassAndNamed : .sameClass
    }
    // An application may hide the address, and say only which product it cannot use.
    if mismatch.kind == .localhost, let product = mismatch.product, !namesAddress,
      accepted.allSatisfy(\.cause.isLastResort),
      texts.contains(where: { Self.calls(product, absentIn: $0) })
    {
      return .sameClassAndNamed
    }
    if isNamed { return showing.isEmpty && !matchesFailureClass ? .named : .sameClassAndNamed }
    // Work that has passed between the two services shows that the setting is not in use.
    if mismatch.kind.isOfAddress, let server = mismatch.server,
      base.servedClients[server]?.contains(mismatch.client) == true
    {
      return nil
    }
    guard showing.isEmpty else { return .sameClass }
    // Circumstance explains only an error that says nothing specific.
    return accepted.allSatisfy { follows($0.cause, from: mismatch) } ? .silent : nil
  }

  /// The known errors that a mismatch leads to: those of its client, and a server's refusal of a login.
  private func causes(showing mismatch: SettingMismatch) -> [Candidate] {
    accepted.filter { known in
      guard shows(known.cause, mismatch) else { return false }
      let writers = lines(of: [known.cause]).filter { $0.severity >= .warning }.compactMap(
        \.service)
      return writers.isEmpty || writers.contains(mismatch.client) || mismatch.kind == .loopbackOnly
        || !mismatch.kind.isOfAddress && writers.contains(mismatch.server ?? mismatch.service)
    }
  }

  private static let missingPermission: [String] = BuiltInPatterns.words("login/permission-missing")

  /// Whether a client lacks a permission, which a server says only after a login that has worked.
  ///
  /// The server's lines may be about another client, so they yield to the client's own refused login.
  private func hasLoggedIn(_ own: DecisiveLine?, _ texts: [String]) -> Bool {
    let isRefused: Bool = own?.failureClass == .wrongCredentials
    return texts.prefix(isRefused ? 1 : texts.count).contains { text in
      Self.missingPermission.contains(where: text.lowercased().containsBytes)
    }
  }

  /// Whether a text says that a product is out of reach, which no answer of that product does.
  private static func calls(_ product: String, absentIn text: String) -> Bool {
    let signs = [
      "not ready", "not live", "not running", "not available", "unavailable", "reachable",
      "connect",
    ]
    let lowered: String = text.lowercased()
    return lowered.contains(product) && signs.contains { lowered.contains($0) }
  }

  /// Whether a text has a host with a port; a time of day has two colons.
  private static func hasAddress(_ text: String) -> Bool {
    text.split(separator: " ").contains { word in
      let parts = word.split(separator: ":")
      return parts.count == 2 && parts[1].allSatisfy(\.isNumber)
    }
  }

  private func confidence(of mismatch: SettingMismatch, _ support: Support) -> Confidence? {
    switch (mismatch.certainty, support) {
    case (.proven, _), (.likely, .sameClass), (.likely, .sameClassAndNamed),
      (.possible, .sameClassAndNamed):
      .confirmed
    case (.likely, _), (.possible, .sameClass), (.possible, .named),
      (.doubtful, .sameClassAndNamed):
      .likely
    // No log line names a secret, and many errors name no port.
    case (.doubtful, .sameClass):
      mismatch.kind == .sharedSecret || mismatch.isStatedByServer || mismatch.witness != nil
        ? .likely : nil
    case (.possible, .silent), (.doubtful, _): nil
    }
  }

  /// Whether the client fails in this incident, or its server complains, and no third is to blame.
  ///
  /// The nodes of a cluster have causes of their own, whose repairs keep an order. So has a service
  /// that was not started.
  private func isConcerned(_ mismatch: SettingMismatch) -> Bool {
    guard let incident = scope.incident, !mismatch.isServerInactive,
      !base.clusterNodes.contains(mismatch.client),
      base.findings.contains(mismatch.finding) || mismatch.certainty == .doubtful
    else { return false }
    if let witness = mismatch.witness, base.health.services[witness]?.status.state != .healthy {
      return false
    }
    let client = base.health.services[mismatch.client]
    let server = mismatch.server.flatMap { base.health.services[$0] }
    if incident.root == mismatch.client { return client?.status.state != .stopped }
    guard base.health.services[incident.root]?.isDown == false else { return false }
    if client?.incident == incident.root { return true }
    // Only the server's log shows a refused login, where the client keeps quiet about it.
    let concernsOtherClient = base.mismatches.contains { other in
      other.server == mismatch.server && other.kind == mismatch.kind
        && base.health.services[other.client]?.incident == incident.root
    }
    return server?.incident == incident.root && client?.incident == nil && !concernsOtherClient
      && mismatch.witness == nil
      && accepted.map(\.cause).contains {
        shows($0, mismatch) && $0.subjects.contains(.service(server?.status.name ?? ""))
      }
  }

  /// Whether a cause says what the mismatch leads to: its class, and no other product's words.
  private func shows(_ cause: FoundCause, _ mismatch: SettingMismatch) -> Bool {
    guard cause.failureClass.map(mismatch.kind.failureClasses.contains) == true else {
      return false
    }
    let product = library.cause(cause.id)?.appliesTo
    return mismatch.kind.isOfAddress || product == nil || product == mismatch.product
      || mismatch.connection?.isUpstream != false
  }

  /// Whether a cause is only a consequence of the mismatch, such as the client's crash.
  private func follows(_ cause: FoundCause, from mismatch: SettingMismatch) -> Bool {
    cause.failureClass == .programBug && library.cause(cause.id)?.isLastResort == true
      || library.downstream(of: mismatch.causeID).contains { $0.id == cause.id }
  }

  private func restsOnOtherSetting(_ cause: FoundCause, than mismatch: SettingMismatch) -> Bool {
    let ids = Set(SettingMismatch.Kind.allCases.map(\.id))
    return !cause.supporting.contains(mismatch.kind.id) && !follows(cause, from: mismatch)
      && cause.id != mismatch.causeID
      && observations.findings(cause.supporting).contains {
        $0.kind == .compose && $0.severity >= .warning && !ids.contains($0.id)
      }
  }

  /// Whether a line has a class, or is an exception that does not name the mismatch.
  private func statesFault(_ line: DecisiveLine, besides mismatch: SettingMismatch) -> Bool {
    let namesException = line.evidence.text.split(separator: " ").prefix(8).contains { word in
      ["Error:", "Exception:"].contains { word.hasSuffix($0) && word != $0 }
    }
    let isAboutIt =
      mismatch.mention(in: line.evidence.text) == .this
      || mismatch.product.map { Self.calls($0, absentIn: line.evidence.text) } == true
    return line.failureClass != nil || namesException && !isAboutIt
  }

  private func lines(of causes: [FoundCause]) -> [Finding] {
    observations.findings(causes.flatMap(\.supporting).distinct()).filter { $0.kind == .log }
  }

  // MARK: Describing

  /// The mismatch as a cause; one that already rests on its finding keeps its id.
  private func cause(_ index: Int, _ confidence: Confidence, shownBy showing: [FoundCause])
    -> FoundCause
  {
    let mismatch = base.mismatches[index]
    let known = showing.first { $0.supporting.contains(mismatch.kind.id) }
    let id = known?.id ?? mismatch.causeID
    var cause = FoundCause(
      id: id, confidence: confidence,
      title: mismatch.headline, explanation: mismatch.kind.reason)
    if let known { cause.confidence = max(confidence, known.confidence) }
    cause.supporting = ((known?.supporting ?? [mismatch.kind.id]) + showing.flatMap(\.supporting))
      .distinct()
    cause.subjects =
      ([.service(mismatch.service), .service(mismatch.client)] + showing.flatMap(\.subjects))
      .distinct()
    cause.first = showing.compactMap(\.first).min() ?? base.decisive[mismatch.client]?.evidence.time
    cause.last = showing.compactMap(\.last).max() ?? cause.first
    cause.leadsTo = known?.leadsTo ?? []
    cause.failureClass = showing.first?.failureClass ?? library.cause(id)?.failureClass
    cause.objects = showing.flatMap(\.objects).distinct()
    cause.group = library.cause(id)?.group ?? .other
    (cause.service, cause.mismatch) = (mismatch.service, index)
    return cause
  }
}
