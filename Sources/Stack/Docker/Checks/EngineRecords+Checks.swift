package import Findings

extension EngineRecords {
  /// What sockets and entrypoints show about the errors that logs and engine report.
  ///
  /// No finding is an error, and a missing one never counts against a cause.
  ///
  /// - Parameter findings: The current findings, including those about connections.
  /// - Returns: One finding per id and service.
  package func checkFindings(for findings: [Finding]) -> [Finding] {
    let list =
      socketFindings(for: findings) + entrypointFindings(for: findings) + coveredFileFindings()
    return FindingSet(list).all
  }

  /// The checks that were not observable and would have decided a current fault.
  ///
  /// Empty for evidence that was saved without checks.
  package func checkCoverage(for findings: [Finding]) -> [Coverage] {
    let refusing = Set(
      findings.filter { Self.undecidedRefusedIDs.contains($0.id) }
        .flatMap { $0.values["service"] ?? [$0.subject?.name ?? ""] })
    let full = Set(findings.filter { $0.condition == .fullDisk }.compactMap(\.subject?.name))
    var missing: [String: String] = [:]
    for (container, check) in checked where container.hasProcess {
      if refusing.contains(container.service), check.listeners == nil,
        container.networkMode != "host"
      {
        missing["checks/\(container.service)/sockets"] = "The ports of \(container.service)"
      }
      let written = container.checkedMounts.filter(\.isWritable).map(\.destination)
      let spaces = (container.scratchPaths + written).map { check.paths[$0]?.space }
      let isFullOneKnown = check.paths.values.contains { $0.space?.isFull == true }
      if full.contains(container.service), spaces.contains(nil), !isFullOneKnown {
        missing["checks/\(container.service)/space"] = "The free space of \(container.service)"
      }
    }
    return missing.sorted { $0.key < $1.key }.map { what, words in
      let why = "\(words) could not be read; logtriage --exec looks inside the container."
      return Coverage(what, .notObservable(why: why))
    }
  }

  /// The findings about refused connections that a list of sockets would explain.
  private static let undecidedRefusedIDs: Set<String> = [
    "container/peer-refuses", "container/peer-port-not-exposed", "container/healthcheck-refused",
  ]

  /// The containers that were checked, each with its result.
  package var checked: [(container: ContainerInspection, check: ContainerCheck)] {
    let byName = Dictionary(checks.values.map { ($0.container, $0) }) { first, _ in first }
    return inspections.values.filter { !$0.isOneOff }.compactMap { container in
      byName[container.name].map { (container, $0) }
    }
  }

  /// Makes a finding of a check.
  ///
  /// One that confirms a log finding takes its times, so that both expire together.
  package func checkFinding(
    _ name: String, _ observed: String, service: String,
    values: [String: [String]], severity: Severity = .warning, confirming logFinding: Finding? = nil
  ) -> Finding {
    var finding = Finding(
      id: "check/" + name, kind: .container, severity: severity, title: observed,
      subject: .service(service), first: logFinding?.first, last: logFinding?.last,
      samples: [Evidence(source: checks.source, text: observed)], values: values)
    finding.isLiveCheck = true
    return finding
  }
}
