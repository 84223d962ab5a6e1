import Basics
import Weaviate

/// Tells single deletes of clients from a collection or shard that has lost what was copied into it.
package struct DeletionDoubt: Sendable {
  /// The collections whose vanished objects the user has called deleted.
  var accepted: Set<String>
  /// The collections that have a shard without any file of objects; a delete would have left one.
  var withEmptyShard: Set<String>

  /// Fewer objects than this say nothing about the share of one shard.
  private static let minSample = 10

  package init(accepted: Set<String>, withEmptyShard: Set<String>) {
    self.accepted = accepted
    self.withEmptyShard = withEmptyShard
  }

  /// No response says which shard holds an id, so half the share of one shard counts too.
  func applies(to collection: String, vanished: Int, of arrived: Int, shards: Int) -> Bool {
    guard vanished > 0 else { return false }
    if vanished == arrived || withEmptyShard.contains(collection) { return true }
    return shards > 1 && vanished >= max(Self.minSample, arrived / shards / 2)
  }
}

extension CollectionCopy {
  /// Notes in the report if too much of what an earlier run has copied is gone.
  func checkArrivals() throws(CopyError) {
    guard let ledger, let doubt = target.server.copy.deletionDoubt, !doubt.accepted.contains(name)
    else { return }
    let shards: Int = settings.schema.hasTenants ? 1 : target.collections[name]?.shardCount ?? 1
    try forEachPartition { partition throws(CopyError) in
      guard report.vanished == nil, ledger.hasEntries(for: partition) else { return }
      var reader = reader(partition)
      var remaining = 0
      while let page = try reader.next(confirmsAbsence: false) {
        remaining += page.count(where: ledger.hasArrived)
      }
      let arrived: Int = remaining + reader.deleted
      guard doubt.applies(to: name, vanished: reader.deleted, of: arrived, shards: shards) else {
        return
      }
      report.vanished =
        "\(partition.displayName) lacks \(reader.deleted) of the "
        + "\(arrived.counting("object")) that had arrived"
    }
  }
}
