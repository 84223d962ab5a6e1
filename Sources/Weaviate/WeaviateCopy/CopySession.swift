import Basics
import Weaviate

/// One run of a copy: both sides, the chosen collections, and the order of the passes.
struct CopySession {
  private let sources: [CopySide]
  private let target: CopySide
  /// The nodes of the target that count their objects.
  private let nodes: [CopyServer]
  private var copies: [CollectionCopy] = []
  /// The names that cannot be copied at all, and what no source shows.
  private var start = CopyReport()
  /// The sources that seem to be the target itself.
  private var sameAsTarget: [String] = []

  /// How often the passes are repeated for a collection whose sources keep changing.
  private static let maxRepeats = 2

  /// Reads both sides.
  init(_ job: ClusterCopy, _ notify: @escaping @Sendable (ClusterCopy.Event) -> Void)
    throws(CopyError)
  {
    let servers: [CopyServer] = job.from.map { CopyServer($0, of: job, notify: notify) }
    nodes = job.to.map { CopyServer($0, of: job, notify: notify) }
    guard let first = nodes.first else { throw CopyError(message: "no target is given") }
    var sources: [CopySide] = []
    for server in servers { try sources.append(CopySide(server, isSource: true)) }
    self.sources = sources
    target = try CopySide(first, isSource: false)
    for node in nodes.dropFirst() { _ = try node.firstResponse("/v1/schema") }
    let peers: [CopyServer] = job.peers.map { CopyServer($0, of: job, notify: notify) }
    let addresses: [CopyServer] = (nodes + peers).distinct { $0.base }
    let available = Set(sources.flatMap(\.collections.keys)).sorted()
    for name in job.collections.isEmpty ? available : Set(job.collections).sorted() {
      if NodeQuery.isPlain(name),
        let copy = CollectionCopy(name, from: sources, to: target, at: addresses)
      {
        copies.append(copy)
        continue
      }
      let names = available.isEmpty ? "none" : available.prefix(20).joined(separator: ", ")
      start.collections.append(
        CopyReport.Collection(
          name: name, failure: "the source has no collection of this name; it has \(names)"))
    }
    start.gaps = sources.flatMap { Self.unseen(on: $0, wantsAll: job.collections.isEmpty) }
    for source in sources where try source.isSameCluster(as: target) {
      sameAsTarget.append(source.server.base)
    }
  }

  private static func unseen(on source: CopySide, wantsAll: Bool) -> [String] {
    var gaps: [String] = []
    let base = source.server.base
    if wantsAll, !source.permissions.readsAll("collections") {
      gaps.append(
        "the key may not see all collections on \(base); use one with read_collections on *, or "
          + "name them with --collection")
    }
    if let problem = source.aliases.problem {
      gaps.append("the aliases of \(base) cannot be read: \(problem)")
    } else if source.aliases.isSupported, !source.permissions.readsAll("aliases") {
      gaps.append("the key may not see all aliases on \(base); use one with read_aliases on *")
    }
    return gaps
  }

  /// What has been done and found so far.
  var report: CopyReport {
    var report = start
    report.collections += copies.map(\.report)
    // A clone of a server looks the same, until an object differs.
    if report.total.read == report.total.present {
      report.gaps += sameAsTarget.map { source in
        "\(source) and \(target.server.base) have the same leader and the same shards, so they "
          + "seem to be one cluster, which is compared with itself; check both addresses"
      }
    }
    return report
  }

  /// Checks and counts, and changes nothing.
  func plan() throws(CopyError) {
    try pass { copy throws(CopyError) in
      try copy.check()
      try copy.countForPlan(on: nodes)
      guard let existing = target.collections[copy.name] else { return }
      copy.compareSettings(of: copy.sourceSettings, with: existing, isBeforeCopy: true)
      try copy.forecast()
    }
  }

  /// Each pass ends for all collections before the next starts, so a reference finds its object.
  func run() throws(CopyError) {
    try pass { copy throws(CopyError) in
      try copy.check()
      for note in copy.report.notes { target.server.notify(.notice(collection: copy.name, note)) }
    }
    try pass { copy throws(CopyError) in try copy.checkNestedTypes() }
    try pass { copy throws(CopyError) in try copy.planVectors() }
    try pass { copy throws(CopyError) in try copy.create() }
    let created = try target.currentCollections()
    try pass { copy throws(CopyError) in try copy.complete(in: created) }
    try pass { copy throws(CopyError) in try copy.checkArrivals() }
    guard copies.allSatisfy({ $0.report.vanished == nil }) else {
      throw CopyError(message: "objects that were copied earlier have vanished")
    }
    try pass { copy throws(CopyError) in try copy.writeObjects() }
    try pass { copy throws(CopyError) in try copy.writeReferences() }
    try pass { copy throws(CopyError) in try copy.writeAliases() }
    try pass { copy throws(CopyError) in try copy.compare(countingOn: nodes) }
    for _ in 0..<Self.maxRepeats { try catchUp() }
    try compareSettings()
  }

  /// Repeats the passes for the collections that changed on a source since they were written.
  private func catchUp() throws(CopyError) {
    let changed = copies.filter(\.isBehind)
    try pass(changed) { copy throws(CopyError) in try copy.writeChanges() }
    try pass(changed) { copy throws(CopyError) in try copy.writeReferences() }
    try pass(changed) { copy throws(CopyError) in try copy.compare(countingOn: nodes) }
  }

  /// Names the settings that differ, and replicas that were stopped at the start or at the end.
  private func compareSettings() throws(CopyError) {
    let collections = try target.currentCollections()
    let members = try ClusterMembers(on: target.server)
    var current: [[String: CollectionSettings]] = []
    for source in sources { try current.append(source.currentCollections()) }
    try pass { copy throws(CopyError) in
      guard let settings = collections[copy.name] else {
        throw CopyError(message: "the target no longer has it", isPartial: true)
      }
      let factor = settings.schema.factor
      let replicaWarning =
        members.replicaWarning(factor: factor) ?? target.members.replicaWarning(factor: factor)
      copy.compareSettings(of: current.compactMap { $0[copy.name] }, with: settings)
      copy.report.gaps += [replicaWarning].compactMap { $0 }
      if copy.isBehind, copy.hasSeenChanges {
        copy.report.gaps.append(
          "it is still being written to on a source; pause that, and run the same command again")
      }
    }
  }

  private func pass(
    _ chosen: [CollectionCopy]? = nil, _ step: (CollectionCopy) throws(CopyError) -> Void
  ) throws(CopyError) {
    for copy in chosen ?? copies {
      guard !target.server.copy.isInterrupted() else { throw CopyError(message: "interrupted") }
      try copy.attempt(step)
    }
  }
}
