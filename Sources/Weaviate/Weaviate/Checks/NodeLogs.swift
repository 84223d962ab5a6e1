import Findings

/// The log findings and log spans of the Weaviate services of a run.
struct NodeLogs {
  let services: Set<Subject>
  let logs: [ServiceLog]
  private let set: FindingSet

  init(_ findings: FindingSet, _ logs: [ServiceLog], leavingOut others: Set<String> = []) {
    let excluded = Set(others.map(Subject.service))
    set =
      others.isEmpty
      ? findings : FindingSet(findings.all.filter { !($0.subject.map(excluded.contains) ?? false) })
    let subjects = set.all.filter { $0.kind == .log && $0.family == "weaviate" }
      .compactMap(\.subject)
    let services = Set(subjects)
    self.services = services
    self.logs = logs.filter { services.contains(.service($0.service)) }
  }

  /// The findings of one signature below `weaviate/`, one per service.
  func all(_ name: String) -> [Finding] { set.all("weaviate/\(name)") }

  func finding(_ name: String, _ subject: Subject?) -> Finding? {
    set.finding("weaviate/\(name)", about: subject)
  }

  func log(_ subject: Subject?) -> ServiceLog? {
    logs.first { subject == .service($0.service) }
  }

  /// Whether the version also tries to join gossip members outside RAFT_JOIN.
  ///
  /// Nodes that started alone may then still end in one cluster. False where the version is unknown.
  var triesGossipMembers: Bool {
    logs.flatMap(\.versions).compactMap(SoftwareVersion.init).contains { version in
      StartOrder.mergingReleases?.contains(version) ?? false
    }
  }

  /// Whether a service has a leader at the end.
  ///
  /// Its last `raft/leader-found` or the like follows every loss and stop, and its log ends at most
  /// 20 seconds before the others.
  func hasLeader(_ service: Subject, formed: [String], lost: [String]) -> Bool {
    func last(_ names: [String]) -> Timestamp? {
      names.compactMap { finding($0, service)?.last }.max()
    }
    guard let found = last(formed), let own = log(service)?.last, let end else { return false }
    if let loss = last(lost), loss >= found { return false }
    if let stop = last(["startup/shutting-down", "startup/stopped"]), stop > found { return false }
    return end.seconds(since: own) < 20
  }

  /// The elections of the nodes that never stepped down, and still logged after the last election.
  ///
  /// The log of a leader that was killed just ends.
  var lastingLeaders: [Finding] {
    let ends = [
      "raft/follower", "raft/quorum-lost-stepping-down", "startup/shutting-down",
      "startup/auto-schema",
    ]
    let leaders = all("raft/leader-elected").filter { election in
      guard let elected = election.last else { return false }
      return ends.compactMap { finding($0, election.subject)?.last }.allSatisfy { $0 < elected }
    }
    guard let latest = leaders.compactMap(\.last).max() else { return [] }
    // A leader that is cut off steps down within seconds.
    return leaders.filter { log($0.subject)?.last?.seconds(since: latest) ?? 0 >= 10 }
  }

  /// The last time in any of the logs.
  var end: Timestamp? { logs.compactMap(\.last).max() }

  /// Whether the same service opened its REST port after the last line of a finding.
  func served(after finding: Finding) -> Bool {
    guard let serving = self.finding("startup/serving", finding.subject)?.last else { return false }
    guard let last = finding.last else { return true }
    return serving >= last
  }
}
