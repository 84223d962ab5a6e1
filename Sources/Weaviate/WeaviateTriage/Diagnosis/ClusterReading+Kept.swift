import Weaviate

extension ClusterReading {
  /// The services whose data stays where it is when separate clusters are made one.
  ///
  /// They are the group and voters of `nodeToKeep`, or only that node if there is one cluster. The
  /// list is empty if the nodes' schemas are unknown.
  var keptServices: [String] {
    guard let keep = nodeToKeep else { return [] }
    guard cluster.groups.count > 1, let name = keep.node else { return [keep.service] }
    let group = cluster.groups.first { $0.contains(name) } ?? []
    let names = Set(group + (cluster.members[name]?.voters ?? []) + [name])
    // A member with other collections has a merged history, and cannot stay.
    return names.compactMap { cluster.service(of: $0) }.sorted().filter {
      [nil, keep.localCollections].contains(cluster.view(ofService: $0)?.localCollections)
    }
  }

  /// How many voters of the kept cluster must run before one of them can lead.
  var keptMajority: Int {
    let voters = nodeToKeep?.node.flatMap { cluster.members[$0]?.voters.count } ?? 1
    return voters / 2 + 1
  }
}
