import Findings

/// What the time since an error tells of a repair: logs keep the lines of a fault that was mended.
struct Repairs {
  let base: EvidenceBase

  /// Faults that fail every request until somebody mends them, so a success shows the repair.
  private static let ofEachRequest: Set<FailureClass?> = [
    .nameNotResolved, .connectionRefused, .notReadyYet, .wrongCredentials, .databaseNotPrepared,
    .tls, .protocolMismatch, .listensElsewhere, .pathNotPermitted, .fileMissing, .refusedByPolicy,
  ]
  /// Faults that may pause with the load, so a success counts only after a restart.
  private static let ofLoad: Set<FailureClass?> = [
    .limitReached, .outOfMemory, .diskFull, .peerUnreachable, .settingInvalid, .settingMissing,
  ]

  /// Tells the findings about failed requests that work again.
  func endedByRequests(_ library: CauseLibrary) -> (Finding) -> Bool {
    guard let outage = base.outage else { return { _ in false } }
    // What the engine says of a container's own trouble holds, whatever requests do.
    let isOfOutage = { (finding: Finding) in
      outage.covers(finding.last) && (finding.kind == .log || finding.severity < .error)
    }
    let ids = base.findings.all.filter(isOfOutage).map(\.id)
    let isRestarted = base.startedByHand.values.contains { $0 > outage.first }
    let patterns = library.causes.filter { cause in
      Self.ofEachRequest.contains(cause.failureClass)
        || isRestarted && Self.ofLoad.contains(cause.failureClass)
    }.filter { cause in
      cause.requires.joined().map(Pattern.init).contains { ids.contains(where: $0.matches) }
    }.flatMap { $0.evidence.map(\.finding) + $0.explains }.map(Pattern.init)
    return { finding in isOfOutage(finding) && patterns.contains { $0.matches(finding.id) } }
  }

  /// The service that was restarted after all that speaks for a cause; nothing shows whether that helped.
  func restarted(since cause: CauseJudgement, _ observations: Observations) -> String? {
    guard Self.ofEachRequest.union(Self.ofLoad).contains(cause.failureClass) else { return nil }
    let findings = cause.supporting.flatMap { observations.current[$0] ?? [] }
    let dated = findings.filter { $0.last != nil }
    // A wrong setting or state is of today.
    guard let last = cause.last,
      !findings.contains(where: { $0.kind != .log && $0.severity == .error }),
      !findings.contains(where: { $0.last == nil && $0.severity == .warning })
    else { return nil }
    // Only the clients' logs may be left of a server that got a new container.
    let products = Set(dated.map { String($0.id.prefix { $0 != "/" }) })
    let servers = base.stack.services.filter { $0.product.map(products.contains) == true }
    let services =
      dated.flatMap { [$0.subject?.name ?? ""] + ($0.values["service"] ?? []) }
      + servers.map(\.service)
    // The engine dates a start when the program may have spoken already.
    return services.sorted().first { base.startedByHand[$0]?.seconds(since: last) ?? 0 > 0.5 }
  }
}
