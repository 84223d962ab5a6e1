import Weaviate

/// One run of a copy: both sides, the chosen collections, and the order of the passes.
struct CopySession {
  private let target: CopySide
  /// The nodes of the target that count their objects.
  private let nodes: [CopyServer]
  private var copies: [CollectionCopy] = []
  /// The names that cannot be copied at all, and what no source shows.
  private var start = CopyReport()

  /// Reads both sides; `collections` is empty for all.
  init(sources servers: [CopyServer], nodes: [CopyServer], collections: [String]) throws(CopyError)
  {
    guard let first = nodes.first else { throw CopyError(message: "no target is given") }
    var sources: [CopySide] = []
    for server in servers { try sources.append(CopySide(server, isSource: true)) }
    target = try CopySide(first, isSource: false)
    self.nodes = nodes
    for node in nodes.dropFirst() { _ = try node.firstResponse("/v1/schema") }
    let available = Set(sources.flatMap(\.collections.keys)).sorted()
    for name in collections.isEmpty ? available : Set(collections).sorted() {
      if NodeQuery.isPlain(name), let copy = CollectionCopy(name, from: sources, to: target) {
        copies.append(copy)
        continue
      }
      let names = available.isEmpty ? "none" : available.prefix(20).joined(separator: ", ")
      start.collections.append(
        CopyReport.Collection(
          name: name, failure: "the source has no collection of this name; it has \(names)"))
    }
    start.gaps = sources.flatMap { Self.unseen(on: $0, wantsAll: collections.isEmpty) }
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
    return report
  }

  /// Checks and counts, and changes nothing.
  func plan() throws(CopyError) {
    try pass { copy throws(CopyError) in
      try copy.check()
      try copy.countForPlan(on: nodes)
      copy.report.gaps += target.collections[copy.name].map(copy.differences) ?? []
    }
  }

  /// Each pass ends for all collections before the next starts, so a reference finds its object.
  func run(_ notify: (ClusterCopy.Event) -> Void) throws(CopyError) {
    try pass { copy throws(CopyError) in
      try copy.check()
      for note in copy.report.notes { notify(.notice(collection: copy.name, note)) }
    }
    try pass { copy throws(CopyError) in try copy.planVectors() }
    try pass { copy throws(CopyError) in try copy.create() }
    let created = try target.currentCollections()
    try pass { copy throws(CopyError) in try copy.complete(in: created) }
    try pass { copy throws(CopyError) in try copy.writeObjects(notify) }
    try pass { copy throws(CopyError) in try copy.writeReferences(notify) }
    try pass { copy throws(CopyError) in try copy.writeAliases() }
    try pass { copy throws(CopyError) in try copy.compare(countingOn: nodes, notify) }
    try compareSettings()
  }

  /// Names the settings that differ, and replicas that were stopped at the start or at the end.
  private func compareSettings() throws(CopyError) {
    let collections = try target.currentCollections()
    let members = try ClusterMembers(on: target.server)
    try pass { copy throws(CopyError) in
      guard let settings = collections[copy.name] else {
        throw CopyError(message: "the target no longer has it", isPartial: true)
      }
      let factor = settings.schema.factor
      let replicaWarning =
        members.replicaWarning(factor: factor) ?? target.members.replicaWarning(factor: factor)
      copy.report.gaps += copy.differences(on: settings) + [replicaWarning].compactMap { $0 }
    }
  }

  private func pass(_ step: (CollectionCopy) throws(CopyError) -> Void) throws(CopyError) {
    for copy in copies {
      guard !target.server.timeouts.isInterrupted() else { throw CopyError(message: "interrupted") }
      try copy.attempt(step)
    }
  }
}
