import BuiltInPatterns
package import Findings
import Health

/// The evidence for diagnosing one incident.
///
/// It holds the findings of the incident's services and the facts about healthy ones. Other
/// incidents are left out, so that two faults never support one cause.
struct IncidentScope {
  /// Nil where no service is in trouble.
  let incident: Incident?
  let base: EvidenceBase
  /// Whether this scope also covers faults that no failing service shows.
  let isMain: Bool
  private(set) var isOver = false
  private let members: Set<String>

  /// Further incidents are listed and not diagnosed: each costs a pass over all causes.
  static let maxDiagnosed = 16

  /// One scope for each incident, and at least one.
  static func all(in base: EvidenceBase) -> [IncidentScope] {
    let incidents = base.health.incidents.prefix(maxDiagnosed)
    guard !incidents.isEmpty else { return [IncidentScope(nil, base, isMain: true)] }
    // API findings about nodes and collections belong to the cluster's incident.
    let main = incidents.first { !base.health.members(of: $0).isDisjoint(with: base.clusterNodes) }
    return incidents.map { IncidentScope($0, base, isMain: $0 == main ?? incidents.first) }
  }

  private init(_ incident: Incident?, _ whole: EvidenceBase, isMain: Bool) {
    var members = incident.map(whole.health.members) ?? []
    if !members.isDisjoint(with: whole.clusterNodes) { members.formUnion(whole.clusterNodes) }
    var base = whole
    let refuted = whole.refutedFindings
    base.findings = FindingSet(
      whole.findings.all.filter { finding in
        guard !refuted.contains(finding), !whole.isUnrelatedVariable(finding),
          !whole.isNotInForce(finding),
          incident == nil || !whole.isBetweenOthers(finding, than: members),
          incident == nil || !finding.concernsOnlyOwnFiles
            || members.contains(finding.service ?? "")
        else { return false }
        guard let name = finding.service else {
          return isMain || finding.kind == .compose || finding.kind == .container
        }
        guard let service = whole.health.services[name], service.incident != nil else {
          return true
        }
        // The crash or the failing health check of a blocked service is a consequence.
        let isOwnState =
          finding.kind == .container && finding.severity >= .warning
          && finding.values["peer"] == nil
        return members.contains(name) && !(service.status.state == .blocked && isOwnState)
      })
    (self.incident, self.base, self.isMain, self.members) = (incident, base, isMain, members)
  }

  /// The evidence of an incident that is over, as it was in that period.
  init(past incident: Incident, _ whole: EvidenceBase) {
    var base = whole
    let all = whole.findings.all + whole.deletedFindings
    base.findings = FindingSet(all.filter { finding in finding.mayBelong(to: incident) })
    for finding in whole.deletedFindings { base.products[finding.family, default: []] += [] }
    base.ended = FindingSet()
    (self.incident, self.base, isMain, members, isOver) = (incident, base, false, [], true)
  }

  /// What connects a cause with a failure; that a service has a risk and also fails does not.
  func link(_ cause: FoundCause, _ evidence: [Finding]) -> Candidate.Link? {
    guard evidence.contains(where: \.isSymptom) else {
      // A server that waits for a lock logs nothing; its clients cannot connect.
      let isWaiting = cause.failureClass == .dataLocked && Set(evidence.map(\.kind)).count > 1
      return isWaiting && concernsBlamedPeer(evidence) ? .known : nil
    }
    if isOver, let incident { return cause.belongsToPeriod(incident) ? .known : nil }
    guard !isBesideCrash(cause, evidence) else { return nil }
    if isExplained(by: evidence) || isRefusalOfRoot(cause, evidence) { return .known }
    guard provesHiddenFault(cause, evidence) else { return nil }
    return concernsBlamedPeer(evidence) ? .known : .observed
  }

  /// Whether a cause has only lines that the root outlived, and it crashed of an error of another class.
  private func isBesideCrash(_ cause: FoundCause, _ evidence: [Finding]) -> Bool {
    guard let root = incident?.root, base.health.services[root]?.isDead == true,
      !base.clusterNodes.contains(root),
      let last = base.decisive[root], last.failureClass ?? cause.failureClass != cause.failureClass
    else { return false }
    return evidence.filter { $0.role != .state }.allSatisfy { finding in
      finding.kind == .log && finding.service == root
        && finding.samples.allSatisfy {
          $0.line ?? 0 < last.evidence.line ?? 0 && $0.text != last.evidence.text
        }
    }
  }

  /// Whether the evidence of a cause lies in this incident.
  ///
  /// Clients log the same errors whatever stopped a service, so if the root is down only its own
  /// evidence counts. That a root in a crash loop does not run is true only between its runs.
  private func isExplained(by evidence: [Finding]) -> Bool {
    guard let incident else { return false }
    let isRootDown = base.health.services[incident.root]?.isDown == true
    let isRootLooping = base.health.services[incident.root]?.isLooping == true
    return evidence.filter(\.isSymptom).contains { finding in
      guard let name = finding.service else { return isMain }
      guard members.contains(name), finding.severity != .info || finding.kind == .log else {
        return false
      }
      // A background error is no cause just because its service is failing.
      guard !base.incidental.contains(finding) else { return false }
      return !isRootDown || base.health.services[name]?.status.state != .blocked
        || !isRootLooping && finding.values["service"]?.contains(incident.root) == true
    }
  }

  /// Whether a cause may hold although no service shows a symptom of it.
  ///
  /// This needs a finding that is a proof, a log line about data or a cluster, or an error together
  /// with the setting that causes it.
  private func provesHiddenFault(_ cause: FoundCause, _ evidence: [Finding]) -> Bool {
    let observed = evidence.filter { $0.role != .setting }.compactMap(\.service)
    guard isMain, members.isDisjoint(with: observed) else { return false }
    return evidence.filter(\.isSymptom).contains { finding in
      let state = finding.service.flatMap { base.health.services[$0]?.status.state }
      // Nothing shows that this service works, so all that is known of it counts.
      if state == .unknown || base.health.services.isEmpty { return true }
      // A line and the setting that causes it confirm each other, unless the setting was only
      // looked up for a single error.
      let isBackedBySetting =
        finding.kind == .log
        && evidence.contains { $0.kind == .compose && !base.incidental.contains($0) }
      if base.incidental.contains(finding) {
        return isBackedBySetting && finding.severity >= .warning && cause.isAccepted
      }
      // A line of every start proves no fault; with a wrong setting it leaves the question open.
      guard finding.role == .proof || finding.kind == .log && finding.severity != .info else {
        return isBackedBySetting && !cause.isAccepted
      }
      return cause.isAccepted || isBackedBySetting || finding.kind == .api
        || finding.severity == .error
    }
  }

  /// Whether a server of the crashed root logged that it turned a client away during that run.
  private func isRefusalOfRoot(_ cause: FoundCause, _ evidence: [Finding]) -> Bool {
    guard let root = incident.flatMap({ base.health.services[$0.root] })?.status,
      cause.failureClass?.isAboutClient == true,
      // A client that did not find its server is not the one that was turned away.
      base.decisive[root.name]?.failureClass != .nameNotResolved,
      evidence.contains(where: { $0.role == .state && $0.service == root.name })
    else { return false }
    return evidence.contains { $0.kind == .log && root.dependsOn.contains($0.service ?? "") }
  }

  /// Whether the evidence is about a seemingly healthy service that the root cannot reach.
  private func concernsBlamedPeer(_ evidence: [Finding]) -> Bool {
    guard let root = incident.flatMap({ base.health.services[$0.root] }), root.blamesPeer else {
      return false
    }
    return evidence.contains { $0.service.map(root.status.dependsOn.contains) ?? false }
  }
}

extension EvidenceBase {
  /// For a restriction in the files, the finding of a container that has it.
  private static let restrictions: [String: String] = [
    "compose/cpu-limit-low": "cpu-limit", "compose/pids-limit-low": "pids-limit",
    "compose/ulimit-nofile-low": "nofile-limit", "compose/shm-small": "shm-limit",
    "compose/cap-drop-needed": "capabilities-dropped", "compose/read-only-root": "read-only-rootfs",
  ]

  /// Whether the files restrict a service in a way that its container is not restricted.
  fileprivate func isNotInForce(_ finding: Finding) -> Bool {
    guard let name = Self.restrictions[finding.id] else { return false }
    return services.contains { $0.service == finding.service && $0.container != nil }
      && findings.finding("container/" + name, about: finding.subject) == nil
  }

  /// Whether a finding is a wrong setting of a connection, neither end of which shows a symptom.
  fileprivate func isBetweenOthers(_ finding: Finding, than members: Set<String>) -> Bool {
    guard finding.role == .setting, let client = finding.service, let peers = finding.values["peer"]
    else { return false }
    let ends = Set([client] + peers)
    return ends.isDisjoint(with: members)
      && !findings.all.contains { other in
        other.isSymptom && other.severity >= .warning && ends.contains(other.service ?? "")
      }
  }

  /// Whether a finding is about variables without a value, none of which an error names.
  fileprivate func isUnrelatedVariable(_ finding: Finding) -> Bool {
    guard finding.role == .setting, finding.id.contains("/variable-") else { return false }
    let names = Set(["variable", "setting"].flatMap { finding.values[$0] ?? [] })
    let errors = findings.all.filter { $0.isSymptom && $0.severity != .info }
    let texts =
      (errors.flatMap(\.samples) + decisive.values.map(\.evidence)).map(\.text)
      + errors.flatMap { $0.values["variable"] ?? [] } + decisive.values.flatMap(\.objects)
    return texts.allSatisfy { text in
      let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
      return !words.contains { names.contains(String($0)) || names.contains($0.uppercased()) }
    }
  }
}

extension Finding {
  private static let aboutOwnFiles = Set(BuiltInPatterns.words("scope/own-files"))

  /// Whether it can explain only an error of its own service, since no other sees those files.
  fileprivate var concernsOnlyOwnFiles: Bool { Self.aboutOwnFiles.contains(id) }

  /// The name of its subject, if that is a service.
  package var service: String? { subject?.kind == .service ? subject?.name : nil }
}

extension FindingSet {
  /// Whether it has a finding of the same id and subject.
  package func contains(_ other: Finding) -> Bool { finding(other.id, about: other.subject) != nil }
}
