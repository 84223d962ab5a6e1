import Basics
import Weaviate

extension CollectionCopy {
  /// Finds what prevents the copy or limits it, before anything is written.
  func check() throws(CopyError) {
    let existing = target.collections[name]
    let blocker =
      settings.blocker ?? existing.flatMap(settings.conflict) ?? nameConflict
      ?? target.members.shortage(factor: (existing ?? settings).schema.factor)
    if let blocker { throw CopyError(message: blocker, isPartial: true) }
    try readTenants()
    let unseen = try settings.schema.hasTenants ? unseenTenants() : unseenShards()
    report.gaps += unseen + tenantStateGaps
    report.hasUnseenTenants = settings.schema.hasTenants && !unseen.isEmpty
    if (existing ?? settings).expiresByWriteTime {
      report.gaps.append(
        "its objects expire by their creation or update time, which a copy resets: they live "
          + "longer on the target, and expired ones that the source still stores return")
    }
    report.notes += [activationNote, vectorizerNote].compactMap { $0 }
  }

  /// Names every setting that differs between some sources and a collection of the target.
  ///
  /// `isBeforeCopy` leaves out the properties and vectors that the copy would add.
  func compareSettings(
    of versions: [CollectionSettings], with existing: CollectionSettings, isBeforeCopy: Bool = false
  ) {
    let nodes = target.members.running.map { $0.count + target.members.stopped.count }
    let found = versions.map { version in
      SettingsComparison(version, existing, targetNodes: nodes, skipsAbsentParts: isBeforeCopy)
    }
    report.gaps += Self.capped(found.flatMap(\.differences))
    report.remarks += Self.capped(found.flatMap(\.remarks))
  }

  private static func capped(_ lines: [String]) -> [String] {
    let all = Set(lines).sorted()
    let rest = all.dropFirst(20).count
    return all.dropLast(rest) + (rest > 0 ? ["\(rest) more settings differ"] : [])
  }

  /// The tenants that the target already has, in another state than the sources.
  private var tenantStateGaps: [String] {
    let states = target.knownTenants(of: name)?.states ?? [:]
    return [TenantStates.State.active, .inactive].compactMap { state in
      let names = tenants.filter { $0.value == state && states[$0.key, default: state] != state }
      guard !names.isEmpty else { return nil }
      let (here, there) = state == .active ? ("active", "inactive") : ("inactive", "active")
      return "tenants that are \(here) on the source are \(there) on the target, and stay so "
        + "(\(names.keys.sorted().listed(max: 20)))"
    }
  }

  private var nameConflict: String? {
    guard report.isNew else { return nil }
    let similar = target.collections.keys.first { $0.lowercased() == name.lowercased() }
    return target.aliases.conflict(with: name)
      ?? similar.map { "the target has \($0), and names must differ in more than case" }
  }

  // MARK: What the sources do not show

  private func unseenTenants() throws(CopyError) -> [String] {
    var gaps: [String] = []
    for side in sources {
      if try !side.tenants(of: name).isComplete {
        gaps.append(
          "\(side.server.base) has no leader, so only its active tenants can be seen; start enough "
            + "nodes for a leader to copy inactive ones")
      }
      if !side.permissions.readsAll("tenants", of: name) {
        gaps.append(
          "the key may not see all tenants on \(side.server.base); use one with read_tenants on *")
      }
    }
    return gaps
  }

  /// The shards that no source reaches; some versions omit them without an error.
  private func unseenShards() throws(CopyError) -> [String] {
    let expected = sources.compactMap { $0.collections[name]?.shardCount }.max() ?? 0
    guard expected > 0 else { return [] }
    var seen: Set<String> = []
    for side in sources {
      guard let shards = try ClusterMembers.shards(of: name, on: side.server) else {
        return ["\(side.server.base) does not say (in /v1/nodes) whether it reaches all shards"]
      }
      seen.formUnion(shards)
    }
    guard seen.count < expected else { return [] }
    return [
      "only \(seen.count) of its \(expected) shards can be read; copy from the nodes that hold the "
        + "others too"
    ]
  }

  /// Fails for a tenant whose shard is on a stopped node, which some versions list as empty.
  func expectShard(of partition: CopyPartition) throws(CopyError) {
    let sources = sources(of: partition)
    guard let tenant = partition.tenant, sources.allSatisfy({ !$0.members.stopped.isEmpty }) else {
      return
    }
    for side in sources
    where try ClusterMembers.shards(of: name, on: side.server)?.contains(tenant) == true {
      return
    }
    throw CopyError(message: "no running node of the source holds it", isPartial: true)
  }

  // MARK: Side effects

  private var activationNote: String? {
    let inactive = tenants.keys.sorted().filter { tenant in
      (sources + [target]).contains { $0.knownTenants(of: name)?.states[tenant] == .inactive }
    }
    guard !inactive.isEmpty else { return nil }
    return "inactive tenants are active while they are copied, and stay so if the copy is killed "
      + "(\(inactive.listed(max: 20)))"
  }

  private var vectorizerNote: String? {
    let modules = Set((target.collections[name] ?? settings).vectors.values.compactMap(\.provider))
    guard !modules.isEmpty else { return nil }
    return "for an object without its vector the target may call "
      + "\(modules.sorted().joined(separator: ", ")), which can cost money"
  }
}
