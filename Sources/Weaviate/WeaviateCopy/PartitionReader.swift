import Weaviate

/// Reads one partition from all sources and the target, in memory that does not grow with its size.
struct PartitionReader {
  let partition: CopyPartition
  private let replicas: TargetReplicas
  private var cursors: [SourceCursor]
  private var after = ""
  /// The objects that were left out, since they were copied earlier and then deleted on the target.
  private(set) var deleted: Int = 0
  /// The first of them.
  private(set) var deletedIDs: [String] = []
  /// The id before the current page, and the number of objects on it.
  private var current = (after: "", count: 0)

  private var target: CopyServer { replicas.target.server }

  init(_ partition: CopyPartition, from sources: [CopyServer], to replicas: TargetReplicas) {
    self.partition = partition
    self.replicas = replicas
    cursors = sources.map { SourceCursor(partition, on: $0) }
  }

  /// How many objects a source has listed so far; nil if it does not have the partition.
  func listed(by source: CopyServer) -> Int? {
    cursors.first { $0.server.base == source.base }?.listed
  }

  /// The next objects of the sources in id order, without the target's versions; nil at the end.
  mutating func nextOfSources() throws(CopyError) -> [ObjectVersions]? {
    guard !target.copy.isInterrupted() else { throw CopyError(message: "interrupted") }
    let start = after
    let page = try merged()
    current = (start, page?.count ?? 0)
    return page
  }

  private mutating func merged() throws(CopyError) -> [ObjectVersions]? {
    for index in cursors.indices { try cursors[index].fill() }
    // Every source has been read up to this id.
    guard let last = cursors.compactMap({ $0.buffer.last?.id }).min() else { return nil }
    var listed: [OmittedVectors.Listed] = []
    for index in cursors.indices {
      let server: CopyServer = cursors[index].server
      listed += cursors[index].take(through: last).map { .init(object: $0, server: server) }
    }
    after = last
    return try OmittedVectors(partition: partition).versions(in: listed).sorted { $0.key < $1.key }
      .compactMap { ObjectVersions($0.value, in: partition) }
  }

  /// The next objects of the sources, each with the target's version; nil at the end.
  ///
  /// With `confirmsAbsence` off, an unlisted object is taken to be absent unless replicas may disagree.
  mutating func next(confirmsAbsence: Bool = true) throws(CopyError) -> [ObjectVersions]? {
    let start = after
    guard var page = try nextOfSources() else { return nil }
    // One request settles most objects that are there. It is one replica's response, so all others
    // are read again from each replica.
    let response = try target.get(partition.pagePath(after: start, limit: page.count))
    let list = StoredObject.page(response.body, in: partition)
    let listed = Dictionary((list ?? []).map { ($0.id, $0) }) { first, _ in first }
    let listedUpTo = list.map { $0.count < page.count ? after : $0.last?.id ?? "" } ?? ""
    for index in page.indices { page[index].target = listed[page[index].id] }
    target.copy.ledger?.addHistories(to: &page)
    let doubtsAbsence: Bool = confirmsAbsence || replicas.mayDisagree
    let unsettled = page.indices.filter { index in
      page[index].target == nil
        ? doubtsAbsence || page[index].id > listedUpTo || isDeleted(page[index])
        : !page[index].isIdentical
    }
    for (index, object) in zip(unsettled, try replicas.refresh(unsettled.map { page[$0] })) {
      page[index] = object
    }
    let remaining: [ObjectVersions] = page.filter { !isDeleted($0) }
    deleted += page.count - remaining.count
    let room: Int = CopyReport.Collection.maxDeletedIDs - deletedIDs.count
    deletedIDs += page.filter(isDeleted).prefix(room).map(\.id)
    return remaining
  }

  private func isDeleted(_ object: ObjectVersions) -> Bool {
    target.copy.ledger?.isDeleted(object) ?? false
  }

  /// Those of some just written objects of the current page that a source has changed since.
  ///
  /// Such a change is older than the write, so only the run that wrote can tell which is newer.
  func changed(since written: [ObjectVersions]) throws(CopyError) -> [ObjectVersions] {
    guard let last = written.map(\.id).max() else { return [] }
    let versions = Dictionary(written.map { ($0.id, $0.newest) }) { first, _ in first }
    var reader = self
    reader.after = current.after
    reader.cursors = cursors.map { $0.rewound(to: current.after, count: current.count) }
    var changed: [ObjectVersions] = []
    while reader.after < last, let page = try reader.merged() {
      for var object in page {
        guard let version = versions[object.id], version.updated < object.newest.updated else {
          continue
        }
        object.justWritten = version
        changed.append(object)
      }
    }
    return try replicas.refresh(changed)
  }
}
