import Findings
import Basics
import Weaviate

/// Rebuilding vector indexes that have gaps; no object is rewritten.
///
/// The rebuild needs ASYNC_INDEXING, which holds for all collections of a node. What is written then
/// waits in a queue, and a node without the setting never works that off. So the clients are stopped
/// first, and the setting goes only when all queues are empty.
extension ClusterRepair {
  /// The seconds after which an index without a queue is taken to grow no more.
  private static let quietSeconds = 120.0
  /// The seconds to wait for compression, which took five on real servers.
  private static let compressionSeconds = 60.0

  /// Ends the gaps and doubts of these nodes; `named` collections are rebuilt whatever a test says.
  package func rebuildIndexes(through wanted: [RepairNode], named: [String]) throws {
    let found: [OpenIndex] = try testBeforeRebuild()
    let isResumed: Bool = try !journal().rebuilding.isEmpty
    for phrase in found.filter({ $0.reading.result != .passed }).phrases { host.log(phrase) }
    let plan = try rebuildPlan(for: found, through: wanted, named: named)
    if !isResumed, !plan.beyondRepair.isEmpty, plan.targets.isEmpty || !named.isEmpty {
      throw refusal(ofGaps: plan.beyondRepair)
    }
    try noteRebuild(of: plan.heldElsewhere)
    guard isResumed || !plan.targets.isEmpty else {
      return try endWithoutRebuild(found, named: named)
    }
    // The earlier run may have left objects in the queue of an index that has no rebuild.
    let queued: [RepairNode] = isResumed ? (plan.refills + plan.beyondRepair).map(\.node) : []
    let rebuilt: [RepairNode] = (plan.likely + plan.reserve).map(\.index.node) + queued
    try requireRecreatable(
      nodes.filter { try hasTemporarySettings($0) || rebuilt.contains($0) && !runsRebuilds($0) })
    try requireRestartable(plan.refills.map(\.node))
    let clients = try runningClients()
    if let warning = try collections(on: nodes[0]).restartWarning { host.log(warning) }
    try confirm(Self.pausePlan(clients) + plan.phrase)
    let compressed: [String] = try compressedShards()
    try record {
      $0.rebuilding = ($0.rebuilding + plan.targets.map(\.reading.collection)).distinct()
      $0.compressed = ($0.compressed + compressed).distinct()
    }
    try pause(clients)

    var attempts = Attempts(named: named, planned: plan.targets)
    var open: [OpenIndex] = try rebuild(plan.likely, alsoOn: queued, &attempts)
    let reserve = plan.reserve.filter { open.hasDifference(in: $0.index) }
    if !reserve.isEmpty { open = try rebuild(reserve, &attempts) }
    try restoreCompression()
    let tried: [OpenIndex] = attempts.planned.filter { !attempts.refused.contains($0) }
    let replicated = try collections(on: nodes[0]).filter(\.canBeRefilled).map(\.name)
    for gap in tried where replicated.contains(gap.reading.collection) {
      guard open.contains(where: { $0.isSame(as: gap) && $0.reading.isGap }) else { continue }
      try repairCollection(gap.reading.collection, on: gap.node)
      open = try openIndexes(through: nodes)
      // The fill can leave a gap of its own.
      let short = plan.likely.filter { $0.index == gap && open.hasDifference(in: gap) }
      guard !short.isEmpty else { continue }
      open = try rebuild(short, &attempts)
      try restoreCompression()
    }
    let unmended: [OpenIndex] = open.filter { index in
      index.reading.isGap && (tried + plan.beyondRepair).contains(where: index.isSame)
    }
    let mended: [OpenIndex] = attempts.rebuilt.filter { index in
      !open.contains { $0.isSame(as: index) && $0.reading.outlastsRebuild }
    }
    try noteRebuild(of: mended)
    open.removeAll {
      $0.reading.result == .unknown(.overwrittenCodes) && mended.contains(where: $0.isSame)
    }
    try finishRebuild(open: open, unmended: unmended, refused: attempts.refused)
  }

  /// Says what is left to do; it fails if a collection that the user has named has no rebuild.
  private func endWithoutRebuild(_ found: [OpenIndex], named: [String]) throws {
    let asked: [OpenIndex] = found.filter { named.contains($0.reading.collection) }
    let open: [OpenIndex] = named.isEmpty ? suspects(among: found) : asked
    let step: DecidingStep? = open.compactMap { decidingStep(for: $0.reading) }.min()
    if let step, let first = asked.first {
      throw RepairError.failed(
        "the vector index of \(first.reading.name) cannot be rebuilt", next: advice(step))
    }
    if !asked.isEmpty { host.log("the server has no rebuild for this type of index") }
    host.log("no vector index is known to be incomplete")
    if let step { host.log("next: \(advice(step))") }
  }

  /// The indexes that one command works on.
  private struct Attempts {
    /// The collections to which the user has limited it.
    var named: [String]
    var planned: [OpenIndex]
    var refused: [OpenIndex] = []
    var rebuilt: [OpenIndex] = []
  }

  /// Tests all indexes; it starts the nodes of an open rebuild, and stops clients that hide a gap.
  private func testBeforeRebuild() throws -> [OpenIndex] {
    if try !nodes.allSatisfy({ try isReady($0) || isRunning($0) }) {
      guard try !journal().rebuilding.isEmpty else {
        throw try refusal(needing: nodes, "not all nodes run")
      }
      try requireStartable(nodes)
      try confirm("start all nodes, and continue with the rebuild")
      try protectFromMissedDeletes(starting: nodes)
      try startAll()
      try finishStart()
    }
    try wait(for: nodes)
    let found: [OpenIndex] = try testedIndexes(through: nodes)
    let busy = suspects(among: found).map(\.reading).filter(\.isBlurredByWrites)
    guard !busy.isEmpty else { return found }
    let clients = try runningClients()
    try confirm(Self.pausePlan(clients) + "test the indexes again, and rebuild the incomplete ones")
    try record { $0.rebuilding = ($0.rebuilding + busy.map(\.collection)).distinct() }
    try pause(clients)
    _ = try follow(queueBacklog)
    return try testedIndexes(through: nodes)
  }

  private func finishRebuild(open: [OpenIndex], unmended: [OpenIndex], refused: [OpenIndex]) throws
  {
    try record { journal in
      (journal.rebuilding, journal.compressed) = ([], [])
      for gap in unmended.map(\.reading) {
        journal.unmended[gap.name] = max(gap.missing, journal.unmended[gap.name] ?? 0)
      }
    }
    try resumeClientsUnlessRepairing()
    for phrase in open.phrases { host.log("note: \(phrase)") }
    if let index = refused.first(where: { !$0.reading.isGap || open.hasDifference(in: $0) }) {
      let logs: String = dockerLine(["logs", index.node.service])
      throw RepairError.failed(
        "\(index.node.service) refuses to rebuild the vector index of \(index.reading.name)",
        next: "Fix the error above, or the one in `\(logs)`, and run {command} again")
    }
    guard unmended.isEmpty else { throw refusal(ofGaps: unmended) }
    if let busy = suspects(among: open).first(where: \.reading.isBlurredByWrites) {
      throw writerFailure(busy.sentence)
    }
    host.log("the rebuild has ended, and the nodes have their original settings again")
    host.log("`\(command("verify"))` checks the cluster, and lists what was moved aside")
  }

  /// One round with the temporary settings; returns what a test of all collections leaves open.
  private func rebuild(
    _ round: [RebuildPlan.Rebuild], alsoOn others: [RepairNode] = [], _ attempts: inout Attempts
  ) throws -> [OpenIndex] {
    try addRebuildSettings(to: round.map(\.index.node) + others)
    var (next, lasting) = (round, [OpenIndex]())
    repeat {
      attempts.refused += try next.filter { try !request($0) }.map(\.index)
      let accepted: [OpenIndex] = next.map(\.index).filter { !attempts.refused.contains($0) }
      try waitForIndexes(accepted)
      attempts.rebuilt += accepted
      lasting = try openIndexes(through: nodes)
      // An object that was half indexed shows as missing only after a restart.
      let new = try lasting.filter {
        try !attempts.planned.contains(where: $0.isSame) && $0.reading.isGap
          && runsRebuilds($0.node)
      }
      next = try rebuildPlan(for: new, through: nodes, named: attempts.named).likely
      attempts.planned += next.map(\.index)
      try record {
        $0.rebuilding = ($0.rebuilding + next.map(\.index.reading.collection)).distinct()
      }
    } while !next.isEmpty
    let recreated: [RepairNode] = try nodes.filter(hasTemporarySettings)
    try removeRebuildSettings()
    var open: [OpenIndex] = try openIndexes(through: nodes)
    guard let first = open.first(where: lasting.isExceeded) else { return open }
    // Somebody has written meanwhile. With the settings, a node indexes that without a rebuild.
    host.log(
      "\(first.sentence); the nodes get the temporary settings again, to finish their indexing queues"
    )
    try addRebuildSettings(to: recreated)
    // A shard is loaded, and shows its queue, only when it is read.
    _ = try openIndexes(through: nodes)
    try removeRebuildSettings()
    open = try openIndexes(through: nodes)
    guard let stranded = open.first(where: lasting.isExceeded) else { return open }
    throw writerFailure("a new gap has appeared during the rebuild (\(stranded.sentence))")
  }

  /// Requests the rebuild of each shard; false if the node refuses one.
  private func request(_ rebuild: RebuildPlan.Rebuild) throws -> Bool {
    let (reading, node) = (rebuild.index.reading, rebuild.index.node)
    do {
      for shard in rebuild.shards {
        try requestRebuild(of: reading.collection, shard: shard, vector: reading.vector, on: node)
      }
    } catch RepairError.failed(let reason, _) {
      host.log(reason)
      return false
    }
    return true
  }

  func requestRebuild(of collection: String, shard: String, vector: String?, on node: RepairNode)
    throws
  {
    let port: Int = node.environment["GO_PROFILING_PORT"].flatMap { Int($0) } ?? 6060
    let query = "collection=\(collection)&shard=\(shard)" + (vector.map { "&vector=\($0)" } ?? "")
    try exec(
      node, ["wget", "-qO-", "http://localhost:\(port)/debug/index/rebuild/vector?\(query)"])
  }

  // MARK: Waiting

  /// Waits until the tests pass, or the indexes have no queue and have stopped growing.
  ///
  /// An empty queue alone proves nothing: it is also empty just after the request.
  private func waitForIndexes(_ rebuilt: [OpenIndex]) throws {
    let names: [String] = rebuilt.map(\.reading.collection).distinct()
    let holders: [RepairNode] = nodes.filter(rebuilt.map(\.node).contains)
    var (last, since) = ([OpenIndex](), host.now)
    let problem = try follow {
      if !rebuilt.isEmpty, let backlog = try queueBacklog() {
        since = host.now
        return backlog
      }
      let open = try openIndexes(of: names, through: holders).filter {
        rebuilt.contains(where: $0.isSame)
      }
      if open != last { (last, since) = (open, host.now) }
      guard host.now - since < min(Self.quietSeconds, (options.timeout ?? .infinity) / 2) else {
        return nil
      }
      return open.first.map {
        Pending($0.sentence, count: open.map(\.reading.missing).reduce(0, +))
      }
    }
    if let problem {
      throw writerFailure("the rebuild continues with temporary settings: \(problem)")
    }
  }

  func writerFailure(_ reason: String) -> RepairError {
    .failed(reason, next: "Stop every program that writes to Weaviate, and run {command} again")
  }

  /// What the queues may still hold; a node that is not listed shows no queue either.
  func queueBacklog() throws -> Pending? {
    let healthy = ((try? members(asking: nodes[0])) ?? []).filter { $0.status == "HEALTHY" }
    guard healthy.count >= nodes.count else { return Pending("not all nodes list their queues") }
    let busy: [NodeStatus.Shard] = healthy.flatMap { $0.shards ?? [] }.filter(\.isIndexing)
    let count: Int = busy.map { Int(UInt32(clamping: $0.queueLength)) }.reduce(0, +)
    return busy.isEmpty
      ? nil : Pending("the queues hold \(Phrase.count(count, "object"))", count: count)
  }

  // MARK: Compression

  /// The compressed shards, each as `COLLECTION/SHARD/NODE`.
  private func compressedShards() throws -> [String] {
    try members(asking: nodes[0]).flatMap { node in
      (node.shards ?? []).filter(\.isCompressed).map { "\($0.collection)/\($0.name)/\(node.name)" }
    }
  }

  /// A rebuilt pq or sq index below its training limit is compressed only by a change of the schema.
  private func restoreCompression() throws {
    let journal = try journal()
    func uncompressed() throws -> [String] {
      let lost = Set(journal.compressed).subtracting(try compressedShards())
      return journal.rebuilding.filter { name in lost.contains { $0.hasPrefix("\(name)/") } }
    }
    // A shard counts as compressed while any of its vectors is, which hides the loss of another.
    let hidden: [String] = try collections(on: nodes[0]).filter { !$0.vectorNames.isEmpty }.map(
      \.name
    ).filter { name in
      journal.rebuilding.contains(name) && journal.compressed.contains { $0.hasPrefix("\(name)/") }
    }
    for name in try (uncompressed() + hidden).distinct() where NodeQuery.isPlain(name) {
      host.log("sending the unchanged settings of \(name), which compresses its index again")
      guard let text = try? settingsText(of: name, on: nodes[0]) else { continue }
      _ = try send(nodes[0], "/v1/schema/\(name)", .put, body: text, isOptional: true)
    }
    let problem = try poll(for: Self.compressionSeconds) {
      try uncompressed().first.map { "the vector index of \($0) is no longer compressed" }
    }
    if let problem { host.log("warning: \(problem), and needs more memory") }
  }

  // MARK: Temporary settings

  private func runsRebuilds(_ node: RepairNode) throws -> Bool {
    try settings(ofContainer: node)?.lackingRebuildSettings.isEmpty == true
  }

  func hasTemporarySettings(_ node: RepairNode) throws -> Bool {
    try !node.lackingRebuildSettings.isEmpty && runsRebuilds(node)
  }

  /// Recreates nodes with one more compose file, unless they run with the settings.
  private func addRebuildSettings(to wanted: [RepairNode]) throws {
    let lacking: [RepairNode] = try nodes.filter { try wanted.contains($0) && !runsRebuilds($0) }
    guard !lacking.isEmpty else { return }
    try withTemporaryVariables(of: lacking, \.lackingRebuildSettings).recreate(lacking)
  }

  /// Gives the nodes their own settings, but only when the queues of all collections are empty.
  private func removeRebuildSettings() throws {
    if let problem = try follow(queueBacklog) {
      throw writerFailure("the rebuild continues with temporary settings: \(problem)")
    }
    try recreate(nodes.filter(hasTemporarySettings))
    host.remove(Self.temporaryFile)
  }

  private func recreate(_ wanted: [RepairNode]) throws {
    for node in wanted {
      host.log("recreating \(node.service)")
      try up([node], alone: true)
      try rejoin([node])
    }
    try wait(for: nodes)
  }
}

extension IndexReading {
  /// Whether the test may decide once nobody writes.
  fileprivate var isBlurredByWrites: Bool { result.reason == .queued }

  /// Whether it shows damage, or may, although the index was just rebuilt.
  fileprivate var outlastsRebuild: Bool { isGap || [.queued, .unfiltered].contains(result.reason) }
}

extension RepairNode {
  /// The switches that a rebuild needs, and that this node has otherwise.
  var lackingRebuildSettings: [String: Bool] {
    ["ASYNC_INDEXING": true, "DEBUG_ENDPOINTS_ENABLED": true, "GO_PROFILING_DISABLE": false]
      .filter { isOn($0.key) != $0.value }
  }
}

extension [OpenIndex] {
  /// The first sentences, each with its nodes: with factor 1, every node shows the gap of any.
  var phrases: [String] {
    let sentences: [String] = map(\.reading.sentence).distinct()
    let shown: [String] = sentences.prefix(10).map { sentence in
      "\(sentence) (\(filter { $0.reading.sentence == sentence }.map(\.node).list))"
    }
    return shown + (sentences.count > shown.count ? ["\(sentences.count - shown.count) more"] : [])
  }

  fileprivate func hasDifference(in index: OpenIndex) -> Bool {
    contains { $0.isSame(as: index) && $0.reading.missing > 0 }
  }

  /// Whether a later test misses more objects than it did among these, or recent ones beside a writer.
  fileprivate func isExceeded(by later: OpenIndex) -> Bool {
    later.reading.missing > first(where: later.isSame)?.reading.missing ?? 0
      || later.reading.result == .unknown(.queued) && !later.node.isOn("ASYNC_INDEXING")
  }
}
