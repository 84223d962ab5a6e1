import Basics
import Diagnosis
import Docker
import Findings
import Intake
import StackModel
import Weaviate

/// What the latest start of each node means for the cluster.
struct RecentStarts {
  private let cluster: ClusterView
  private let containers: [ContainerInspection]
  private var found: FindingSet
  private let now: Timestamp?

  static let replacedID: String = "weaviate/replaced-empty"
  static let goneID: String = "weaviate/earlier-data-gone"

  /// Real nodes saw each other again within this time.
  private static let maxRejoinSeconds = 90.0
  /// How long reports mention an empty start, which may well have been intended.
  private static let emptyStartNoticeSeconds = 86_400.0

  /// With these findings, waiting does not help, or queries already return incomplete results.
  private static let rejoinObstacles: [String] = [
    "weaviate/api/addresses-swapped", "weaviate/api/fewer-names-than-nodes",
    "weaviate/api/counts-differ-by-node", "weaviate/api/count-failed",
  ]

  init(
    _ cluster: ClusterView, containers: [ContainerInspection], found: FindingSet, now: Timestamp?
  ) {
    let services = Set(cluster.expected.map(\.service))
    self.cluster = cluster
    self.containers = containers.filter { !$0.isOneOff && services.contains($0.service) }
    self.found = found
    self.now = now
  }

  /// The services that came back with their data a short time ago, and not after a crash.
  func restarted(within seconds: Double) -> [String] {
    let recent: [ContainerInspection] = containers.filter { container in
      guard let started = container.state.started, let now else { return false }
      return container.restartCount == 0 && !hasStartedEmpty(container, since: started)
        && now.seconds(since: started) < seconds
    }
    return recent.map(\.service).sorted()
  }

  /// The services that started without data a short time ago, and have run since.
  func emptied(within seconds: Double) -> [String] {
    containers.filter { container in
      guard let started = container.state.started, let now else { return false }
      return container.restartCount == 0 && hasStartedEmpty(container, since: started)
        && now.seconds(since: started) < seconds
    }.map(\.service)
  }

  /// The finding that the member lists differ just after a restart, on a version that repairs them.
  var rejoinFindings: [Finding] {
    let services: [String] = restarted(within: Self.maxRejoinSeconds)
    let hasWrongSetting: Bool = found.all.contains { $0.kind == .compose && $0.severity == .error }
    guard !services.isEmpty, let difference = found.all("weaviate/api/gossip-differs").first,
      found.contains("weaviate/api/one-leader"), cluster.expected.allSatisfy(canRejoinByItself),
      !hasWrongSetting, !Self.rejoinObstacles.contains(where: { found.contains($0) })
    else { return [] }
    return [
      Finding(
        id: "weaviate/rejoin-in-progress", kind: .api, severity: .warning,
        title: "\(services.listed(max: 5)) restarted in the last \(Int(Self.maxRejoinSeconds)) s",
        samples: difference.samples)
    ]
  }

  /// The warning that every node has replaced an earlier container, and found no data.
  ///
  /// No peer is left to show the loss, and a client's next write makes the cluster look normal.
  func emptyStartWarning(after history: StackHistory) -> String? {
    if let elsewhere = found.all(DataElsewhere.id).first {
      guard !found.contains("weaviate/api/holds-nothing") else { return nil }
      return "Warning: \(elsewhere.title), but started empty on another data path. Its earlier "
        + "data may be there."
    }
    guard containers.count == cluster.expected.count, containers.allSatisfy(isEmptyReplacement),
      !containers.allSatisfy({ Self.neverHadData(before: $0, history) }),
      let created = containers.compactMap(\.created).max(), let now,
      now.seconds(since: created) < Self.emptyStartNoticeSeconds
    else { return nil }
    let names: String = containers.map(\.service).sorted().listed(max: 5)
    return
      "Warning: \(names) started empty after being recreated at \(Phrase.zonedClock(created)). "
      + "Any earlier data is missing; look for it on its earlier volume or folder, or in a backup."
  }

  /// The findings with what is known of the data that nodes had before they started empty.
  ///
  /// Data counts as gone only if a client misses it, and no mount can have it.
  mutating func addingEarlierData(in records: [SavedResponse]) -> FindingSet {
    let elsewhere: [Finding] = DataElsewhere.findings(in: records, startedEmpty: startedEmpty)
    let holders: [String?] = elsewhere.map(\.service)
    let kept: [Finding] = found.all.filter { finding in
      finding.id != "weaviate/shards-emptied" || !holders.contains(finding.service)
    }
    found = FindingSet(kept + elsewhere + replacements + possibleReplacements)
    let misses: [Finding] = ["no-schema", "collection-unknown"].flatMap { name in
      found.all("weaviate/request/\(name)")
    }
    guard let miss = misses.first, found.contains("weaviate/api/holds-nothing"),
      found.contains(Self.replacedID) || found.contains("container/recreated"),
      containers.allSatisfy({ DataElsewhere.candidates(in: $0).isEmpty }),
      found.contains("compose/weaviate/data-path-not-on-volume")
    else { return found }
    let gone = Finding(
      id: Self.goneID, kind: .api, severity: .info,
      title: "A client misses collections since the containers were replaced", samples: miss.samples
    )
    found.merge(FindingSet([gone]))
    return found
  }

  /// The services whose present container found no data at a start.
  private var startedEmpty: [String] {
    containers.filter { container in
      container.created.map { hasStartedEmpty(container, since: $0) } ?? false
    }.map(\.service)
  }

  /// A finding for each node whose container has replaced another, which its label tells longer than the events.
  private var replacements: [Finding] {
    let labelled: [String] = containers.filter { $0.labels["com.docker.compose.replace"] != nil }
      .map(\.service)
    return labelled.filter(startedEmpty.contains).compactMap { service in
      guard let start = found.finding("weaviate/raft/no-state-on-disk", about: .service(service))
      else { return nil }
      return Finding(
        id: Self.replacedID, kind: .container, severity: .info,
        title: "It replaced an earlier container, and started empty", subject: .service(service),
        samples: start.samples)
    }
  }

  /// Without the engine's data, nothing tells a first start from one that has lost its data.
  private var possibleReplacements: [Finding] {
    guard containers.isEmpty, found.contains("compose/weaviate/data-path-not-on-volume") else {
      return []
    }
    return found.all("weaviate/startup/schema-empty").map { start in
      Finding(
        id: "weaviate/possibly-replaced", kind: .container, severity: .info,
        title: "It started empty, and may have replaced an earlier container",
        subject: start.subject, samples: start.samples)
    }
  }

  private func canRejoinByItself(_ node: ExpectedNode) -> Bool {
    guard let view = cluster.view(ofService: node.service), view.ready == 200,
      let version = view.version.flatMap(WeaviateVersion.init(tag:))
    else { return false }
    return WeaviateCutOff.periodicRejoin.isReached(by: version)
  }

  /// Whether the kept logs of its predecessors have their starts, and none found or stored anything.
  private static func neverHadData(before container: ContainerInspection, _ history: StackHistory)
    -> Bool
  {
    let earlier = history.logs.filter { $0.service == container.service && $0.id != container.id }
    let signsOfData: Set<String> = [
      "weaviate/raft/state-on-disk", "weaviate/raft/store-corrupt", "weaviate/raft/node-ready",
      "weaviate/raft/leader-found", "weaviate/shard/created", "weaviate/shard/loaded",
    ]
    // Most failed starts end before the store is opened, and leave open what it holds.
    let signsOfNoCluster: Set<String> = [
      "weaviate/raft/no-state-on-disk", "weaviate/gossip/no-private-address",
    ]
    return !earlier.isEmpty
      && earlier.allSatisfy { log in
        let ids: [String] = log.findings.map(\.id)
        return log.hasAllFindings && signsOfData.isDisjoint(with: ids)
          && !signsOfNoCluster.isDisjoint(with: ids)
      }
  }

  private func isEmptyReplacement(_ container: ContainerInspection) -> Bool {
    guard let created = container.created, hasStartedEmpty(container, since: created) else {
      return false
    }
    // `docker compose down` leaves no label. It deletes volumes only if the user asks for that.
    let signsOfRemoval: [String] = [
      "container/recreated", "compose/weaviate/data-path-not-on-volume",
    ]
    return container.labels["com.docker.compose.replace"] != nil
      || signsOfRemoval.allSatisfy { found.finding($0, about: .service(container.service)) != nil }
  }

  private func hasStartedEmpty(_ container: ContainerInspection, since time: Timestamp) -> Bool {
    let line = found.finding("weaviate/raft/no-state-on-disk", about: .service(container.service))
    // Weaviate logs whole seconds.
    return line?.last.map { $0.seconds(since: time) > -1 } ?? false
  }
}
