package import Findings
import Health

/// The evidence from which the cause of one incident is sought.
///
/// It holds what the incident's services show, and the facts about services that are well. What
/// belongs to another incident is left out, so that two faults never support one cause.
struct IncidentScope {
  /// Nil where no service is in trouble.
  let incident: Incident?
  let base: EvidenceBase
  /// Whether this scope also answers for the faults that no failing service shows.
  let isMain: Bool
  private let members: Set<String>

  /// Further incidents are listed and not diagnosed: each costs a pass over all causes.
  static let maxDiagnosed = 16

  /// One scope for each incident, and at least one.
  static func all(in base: EvidenceBase) -> [IncidentScope] {
    let incidents = base.health.incidents.prefix(maxDiagnosed)
    guard !incidents.isEmpty else { return [IncidentScope(nil, base, isMain: true)] }
    // What an API says about nodes and collections belongs to the cluster's incident.
    let main = incidents.first { !base.health.members(of: $0).isDisjoint(with: base.clusterNodes) }
    return incidents.map { IncidentScope($0, base, isMain: $0 == main ?? incidents.first) }
  }

  private init(_ incident: Incident?, _ whole: EvidenceBase, isMain: Bool) {
    var members = incident.map(whole.health.members) ?? []
    if !members.isDisjoint(with: whole.clusterNodes) { members.formUnion(whole.clusterNodes) }
    var base = whole
    base.findings = FindingSet(
      whole.findings.all.filter { finding in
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

  /// Whether the evidence of a cause lies in this incident.
  ///
  /// The clients of a service that is down complain in the same words whatever ended it, so only
  /// the root's own evidence counts then.
  func isExplained(by evidence: [Finding]) -> Bool {
    guard let incident else { return false }
    let isRootDown = base.health.services[incident.root]?.isDown == true
    return evidence.contains { finding in
      guard let name = finding.service else { return isMain }
      guard members.contains(name), finding.severity != .info || finding.kind == .log else {
        return false
      }
      // An everyday error is no cause because its service happens to be failing.
      guard !base.incidental.contains(finding) else { return false }
      return !isRootDown || base.health.services[name]?.status.state != .blocked
        || finding.values["service"]?.contains(incident.root) == true
    }
  }

  /// Whether a cause may hold although no service shows a symptom of it.
  ///
  /// It takes a state: what an API or the engine says, or a line about data or a cluster. A wrong
  /// setting, or an error that came once, is not enough.
  func provesHiddenFault(_ cause: CauseScore, _ evidence: [Finding]) -> Bool {
    guard isMain, !evidence.contains(where: { $0.service.map(members.contains) ?? false }) else {
      return false
    }
    return evidence.contains { finding in
      let state = finding.service.flatMap { base.health.services[$0]?.status.state }
      // Nothing shows that this service works, so all that is known of it counts.
      if state == .unknown || base.health.services.isEmpty { return true }
      // One line and the setting that brings it about confirm each other.
      // A setting that was only looked up for a single error confirms nothing.
      let isBackedBySetting =
        finding.kind == .log
        && evidence.contains { $0.kind == .compose && !base.incidental.contains($0) }
      if base.incidental.contains(finding) {
        return isBackedBySetting && finding.severity >= .warning && cause.confidence > .possible
      }
      guard cause.confidence > .possible else {
        return isBackedBySetting || finding.kind == .api
          || finding.kind != .compose && finding.severity == .error
      }
      return finding.kind != .compose && (finding.kind != .container || finding.severity != .info)
    }
  }

  /// Whether evidence lies in a service that looks well, and that the root cannot reach.
  func concernsBlamedPeer(_ evidence: [Finding]) -> Bool {
    guard let root = incident.flatMap({ base.health.services[$0.root] }), root.blamesPeer else {
      return false
    }
    return evidence.contains { $0.service.map(root.status.dependsOn.contains) ?? false }
  }
}

extension Finding {
  /// The name of its subject, if that is a service.
  package var service: String? { subject?.kind == .service ? subject?.name : nil }
}

extension FindingSet {
  /// Whether it has a finding of the same id and subject.
  package func contains(_ other: Finding) -> Bool { finding(other.id, about: other.subject) != nil }
}
