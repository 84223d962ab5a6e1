import WeaviateCopy
import Weaviate

/// Serves each shard of the inventory through a temporary node, and copies it into the cluster.
///
/// The first round opens all old data at once, and later rounds take what had no place in it, such
/// as a second replica of a shard. The ledger lets the newest version win across all of them.
struct RecoveryRounds {
  private let repair: ClusterRepair
  private let sources: [OldData]
  private let target: RepairNode
  private let ledger: VersionLedger
  /// Nil unless an earlier run has copied objects.
  private let doubt: DeletionDoubt?
  /// By service and folder, the shards that its temporary node serves.
  private var slots: [String: [String: ShardGathering.Slots]] = [:]
  /// The shards that had their turn; one that stays unread is not tried again.
  private var tried: Set<ShardCopy> = []
  /// The shards whose files are no longer where the inventory found them.
  private var gone: Set<ShardCopy> = []

  init(repair: ClusterRepair, sources: [OldData], target: RepairNode) throws {
    ledger = try LedgerStore(repair, holder: sources[0].owner).open()
    doubt = try ledger.isEmpty ? nil : repair.deletionDoubt(asking: target)
    (self.repair, self.sources, self.target) = (repair, sources, target)
  }

  mutating func run(_ recovery: ClusterRepair.Recovery, copy: (ClusterCopy) -> CopyReport) throws {
    if doubt != nil {
      repair.host.log(
        "warning: an object that a client has deleted since the first copy can come back if that "
          + "copy was killed, or if nodes were emptied again")
    }
    var unsettled = try repair.unsettledShards(asking: target)
    for source in sources {
      // A run that was killed leaves its temporary nodes.
      source.close()
      let own: [ShardCopy] = unsettled.filter { $0.service == source.owner.service }
      let rebuilt = try source.rebuiltFolders()
      let stored = try repair.storedShards(of: source.owner, in: ClusterRepair.asideFolder)
      // The shards of a rebuilt collection have left their folders; their own node serves them.
      tried.formUnion(own.filter { rebuilt.contains($0.folder) })
      gone.formUnion(ClusterRepair.missing(own, in: stored).filter { !rebuilt.contains($0.folder) })
    }
    for node in repair.nodes where !sources.contains(where: { $0.owner == node }) {
      let own: [ShardCopy] = unsettled.filter { $0.service == node.service }
      gone.formUnion(ClusterRepair.missing(own, in: try repair.liveShards(of: node)))
    }
    tried.formUnion(gone)
    var served: [ShardCopy] = []
    for source in sources {
      try source.open()
      if recovery.isShared { slots[source.owner.service] = try source.slots() }
      try source.recordSettings()
      try repair.recordShardsNeverStored(asking: source.node, owners: [source.owner])
      if recovery.isShared {
        source.close()
        served += try gather(into: source, from: unsettled, usesAnySlot: false)
        try source.open()
      }
      try source.makeReadable(orphans: recovery.hasOrphans, target: target)
      slots[source.owner.service] = try source.slots()
      let own = try held(by: source)
      tried.formUnion(own)
      served += own
    }
    try repair.requireOldSettings(on: target, recovery)
    try settle(served, from: sources, folders: nil, recovery, copy: copy)
    while true {
      unsettled = try repair.unsettledShards(asking: target)
      guard !tried.isSuperset(of: unsettled) else { return }
      for source in sources { source.close() }
      served = []
      var opened: [OldData] = []
      for source in sources {
        let taken = try gather(into: source, from: unsettled, usesAnySlot: true)
        guard !taken.isEmpty else { continue }
        try source.open()
        // The first read makes the folders of the slots that were emptied.
        _ = try source.slots()
        served += taken
        opened.append(source)
      }
      guard !opened.isEmpty else { return }
      try settle(served, from: opened, folders: Set(served.map(\.folder)), recovery, copy: copy)
    }
  }

  /// The unread shards that a temporary node serves where they lie.
  private func held(by source: OldData) throws -> [ShardCopy] {
    let (service, journal) = (source.owner.service, try repair.journal())
    return journal.inventory.shards.filter {
      !journal.read.contains($0.key) && !gone.contains($0)
        && ShardGathering.isServed($0, by: service, slots: slots[service] ?? [:])
    }
  }

  private mutating func gather(
    into source: OldData, from unsettled: [ShardCopy], usesAnySlot: Bool
  ) throws -> [ShardCopy] {
    let own = try held(by: source)
    let excluded: Set<ShardCopy> = tried.union(own)
    let gathering = ShardGathering(
      slots: slots[source.owner.service] ?? [:], held: own,
      candidates: unsettled.filter { !excluded.contains($0) }, usesAnySlot: usesAnySlot)
    try repair.gather(gathering, into: source.owner, aside: sources.map(\.owner.service))
    tried.formUnion(gathering.moves.map(\.copy))
    return gathering.moves.map(\.copy)
  }

  /// Copies, and notes the shards as read where objects of their collection were compared.
  ///
  /// A shard without any object is settled only if its temporary node has loaded it.
  private func settle(
    _ served: [ShardCopy], from opened: [OldData], folders: Set<String>?,
    _ recovery: ClusterRepair.Recovery,
    copy: (ClusterCopy) -> CopyReport
  ) throws {
    var all: ClusterCopy = try repair.copyJob(from: opened.map(\.node), to: [target])
    let journal = try repair.journal()
    if folders != nil || !journal.left.isEmpty {
      all.collections = try opened.flatMap { try repair.collections(on: $0.node).map(\.name) }
        .filter { !journal.isLeft($0) && folders?.contains($0.lowercased()) != false }
      guard !all.collections.isEmpty else { return }
    }
    all.ledger = ledger
    all.deletionDoubt = doubt
    all.peers = try repair.nodes.map(repair.base)
    all.completesReplicas = false
    let report = copy(all)
    try repair.requireArrivals(in: report, recovery, target: target)
    guard report.isRecovered else {
      let failed: [String] = report.collections
        .filter { report.stopped == nil && !CopyReport(collections: [$0]).isRecovered }.map(\.name)
      throw RepairError.failed(
        "not all old data is in the cluster; it stays in \(ClusterRepair.asideFolder)",
        next: "Fix the errors of the copy, and continue with {repair}"
          + (try failed.isEmpty ? "" : ". \(repair.wayWithout(failed))"))
    }
    var read: [ShardCopy] = []
    for collection in report.collections
    where try collection.tally.compared + collection.tally.deleted > 0
      || opened.allSatisfy({ try $0.holdsOnlyDeletes(collection.name) })
    {
      read += served.filter { $0.folder == collection.name.lowercased() }
      guard collection.tally.undecided > 0 else { continue }
      try repair.recordLoss(
        "\(collection.tally.undecided) objects of \(collection.name) may have a newer version in "
          + ClusterRepair.asideFolder)
    }
    try repair.record { journal in
      journal.read.formUnion(read.map(\.key))
      for collection in report.collections { journal.vanished.note(collection) }
    }
  }
}
