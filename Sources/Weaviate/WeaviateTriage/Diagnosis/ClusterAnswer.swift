import Basics
import Diagnosis
import Findings
import StackModel
import Weaviate

/// What only the cluster shows: which node is at fault, and what is lost.
struct ClusterAnswer {
  /// The sentences about lost data.
  private var losses: [String] = []
  /// Those about shards that may never have held an object.
  private var possibleLosses: [String] = []
  /// The sentences that belong to a cause, by its id.
  private var hints: [String: [String]] = [:]
  /// The service that a cause is about, by the cause's id; its peers log the errors.
  private var services: [String: String] = [:]
  /// Whether the nodes follow several leaders, which the table shows without a word about RAFT.
  private var isSplit: Bool = false

  /// Which nodes have left the cluster, and with what.
  private var departure: Finding?

  /// What became of the data of earlier containers; nil if the cluster holds objects.
  private var earlierData: EarlierData?

  private enum EarlierData {
    case lost, possiblyLost

    var sentence: String {
      switch self {
      case .lost:
        "The data that the cluster held before its containers were recreated is lost. Only an old "
          + "container, a backup or a new import brings it back."
      case .possiblyLost:
        "Any data from before its containers were recreated is missing. Look for it on the volumes, "
          + "in an old container, or in a backup."
      }
    }
  }

  private static let removedID: String = "weaviate/node-removed"
  private static let raftDefinition: String =
    "RAFT is the protocol by which the nodes elect a leader and share the schema."

  init() {}

  init(_ found: FindingSet, _ cluster: ClusterView, gaps: [String], volumes: [String]?) {
    let aboutLosses: [Finding] = [
      "weaviate/api/shards-never-stored", "weaviate/shards-emptied", "weaviate/repair-with-loss",
    ].flatMap { found.all($0) }
    isSplit = cluster.isSplit
    losses = aboutLosses.flatMap { $0.values["loss"] ?? [] }
    possibleLosses = aboutLosses.flatMap { $0.values["possible-loss"] ?? [] }
    func hint(_ id: String) -> [String] { found.all(id).flatMap { $0.values["hint"] ?? [] } }
    if found.contains("weaviate/api/holds-nothing"), losses.isEmpty {
      earlierData = found.contains(RecentStarts.goneID) ? .lost : .possiblyLost
    }
    hints["weaviate/node-down"] = hint("weaviate/silent-with-memory-limit")
    hints["weaviate/data-not-persistent"] =
      hint("compose/weaviate/data-path-not-on-volume")
      + (earlierData.map { [$0.sentence] } ?? [])
    hints["weaviate/clients-held"] = found.all("weaviate/client-held")
      .flatMap { $0.values["reason"] ?? [] }.map { "It waits because \($0)." }
    departure = found.all("weaviate/api/node-left").first
    hints[Self.removedID] = [UnusedVolumes.sentence(on: volumes)]
    hints["weaviate/replica-content-differs"] = found.all("weaviate/api/content-differs")
      .flatMap { $0.values["sample"] ?? [] }.map { "\($0)." }
    hints["weaviate/index-gap"] = gaps
    hints["weaviate/rebuild-unfinished"] = hints["weaviate/index-gap"]
    let differing = found.all("weaviate/api/counts-differ").first
    let odd = differing?.values["farthest"]?.first.flatMap { cluster.service(of: $0) }
    let behind = differing?.values["behind"]?.first.flatMap { cluster.service(of: $0) }
    // Nodes that started empty beside one with data are behind, however many they are.
    let emptied: [String?] = found.all("weaviate/raft/no-state-on-disk").map(\.service)
    services["weaviate/replicas-diverged"] =
      emptied.contains(behind) && !emptied.contains(odd) ? behind : odd
    let away = ["node-missing", "unreachable", "node-unavailable"]
      .flatMap { found.all("weaviate/api/\($0)") }.compactMap(\.service)
    // A node that is cut off misses the others too, so the one with most signs is taken.
    let signs = Dictionary(away.map { ($0, 1) }, uniquingKeysWith: +)
    let most = signs.filter { $0.value == signs.values.max() }.keys
    services["weaviate/node-down"] = most.count == 1 ? most.first : nil
    let stopped = cluster.expected.filter { $0.isRunning == false }.map(\.service)
    for id in ["weaviate/node-down", "weaviate/raft-quorum-lost"] where stopped.count > 1 {
      hints[id, default: []].append("Not running: \(stopped.listed(max: 8)).")
    }
  }

  /// A candidate with the node that it is about, and with a known loss in its title.
  func located(_ candidate: Candidate) -> Candidate {
    var (located, cause) = (candidate, candidate.cause)
    let earlier: EarlierData? = cause.id == "weaviate/data-not-persistent" ? earlierData : nil
    let isLost: Bool = !losses.isEmpty || earlier == .lost
    if cause.id == Self.removedID, let departure {
      cause.title = departure.title
    } else if cause.id == "weaviate/objects-lost" {
      let isProven: Bool = isLost || cause.supporting.contains("weaviate/api/objects-lost")
      if !isProven { cause.title = "Some objects may be lost" }
    } else if cause.id == "weaviate/index-gap", !cause.supporting.contains("weaviate/api/index-gap")
    {
      cause.title = "Vector search may miss stored objects"
    } else if cause.group == .weaviate, isLost || !possibleLosses.isEmpty || earlier != nil {
      cause.title += isLost ? ", and data is lost" : ", and data may be lost"
    }
    if let service = services[cause.id] {
      (cause.service, located.isServiceCertain) = (service, true)
    }
    located.cause = cause
    return located
  }

  /// What is lost, and what the cluster shows about the accepted causes.
  func effects(of causes: [FoundCause]) -> [Effect] {
    let accepted = causes.filter { $0.confidence > .possible }.map(\.id)
    // A node that stalls may still answer gossip, and then no cause is proven.
    let own = (accepted.isEmpty ? ["weaviate/node-down"] : accepted).flatMap { hints[$0] ?? [] }
    let timedOut: Bool = causes.contains { $0.supporting.contains(ClusterErrors.timedOutID) }
    let effect: [String] = timedOut ? ["As a result, too few nodes stay up to keep a leader."] : []
    let all: [String] = (losses + possibleLosses + own + effect).distinct()
    let rest: [String] = all.count > 5 ? ["And \(all.count - 5) more."] : []
    let isAboutRaft: Bool = !isSplit && accepted.first?.hasPrefix("weaviate/raft-") == true
    return (all.prefix(5) + rest + (isAboutRaft ? [Self.raftDefinition] : [])).map {
      Effect(text: $0)
    }
  }
}
