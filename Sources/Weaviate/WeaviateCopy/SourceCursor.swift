import Weaviate

/// Reads the objects of one partition from one source in id order, one page at a time.
struct SourceCursor {
  let partition: CopyPartition
  let server: CopyServer
  /// The objects that were read and not yet removed.
  private(set) var buffer: ArraySlice<StoredObject> = []
  /// The number of objects that were read.
  private(set) var listed: Int = 0
  private var after = ""
  private var isAtEnd = false
  private var limit = 50
  private var maxLimit = 200

  /// The target size of a page.
  private static let pageBytes = 2 << 20

  init(_ partition: CopyPartition, on server: CopyServer) {
    self.partition = partition
    self.server = server
  }

  /// A cursor that reads about `count` objects behind an id once more.
  func rewound(to id: String, count: Int) -> SourceCursor {
    var cursor = self
    (cursor.buffer, cursor.after, cursor.isAtEnd) = ([], id, false)
    cursor.limit = max(1, min(limit, count))
    return cursor
  }

  /// Reads the next page if the buffer is empty; it stays empty at the end.
  mutating func fill() throws(CopyError) {
    guard buffer.isEmpty, !isAtEnd else { return }
    let page = try page()
    let ids = [after] + page.map(\.id)
    guard zip(ids, ids.dropFirst()).allSatisfy({ $0 < $1 }) else {
      throw CopyError(
        message: "\(server.base) lists \(partition.displayName) out of order after \(after)",
        isPartial: true)
    }
    listed += page.count
    isAtEnd = page.isEmpty
    after = page.last?.id ?? after
    buffer = page[...]
  }

  /// Removes and returns the buffered objects up to an id.
  mutating func take(through id: String) -> ArraySlice<StoredObject> {
    let taken = buffer.prefix { $0.id <= id }
    buffer = buffer.dropFirst(taken.count)
    return taken
  }

  private mutating func page() throws(CopyError) -> [StoredObject] {
    var backoff = CopyServer.Backoff()
    var tries = 0
    while true {
      let response = try server.get(partition.pagePath(after: after, limit: limit))
      if response.status == 200, let page = StoredObject.page(response.body, in: partition) {
        let size = response.body.count / max(1, page.count)
        limit = max(1, min(maxLimit, Self.pageBytes / max(1, size)))
        return page
      }
      if limit > 1, response.status == 0 {
        limit = max(1, limit / 8)
        continue
      }
      if limit > 1, response.exceedsMaxResults {
        limit /= 2
        maxLimit = limit
        continue
      }
      // A tenant that was just made active, or a node that has just started, needs a moment.
      tries += 1
      guard tries < 5, response.status >= 500 || BatchResult.isTransient(response.message) else {
        let position = after.isEmpty ? "" : " after \(after)"
        throw CopyError(
          message: "cannot be read\(position) from \(server.base): \(response.message)",
          isPartial: true)
      }
      try server.pause(&backoff, response.message)
    }
  }
}
