/// Copying the data that was set aside back into the cluster.
extension ClusterRepair {
  /// What `recover` has to expect in the old data.
  package struct Recovery: Sendable {
    /// Whether several old clusters had a collection, so that nodes stored objects for each other.
    package var isShared = false
    /// Whether a merge may have dropped collections from every schema.
    package var hasOrphans = false
    /// The first port for the temporary nodes.
    package var port = 18_080

    package init() {}
  }

  /// Opens the old data of all these nodes, and copies it in one run, so that the newest wins.
  ///
  /// `copy` runs the copy and shows its report.
  package func recover(
    _ emptied: [RepairNode], into target: RepairNode, _ recovery: Recovery,
    copy: (ClusterCopy) -> CopyReport
  ) throws {
    for node in emptied where try !script("ls", on: node).contains(Self.asideFolder) {
      throw RepairError.failed("\(node.service) has no folder \(Self.asideFolder)")
    }
    try confirm("open the old data of \(emptied.list), and copy it into the cluster")
    if recovery.isShared { try restoreShards(on: emptied) }
    try wait(for: nodes)
    let taken = Set(nodes.compactMap(\.port))
    let ports = (recovery.port...).lazy.filter { !taken.contains("\($0)") }
    let sources = zip(emptied, ports).map { OldData(repair: self, owner: $0, port: $1) }
    defer { for source in sources { source.close() } }
    for source in sources {
      if recovery.isShared {
        try source.open()
        source.close()
        try gather(into: source.owner)
      }
      try source.open()
      try source.makeReadable(orphans: recovery.hasOrphans, target: target)
    }
    var all = ClusterCopy(
      from: sources.compactMap(\.node.base), to: [try base(of: target)], transport: transport,
      sleep: { [host] in host.pause($0) }, isInterrupted: { [host] in host.isInterrupted })
    for node in sources.map(\.node) + [target] {
      all.ownBearers[try base(of: node)] = try acceptedKey(of: node)
    }
    guard copy(all).isRecovered else {
      throw RepairError.failed(
        "not all old data is in the cluster; it stays in \(Self.asideFolder). Mend what is named "
          + "above and run this command again. The later steps do not depend on it")
    }
  }
}

extension CopyReport {
  /// Whether the target has every object of the sources, in their newest version or a later one.
  ///
  /// This is weaker than `isComplete`: after a split the cluster may hold later versions, other
  /// settings, and the shards that the sources lack.
  package var isRecovered: Bool {
    stopped == nil && gaps.isEmpty
      && collections.allSatisfy { collection in
        collection.failure == nil && !collection.hasUnseenTenants && collection.unlisted.isEmpty
          && collection.tally.failed == 0 && collection.tally.different <= collection.tally.kept
      }
  }
}
