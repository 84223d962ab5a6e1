import Basics
import Findings

/// Detects shards whose objects no node has, so that no repair can bring them back.
enum LossChecks {
  /// The seconds within which a node that starts empty makes the shards that it had before.
  private static let maxReplaySeconds = 60.0

  /// The shards of a split cluster that were assigned only to nodes without the collection.
  ///
  /// With a factor above 1, writes to them are acknowledged all the same.
  static func neverStored(_ cluster: ClusterView, _ placement: Placement) -> [Finding] {
    guard cluster.groups.count > 1, cluster.views.count == cluster.nodeCount,
      cluster.views.allSatisfy(\.listsOwnShards)
    else { return [] }
    let parts = placement.collections.compactMap { collection -> String? in
      // Where several groups have the name, their nodes store objects for each other.
      guard collection.factor > 1, !collection.hasTenants,
        cluster.groups.count(where: { !Set($0).isDisjoint(with: collection.schemaOn) }) == 1,
        let total = collection.desiredShards, collection.shards.count < total
      else { return nil }
      return share(total - collection.shards.count, of: total, in: collection)
    }
    guard !parts.isEmpty else { return [] }
    return [
      Finding(
        api: "shards-never-stored",
        samples: cluster.views.prefix(1).map { ($0.source(.nodesVerbose), parts.listed(max: 3)) },
        values: [
          "loss": [
            "Data is lost: no node stored what was written to \(parts.listed(max: 5)), even if the "
              + "write was acknowledged. The repair cannot bring it back; only a backup or a new "
              + "import does."
          ]
        ])
    ]
  }

  /// The shards without replicas that a node had before it started with an empty volume.
  ///
  /// They count as lost only if they must have had objects, and the node is one of `unmounted`, whose
  /// data no mount can have. Any other node may merely have got another volume.
  static func emptied(
    _ cluster: ClusterView, _ placement: Placement, _ found: FindingSet, unmounted: Set<String>
  ) -> [Finding] {
    guard cluster.groups.count == 1 else { return [] }
    return found.all("weaviate/raft/no-state-on-disk").compactMap { start in
      guard let service = start.subject?.name, let time = start.last,
        let node = cluster.expected.first(where: { $0.service == service })?.node
      else { return nil }
      let history = ShardHistory(of: node, start, time, found)
      var (parts, doubtful) = ([String](), [String]())
      for collection in placement.collections where collection.factor == 1 {
        let lost = collection.shards.count { shard in
          shard.nodes == [node] && history.existedBefore(shard.name, in: collection)
        }
        guard lost > 0 else { continue }
        let total = max(collection.desiredShards ?? 0, collection.shards.count)
        // Of a few objects, none may have fallen into the shards of this node.
        let odds = ShardLoss(
          collection: collection.name, empty: lost, total: total,
          objects: collection.counts.values.max() ?? 0)
        let part: String = share(lost, of: total, in: collection)
        // Objects are not spread over tenants by chance.
        let hadObjects: Bool = !collection.hasTenants && odds?.isCertain == true
        if hadObjects, unmounted.contains(service) {
          parts.append(part)
        } else {
          doubtful.append(part)
        }
      }
      doubtful += goneCollections(of: start, before: time, placement, found).map {
        "\($0) (a collection that it had loaded, and that no schema has now)"
      }
      guard !(parts + doubtful).isEmpty else { return nil }
      let names = placement.collections.map(\.name).listed(max: 5)
      let held: String = (parts + doubtful).listed(max: 5)
      let loss: String =
        found.all("weaviate/api/holds-nothing").isEmpty
        ? "\(service) started with an empty volume, and no other node has what it held of \(held)"
        : "nodes started with empty volumes, and none has an object of \(names) now"
      let sentence: String =
        parts.isEmpty
        ? "Data may be lost: \(loss). Look for it on the old volume, or in a backup."
        : "Data is lost: \(loss). Only an old container, a backup or a new import can bring it back."
      return Finding(
        id: "weaviate/shards-emptied", kind: .api, severity: .warning,
        title: "The node started with an empty volume, and has shards without replicas",
        proves: "What these shards held before is on no other node.", subject: start.subject,
        samples: start.samples,
        values: [
          "parts": parts, "doubtful-parts": doubtful,
          parts.isEmpty ? "possible-loss" : "loss": [sentence],
        ].filter { !$0.value.isEmpty })
    }
  }

  /// The collections that only this node knew before its empty start, in lower case as it logs them.
  ///
  /// A collection that a peer with its old state has loaded too was deleted by a client.
  private static func goneCollections(
    of start: Finding, before time: Timestamp, _ placement: Placement, _ found: FindingSet
  ) -> [String] {
    let loaded = found.all("weaviate/shard/loaded")
    let ofPeers = loaded.filter { finding in
      let peerStart = found.finding("weaviate/raft/no-state-on-disk", about: finding.subject)?.last
      guard let peerStart else { return true }
      // Every node starts empty once, before it loads its first shard.
      return finding.first.map { peerStart < $0 } ?? false
    }
    // A log names a shard `collection_shard`, and both parts may hold underscores.
    let known = placement.collections.map { $0.name.lowercased() + "_" }
    func collection(of shard: String) -> String {
      String(shard[..<(shard.lastIndex(of: "_") ?? shard.endIndex)])
    }
    let shared = Set(ofPeers.flatMap { ($0.mentions?.last ?? [:]).keys }.map(collection))
    let own = loaded.first { $0.subject == start.subject }?.mentions?.last ?? [:]
    let gone = own.filter { shard, loadTime in
      loadTime < time.nanoseconds && !known.contains(where: shard.hasPrefix)
    }
    return Set(gone.keys.map(collection)).subtracting(shared).sorted()
  }

  /// A part of a collection, in shards: how many objects they held is unknown.
  private static func share(_ lost: Int, of total: Int, in collection: Placement.Collection)
    -> String
  {
    if collection.hasTenants { return "\(collection.name) (\(lost) of its active tenants)" }
    if lost >= total { return "\(collection.name) (all of its objects)" }
    return "\(collection.name) (\(lost) of \(total) shards)"
  }

  /// When shards were made, on a node that started empty and on its peers.
  private struct ShardHistory {
    private let start: Timestamp
    private let own: [String: Int64]
    private let peers: [[String: Int64]]
    /// Whether the node replaces a member of a cluster that already had shards.
    private let isReplacement: Bool
    /// Whether the node founded the cluster, and no leader had a longer log for it.
    ///
    /// The node's own log shows this, so it holds when the clocks of the nodes differ.
    private let isFounder: Bool

    init(of node: String, _ finding: Finding, _ start: Timestamp, _ found: FindingSet) {
      let created = found.all("weaviate/shard/created")
      let others = created.filter { $0.subject != finding.subject }
      self.start = start
      own = created.first { $0.subject == finding.subject }?.mentions?.last ?? [:]
      peers = others.compactMap { $0.mentions?.last }
      isReplacement =
        found.all("weaviate/api/replica-empty").contains { $0.values["nodes"] == [node] }
        || found.finding("container/recreated", about: finding.subject) != nil
          && others.contains { $0.first.map { $0 < start } ?? false }
      func loggedSinceStart(_ id: String) -> Bool {
        found.finding(id, about: finding.subject)?.last.map { $0 >= start } ?? false
      }
      isFounder =
        !isReplacement && loggedSinceStart("weaviate/raft/bootstrapped")
        && !loggedSinceStart("weaviate/raft/previous-log-missing")
    }

    func existedBefore(_ shard: String, in collection: Placement.Collection) -> Bool {
      guard !isFounder else { return false }
      func key(_ shard: String) -> String { "\(collection.name.lowercased())_\(shard)" }
      // The shards of a collection are assigned together; tenants come one by one.
      let siblings = collection.hasTenants ? [] : collection.shards.map { key($0.name) }
      if let first = peers.flatMap({ times in siblings.compactMap { times[$0] } }).min() {
        return first < start.nanoseconds
      }
      let made = own[key(shard)].map { Timestamp(nanoseconds: $0).seconds(since: start) }
      return isReplacement && made ?? 0 <= LossChecks.maxReplaySeconds
    }
  }
}

extension NodeView {
  /// Whether it has said which shards it holds, and which collections it knows.
  fileprivate var listsOwnShards: Bool {
    localSchema != nil && sources[.nodesVerbose] != nil && failures[.nodesVerbose] == nil
      && nodes?.contains { $0.name == node && $0.status == "HEALTHY" } == true
  }
}
