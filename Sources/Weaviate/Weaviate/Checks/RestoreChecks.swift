import Basics
import Findings

/// Finds the tenants that backups leave out because they are inactive.
enum RestoreChecks {
  /// The releases whose backups skip inactive tenants without an error.
  private static let skipping = VersionRange("<1.35.17, >=1.36.0 <1.36.10")

  /// What the logs show, and what the responses add to that.
  static func findings(_ cluster: ClusterView, _ nodeLogs: NodeLogs) -> [Finding] {
    nodeLogs.all("backup/collection-restored").flatMap { notRestored($0, cluster, nodeLogs) }
      + nodeLogs.all("backup/completed").prefix(1).compactMap { notBackedUp($0, cluster) }
  }

  /// The shards that a node had before the restore of their collection, and has made anew since.
  private static func notRestored(_ restore: Finding, _ cluster: ClusterView, _ nodeLogs: NodeLogs)
    -> [Finding]
  {
    guard let version = nodeLogs.log(restore.subject)?.versions.last,
      skipping?.admits(version) == true, let time = restore.last?.nanoseconds,
      let created = nodeLogs.finding("shard/created", restore.subject)?.mentions
    else { return [] }
    let loaded: [String: Int64] =
      nodeLogs.finding("shard/loaded", restore.subject)?.mentions?.last ?? [:]
    // A shard that was loaded after the restore had its files, whatever a client did later.
    let anew: [String] = (created.last ?? [:]).compactMap { shard, last in
      last > time && loaded[shard] ?? created.first?[shard] ?? last < time ? shard : nil
    }
    let tenants: [(collection: String, name: String)] = (restore.values["collection"] ?? [])
      .flatMap { collection in
        let prefix: String = collection.lowercased() + "_"
        return anew.filter { $0.hasPrefix(prefix) }.sorted().map {
          (collection, String($0.dropFirst(prefix.count)))
        }
      }
    guard !tenants.isEmpty else { return [] }
    func list(_ tenants: [(collection: String, name: String)]) -> String {
      tenants.map { "\($0.name) of \($0.collection)" }.listed(max: 5)
    }
    let logged = Finding(
      log: "logs/tenants-not-restored", title: "The restore had no files for \(list(tenants))",
      from: [restore], about: restore.subject, values: ["tenants": [list(tenants)]])
    guard let view = (restore.subject?.name).flatMap(cluster.view(ofService:)) else {
      return [logged]
    }
    let shards: [NodeStatus.Shard] = (view.nodes ?? []).flatMap { $0.shards ?? [] }
    let empty = tenants.filter { tenant in
      let copies = shards.filter { $0.collection == tenant.collection && $0.name == tenant.name }
      return !copies.isEmpty && copies.allSatisfy { $0.isLoaded != false && $0.writtenObjects == 0 }
    }
    guard !empty.isEmpty else { return [logged] }
    let title = "Empty since the restore: \(list(empty))"
    return [
      logged,
      Finding(
        api: "tenants-empty", title: title, about: restore.subject,
        samples: [(view.source(.nodesVerbose), title)]),
    ]
  }

  /// The tenants that are inactive now, on a node that makes backups.
  private static func notBackedUp(_ backup: Finding, _ cluster: ClusterView) -> Finding? {
    guard let view = (backup.subject?.name).flatMap(cluster.view(ofService:)),
      let version = view.version,
      skipping?.admits(version) == true
    else { return nil }
    let collections: [String] = view.tenantStates.filter { _, states in
      states.values.contains { ["COLD", "INACTIVE"].contains($0) }
    }.keys.sorted()
    guard !collections.isEmpty else { return nil }
    return Finding(
      api: "tenants-not-backed-up", about: backup.subject,
      samples: backup.samples.prefix(1).map { ($0.source, $0.text) },
      values: ["collection": [collections.listed(max: 3)]])
  }
}
