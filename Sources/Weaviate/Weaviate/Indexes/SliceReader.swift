import JSON

/// Cuts the listing of a node into slices, and finds an object with a vector on the way.
struct SliceReader {
  /// The first listed object that has a vector.
  private(set) var probe: JSONValue?
  private let queries: IndexQueries
  private let wantsProbe: Bool
  private let capacity: Int
  /// With less time left, the objects at hand are tested, so that a slow node advances too.
  private let reservedSeconds: Double
  private var buffer: ArraySlice<ListedObject> = []
  /// The last id of the slice before; nil at the start.
  private var previous: String?
  private var isAtEnd: Bool = false
  /// Mostly the first object has a vector.
  private var vectorLimit: Int = 1

  /// A filter costs by the ids that it matches.
  static let maxObjects: Int = 5_000
  private static let maxVectors = 100

  init(_ queries: IndexQueries, after id: String?, wantsProbe: Bool) {
    self.queries = queries
    self.wantsProbe = wantsProbe
    previous = id
    capacity = max(1, min(Self.maxObjects, queries.listing.node.maxResults / 2))
    reservedSeconds = queries.listing.node.secondsLeft / 3
  }

  /// Nil at the end.
  mutating func next() throws(TestResult.Reason) -> IDSlice? {
    while needsPage { try readPage() }
    guard !buffer.isEmpty else { return nil }
    let beyond: ListedObject? = buffer.dropFirst(capacity).first ?? (isAtEnd ? nil : buffer.last)
    let slice = IDSlice.first(of: buffer, excluding: [previous, beyond?.id].compactMap { $0 })
    buffer = buffer.dropFirst(slice.objects.count)
    previous = slice.objects.last?.id
    return slice
  }

  private var needsPage: Bool {
    guard !isAtEnd, buffer.count <= capacity else { return false }
    return buffer.count < 2 || queries.listing.node.secondsLeft >= reservedSeconds
  }

  private mutating func readPage() throws(TestResult.Reason) {
    let cursor: String = buffer.last?.id ?? previous ?? ""
    let seeksProbe: Bool = wantsProbe && probe == nil
    let rows = try queries.listing.rows(after: cursor, vectorLimit: seeksProbe ? vectorLimit : nil)
    let page: [ListedObject] = try queries.listing.objects(in: rows, after: cursor)
    if seeksProbe { probe = rows.first { [queries] in !queries.vector(of: $0).isEmpty } }
    vectorLimit = Self.maxVectors
    isAtEnd = page.isEmpty
    buffer = ArraySlice(Array(buffer) + page)
  }
}
