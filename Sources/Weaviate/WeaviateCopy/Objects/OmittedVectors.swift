/// Reads singly the objects that a source has listed without their named vectors.
///
/// Several releases from 1.34 to 1.38 leave these vectors out for shards on other nodes.
struct OmittedVectors {
  /// An object, and the source that has listed it.
  struct Listed {
    let object: StoredObject
    let server: CopyServer
  }

  let partition: CopyPartition

  /// A node that lacks the shard asks any replica, and so may first get an outdated one.
  private static let maxReads = 10

  /// The versions of each id, with all their vectors.
  func versions(in listed: [Listed]) throws(CopyError) -> [String: [StoredObject]] {
    var versions: [String: [StoredObject]] = [:]
    var incomplete: [String: [Listed]] = [:]
    for item in listed {
      if item.object.lacksNamedVectors(in: partition) {
        incomplete[item.server.base, default: []].append(item)
      } else {
        versions[item.object.id, default: []].append(item.object)
      }
    }
    var unread: [Listed] = []
    for (_, items) in incomplete.sorted(by: { $0.key < $1.key }) {
      // Another source may hold the shard itself.
      let needed: [Listed] = items.filter { item in
        versions[item.object.id]?.contains { $0.updated == item.object.updated } != true
      }
      unread += try read(needed, into: &versions)
    }
    for item in unread {
      let newest: Int? = versions[item.object.id]?.map(\.updated).max()
      guard newest ?? -1 < item.object.updated else { continue }
      throw CopyError(
        message: "\(item.server.base) lists \(partition.label(item.object.id)) without vectors, "
          + "and a single read does not return that version; pause the writers, and name all "
          + "nodes of the source with --from", isPartial: true)
    }
    return versions
  }

  /// Adds objects of one source, and returns those that it gives only in an older version or not at all.
  private func read(_ items: [Listed], into versions: inout [String: [StoredObject]])
    throws(CopyError) -> [Listed]
  {
    var waiting: [Listed] = items
    for _ in 0..<Self.maxReads {
      guard let server = waiting.first?.server else { break }
      let found: [StoredObject?] = try server.objects(waiting.map(\.object.id), in: partition)
      var outdated: [Listed] = []
      for (item, object) in zip(waiting, found) {
        if let object, object.updated >= item.object.updated {
          versions[item.object.id, default: []].append(object)
        } else {
          outdated.append(item)
        }
      }
      waiting = outdated
    }
    return waiting
  }
}
