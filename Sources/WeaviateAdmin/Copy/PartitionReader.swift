import Weaviate

/// Reads one partition from all sources and the target, in memory that does not grow with its size.
struct PartitionReader {
  let partition: CopyPartition
  let target: CopyServer
  private var cursors: [SourceCursor]
  private var after = ""

  init(_ partition: CopyPartition, from sources: [CopyServer], to target: CopyServer) {
    self.partition = partition
    self.target = target
    cursors = sources.map { SourceCursor(partition, on: $0) }
  }

  /// The next objects of the sources in id order, without the target's versions; nil at the end.
  mutating func nextOfSources() throws(CopyError) -> [ObjectVersions]? {
    guard !target.timeouts.isInterrupted() else { throw CopyError(message: "interrupted") }
    for index in cursors.indices { try cursors[index].fill() }
    // Every source has been read up to this id.
    guard let last = cursors.compactMap({ $0.buffer.last?.id }).min() else { return nil }
    var objects: [StoredObject] = []
    for index in cursors.indices { objects += cursors[index].take(through: last) }
    after = last
    return Dictionary(grouping: objects, by: \.id).sorted { $0.key < $1.key }
      .compactMap { ObjectVersions($0.value, in: partition) }
  }

  /// The next objects of the sources, each with the target's version; nil at the end.
  mutating func next() throws(CopyError) -> [ObjectVersions]? {
    let start = after
    guard var page = try nextOfSources() else { return nil }
    // One request settles most objects that are there. It is one replica's response, so all others
    // are read again at QUORUM.
    let response = try target.get(partition.pagePath(after: start, limit: page.count))
    let listed = Dictionary(
      (StoredObject.page(response.body, in: partition) ?? []).map { ($0.id, $0) }
    ) { first, _ in first }
    for index in page.indices { page[index].target = listed[page[index].id] }
    let unsettled = page.indices.filter { !page[$0].isIdentical }
    for (index, object) in zip(unsettled, try Self.refresh(unsettled.map { page[$0] }, on: target))
    {
      page[index] = object
    }
    return page
  }

  /// The objects with the version that the target has now.
  static func refresh(
    _ objects: [ObjectVersions], on target: CopyServer
  ) throws(CopyError) -> [ObjectVersions] {
    let responses = try target.lookUp(objects.map { $0.partition.objectPath($0.id) })
    var result = objects
    for (index, response) in responses.enumerated() {
      let stored = StoredObject(JSONPieces(response.body), in: objects[index].partition)
      guard response.status == 404 || stored != nil else {
        throw CopyError(message: "\(target.base) does not answer as Weaviate does")
      }
      result[index].target = response.status == 404 ? nil : stored
    }
    return result
  }
}
