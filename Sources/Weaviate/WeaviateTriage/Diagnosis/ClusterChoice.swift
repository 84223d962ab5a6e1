import Basics
package import ComposeFile
import Diagnosis
package import Docker
package import Findings
import StackModel
package import Weaviate

/// Groups the Weaviate servers of a project into clusters, and chooses the one to diagnose.
package struct ClusterChoice {
  /// The services of each cluster, the chosen one first; clusters are never compared.
  package private(set) var clusters: [[String]] = []
  /// The chosen cluster as the compose file has it.
  package private(set) var members: [ClusterNode] = []
  /// The changes that link all its members, and those that give them the time to stop.
  private(set) var linkingChanges: [SettingChange] = []
  private(set) var graceChanges: [SettingChange] = []
  private var links: [String: NodeLinks] = [:]

  /// Takes the servers from the compose file, else from the containers, else from logs and API.
  package init(
    _ project: ComposeProject?, inspections: [ContainerInspection] = [],
    responses: [SavedResponse] = [], logged: FindingSet = FindingSet()
  ) {
    let written = (project?.services ?? []).filter(\.isActive).compactMap(WeaviateNode.init)
    let foreign = OtherClusters.services(inspections, members: written.map(\.service.name))
    let containers = inspections.filter { !$0.isOneOff && !foreign.contains($0.service) }
    let services: [String] =
      written.isEmpty
      ? containers.filter(\.isWeaviate).map(\.service).distinct() : written.map(\.service.name)
    for node in written { links[node.service.name] = node.links }
    for container in containers { add(container) }
    add(responses, logged)
    clusters =
      services.isEmpty
      ? groupsWithoutSettings(responses, logged)
      : NodeLinks.groups(services.map { links[$0] ?? NodeLinks() }).map { $0.map { services[$0] } }
    if clusters.count > 1 { clusters = ranked(by: responses) }
    let chosen = Set(clusters.first ?? [])
    let nodes = written.filter { chosen.contains($0.service.name) }
    guard !nodes.isEmpty else { return }
    let cluster = WeaviateCluster(nodes)
    members = cluster.members
    linkingChanges = cluster.linkingChanges
    graceChanges = nodes.compactMap(\.longerStopGrace)
  }

  package var otherServices: [String] { Array(clusters.dropFirst().joined()) }

  /// The first API error of each other cluster, under an id that no cause uses as evidence.
  func errorsOfOthers(_ responses: [SavedResponse]) -> [Finding] {
    clusters.dropFirst().compactMap { firstError(of: $0, responses) }.map { error in
      Finding(
        id: "weaviate/other-cluster", kind: .api, severity: .error, title: error.title,
        subject: error.subject, samples: error.samples)
    }
  }

  private func firstError(of services: [String], _ responses: [SavedResponse]) -> Finding? {
    let expected = services.map { ExpectedNode(service: $0, node: links[$0]?.names.last) }
    return OtherClusters.firstError(of: expected, responses)
  }

  /// The clusters in trouble first, and among equal ones the larger.
  private func ranked(by responses: [SavedResponse]) -> [[String]] {
    let ready = Set(responses.filter { $0.request == .ready && $0.status == 200 }.map(\.service))
    let largest = clusters.map(\.count).max()
    let ranks: [(Int, Int)] = clusters.map { services in
      let isUnready = services.count == largest && !ready.isSuperset(of: services)
      return (isUnready || firstError(of: services, responses) != nil ? 1 : 0, services.count)
    }
    return clusters.indices.sorted { ranks[$0] > ranks[$1] }.map { clusters[$0] }
  }

  // MARK: Links

  private mutating func add(_ container: ContainerInspection) {
    var own = links[container.service] ?? NodeLinks()
    own.hosts += [container.service, container.name, container.hostname]
    own.hosts += container.networks.flatMap { $0.aliases + $0.addresses }
    own.add(settings: container.variable)
    if own.names.isEmpty, !container.hostname.isEmpty { own.names = [container.hostname] }
    links[container.service] = own
  }

  private mutating func add(_ responses: [SavedResponse], _ logged: FindingSet) {
    let lists = responses.filter { [.nodes, .statistics].contains($0.request) }
    for list in Dictionary(grouping: lists, by: \.service) {
      let view = ClusterView(expected: [], responses: list.value)
      let seen = view.listedNames.union(view.members.values.flatMap(\.members))
      links[list.key, default: NodeLinks()].peers += seen.count > 1 ? seen.sorted() : []
    }
    for line in logged.all("weaviate/raft/node-name") {
      links[line.service ?? "", default: NodeLinks()].names += line.values["node"] ?? []
    }
    for line in logged.all("weaviate/gossip/member-event") + logged.all("weaviate/raft/peer-added")
    {
      let peers: [String] = line.values["node"] ?? line.values["peer"] ?? []
      links[line.service ?? "", default: NodeLinks()].peers += peers
    }
  }

  /// Logs do not say whom a node joins, so all are one cluster unless each shows that it is alone.
  private func groupsWithoutSettings(_ responses: [SavedResponse], _ logged: FindingSet)
    -> [[String]]
  {
    let named = logged.all("weaviate/raft/node-name").compactMap(\.service)
    let services = Set(named + responses.map(\.service)).sorted()
    let areAlone = services.allSatisfy { service in
      logged.finding("weaviate/raft/configured-alone", about: .service(service)) != nil
        && Set(links[service]?.peers ?? []).isSubset(of: links[service]?.names ?? [])
    }
    let hasPeers = logged.all.contains { line in
      Self.linesAboutPeers.contains { line.id.hasPrefix("weaviate/" + $0) }
    }
    return areAlone && !hasPeers ? services.map { [$0] } : [services]
  }

  /// The beginnings of the ids of lines that only a node with peers logs.
  private static let linesAboutPeers: [String] = [
    "gossip/join", "gossip/rejoin", "gossip/exchange", "gossip/alone", "gossip/suspect",
    "gossip/marked-failed", "gossip/name-conflict", "gossip/ping-", "gossip/push-pull-",
    "replication/async-disabled",
    "replication/schema-", "replication/peer-", "replication/hashbeat-", "raft/peer-added",
    "raft/nonvoter-added", "api/class-not-found-peer", "api/local-index-not-found",
  ]
}
