import Basics
import Weaviate
import WeaviateCopy

/// Objects that vanish after their copy; only the user knows whether a client has deleted them.
extension ClusterRepair {
  /// What makes a resumed copy ask; it has to be known before that copy writes.
  func deletionDoubt(asking target: RepairNode) throws -> DeletionDoubt {
    let filled = Set(try nodes.flatMap(liveShards).map(\.path))
    let withEmptyShard: [CollectionSchema] = try collections(on: target).filter { collection in
      guard !collection.hasTenants else { return false }
      let shards = try placement(of: collection, on: target).holders.keys
      return shards.contains { !filled.contains("\(collection.name.lowercased())/\($0)") }
    }
    return DeletionDoubt(
      accepted: Set(try journal().vanished.accepted),
      withEmptyShard: Set(withEmptyShard.map(\.name)))
  }

  /// Fails with the question about collections that have lost too much for single deletes.
  func requireArrivals(in report: CopyReport, _ recovery: Recovery, target: RepairNode) throws {
    let doubted: [CopyReport.Collection] = report.collections.filter { $0.vanished != nil }
    guard !doubted.isEmpty else { return }
    let aside: [String] = try journal().aside
    func answer(_ option: String) -> String {
      let choices: [String] = doubted.flatMap { [option, $0.name] }
      return command("recover --yes", recovery.options(target: target) + choices + aside)
    }
    let leaving: String = command(
      "set-aside --yes", doubted.flatMap { ["--leave", $0.name] } + aside)
    throw refusal(
      .copiesVanished,
      "\(doubted.compactMap(\.vanished).joined(separator: "; ")), as after a dropped collection or "
        + "a restored volume. They are still in \(Self.asideFolder)",
      next: "Were they deleted on purpose? If not, run `\(answer("--copy-again"))`, which also "
        + "brings back single objects that clients have deleted. If so, run "
        + "`\(answer("--keep-deleted"))`, which still copies all objects that had not arrived yet. If "
        + "you dropped the whole collection, run `\(leaving)` instead, and drop the empty one that "
        + "the repair has created. Then continue with {repair}")
  }

  /// Notes the answer to that question, and makes all old shards of `copiedAgain` unread again.
  func recordAnswers(of recovery: Recovery, sources: [OldData]) throws {
    for source in sources { try returnDisplacedShards(in: source) }
    for name in recovery.copiedAgain where NodeQuery.isPlain(name) {
      try record { journal in
        journal.markUnread(name)
        journal.vanished.restart(name)
      }
    }
    try record { $0.vanished.accepted = ($0.vanished.accepted + recovery.keptDeleted).distinct() }
  }

  /// Undoes `gather`; what took the place of a displaced shard is a copy.
  func returnDisplacedShards(in old: OldData) throws {
    old.close()
    try script(Self.returnDisplaced, on: old.owner, in: Self.asideFolder)
  }

  private static let returnDisplaced = #"""
    for shard in .replaced/*/*; do [ -d "$shard" ] || continue
      slot=./${shard#.replaced/}; rm -rf "$slot"; mkdir -p "${slot%/*}"; mv "$shard" "$slot"; done
    """#

  // MARK: Verifying

  /// Sends an open repair back to its copy if objects have vanished since that has ended.
  func requireSamples(of journal: RepairJournal) throws {
    guard journal.isOpen else { return }
    let absent = try absent(journal.vanished.samples.filter { !journal.isLeft($0.key) })
      .filter { !$0.value.isEmpty }
    guard !absent.isEmpty else { return }
    try record { journal in
      journal.stage = .started
      journal.vanished.samples = [:]
      for (collection, ids) in absent {
        journal.vanished.add(ids, of: collection)
        journal.markUnread(collection)
      }
    }
    throw RepairError.failed(
      "the repair is not complete: objects of \(absent.keys.sorted().listed(max: 5)) have vanished "
        + "since they were copied, and are still in \(Self.asideFolder)",
      next: "Run {fix}, which compares the old data again")
  }

  /// The remark for copied objects that have left the cluster since the repair; nil without any.
  func objectsOnlyInOldData(_ journal: RepairJournal) throws -> String? {
    let samples: [String: [String]] = journal.vanished.samples.filter { !journal.isLeft($0.key) }
    guard !journal.isOpen, !samples.isEmpty, nodes.contains(where: showsOldData) else { return nil }
    let names: [String] = try absent(samples).filter { !$0.value.isEmpty }.keys.sorted()
    guard !names.isEmpty else { return nil }
    return "objects of \(names.listed(max: 5)) were deleted or lost after the repair, and "
      + "\(Self.asideFolder) has their only copy"
  }

  /// Ends the doubt about objects that are back, and about all once the user has removed the old data.
  func updateVanished() throws {
    let journal = try journal()
    guard !journal.vanished.counts.isEmpty else { return }
    let stillAbsent: [String: [String]] = try absent(journal.vanished.ids)
    let hasOldData: Bool = try nodes.contains(where: hasOldData)
    try record { journal in
      for (collection, ids) in stillAbsent { journal.vanished.keep(ids, of: collection) }
      if !hasOldData, !journal.isOpen { journal.vanished = VanishedObjects() }
    }
  }

  /// By collection, those of some ids that the cluster does not have.
  private func absent(_ ids: [String: [String]]) throws -> [String: [String]] {
    let present = Set(try collections(on: nodes[0]).map(\.name))
    var absent: [String: [String]] = ids
    for (collection, own) in ids where present.contains(collection) {
      absent[collection] = try self.absent(own, in: CopyPartition(collection: collection))
    }
    return absent
  }

  func absent(_ ids: [String], in partition: CopyPartition) throws -> [String] {
    try ids.filter { id in
      let path: String = HTTPRequest.readOnlyPath(
        ofObject: id, in: partition.collection, tenant: partition.tenant)
      return try sendUntilAnswered(nodes[0], path) { [200, 404].contains($0.status) }.status == 404
    }
  }

  /// The command that copies from open old data what the cluster lacks; nil if nothing is missed.
  func copyBackCommand(from sources: [String], _ journal: RepairJournal) -> String? {
    var names = Set(journal.vanished.counts.keys)
    if !(journal.losses + journal.doubtfulLosses).isEmpty || names.isEmpty && journal.left.isEmpty {
      names.formUnion(journal.inventory.settings(on: journal.aside.contains).keys)
    }
    let wanted: [String] = names.filter { !journal.isLeft($0) }.sorted()
    guard !wanted.isEmpty || journal.left.isEmpty else { return nil }
    var words: [String] = sources.flatMap { ["--from", $0] }
    words += ["--to", printedBase(of: nodes[0])]
    words += wanted.flatMap { ["--collection", $0] }
    return "logtriage cluster copy --yes \(Self.shellLine(words))"
  }
}
