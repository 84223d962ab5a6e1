import JSON

/// The requests with which one vector index is tested through one node.
struct IndexQueries {
  typealias Unknown = TestResult.Reason

  /// What a test needs to know of a stored object.
  struct Object {
    var id: String
    /// The time of its last write, in milliseconds since 1970.
    var written: Int
    /// Empty if it has none; a multi-vector is a list of lists.
    var vector: [JSONValue]
  }

  let node: NodeReader
  let index: IndexReading

  /// The most ids in one answer.
  var maxListed: Int { min(100, node.maxResults) }

  // MARK: Objects

  func object(_ id: String) throws(Unknown) -> Object {
    object(in: try node.get("/v1/objects/\(index.collection)/\(id)?include=vector\(tenantQuery)"))
  }

  /// The next objects by id; a listing reads the stored objects, and no index.
  func objects(after id: String, limit: Int, withVectors: Bool = false) throws(Unknown) -> [Object]
  {
    let range = "limit=\(min(limit, node.maxResults))&after=\(id)"
    let include: String = withVectors ? "&include=vector" : ""
    let page = try node.get(
      "/v1/objects?class=\(index.collection)&\(range)\(include)\(tenantQuery)")
    guard ReplicaDifference.versions(in: page, after: id) != nil else { throw .noAnswer }
    return (page["objects"]?.elements ?? []).map(object(in:))
  }

  func firstObjectWithVector() throws(Unknown) -> Object? {
    var page: [Object] = try objects(after: "", limit: 1, withVectors: true)
    while let last = page.last {
      if let found = page.first(where: { !$0.vector.isEmpty }) { return found }
      page = try objects(after: last.id, limit: maxListed, withVectors: true)
    }
    return nil
  }

  func isIndexing() throws(Unknown) -> Bool {
    NodeStatus.all(in: try node.get("/v1/nodes/\(index.collection)?output=verbose"))
      .flatMap { $0.shards ?? [] }.contains { index.isAbout($0) && $0.isIndexing }
  }

  private var tenantQuery: String { index.tenant.map { "&tenant=\($0)" } ?? "" }

  private func object(in value: JSONValue) -> Object {
    let vector: JSONValue? = index.vector.map { value["vectors"]?[$0] } ?? value["vector"]
    return Object(
      id: value["id"]?.string ?? "", written: value["lastUpdateTimeUnix"]?.integer ?? 0,
      vector: vector?.elements ?? [])
  }

  // MARK: GraphQL

  /// The argument of a search near an object; given by its vector, that object may be deleted.
  func search(near object: Object) -> String {
    let target: String = index.vector.map { #",targetVectors:["\#($0)"]"# } ?? ""
    var numbers: [String] = []
    for case .number(let number) in object.vector { numbers.append("\(number)") }
    // Only the search by id is proven for a multi-vector.
    guard !numbers.isEmpty else { return #"nearObject:{id:"\#(object.id)"\#(target)}"# }
    return "nearVector:{vector:[\(numbers.joined(separator: ","))]\(target)}"
  }

  /// The count without a filter, which is immediate at any size.
  func total() throws(Unknown) -> Int { try count([]) }

  func count(in slice: IDSlice) throws(Unknown) -> Int { try count([filter(slice)]) }

  func count(in slice: IDSlice, foundBy search: String, limit: Int) throws(Unknown) -> Int {
    try count([search, "objectLimit:\(limit)", filter(slice)])
  }

  func hasResult(_ search: String) throws(Unknown) -> Bool {
    try !ids([search, "limit:1"]).isEmpty
  }

  /// The ids that the filter lists and a search does not; nil if the slice has outgrown a list.
  func ids(in slice: IDSlice, missedBy search: String) throws(Unknown) -> [String]? {
    let listing: [String] = ["limit:\(maxListed)", filter(slice)]
    let stored: [String] = try ids(listing)
    let found: [String] = try ids([search] + listing)
    guard max(stored.count, found.count) < maxListed else { return nil }
    return Set(stored).subtracting(found).sorted()
  }

  private func filter(_ slice: IDSlice) -> String { HTTPRequest.filter(idPrefix: slice.prefix) }

  private func count(_ arguments: [String]) throws(Unknown) -> Int {
    let row: JSONValue? = try rows("Aggregate", arguments, "meta{count}").first
    guard let count = row?["meta"]?["count"]?.integer, (0..<1 << 40).contains(count) else {
      throw .noAnswer
    }
    return count
  }

  private func ids(_ arguments: [String]) throws(Unknown) -> [String] {
    try rows("Get", arguments, "_additional{id}")
      .compactMap { $0["_additional"]?["id"]?.string }.filter(ReplicaDifference.isID)
  }

  private func rows(_ verb: String, _ arguments: [String], _ fields: String) throws(Unknown)
    -> [JSONValue]
  {
    let all: [String] = (index.tenant.map { [#"tenant:"\#($0)""#] } ?? []) + arguments
    let list: String = all.isEmpty ? "" : "(\(all.joined(separator: ",")))"
    let answer = try node.get(
      "/v1/graphql", graphQL: "{\(verb){\(index.collection)\(list){\(fields)}}}")
    guard answer["errors"]?.elements.first == nil else { throw .refused }
    guard let rows = answer["data"]?[verb]?[index.collection], rows.isArray else { throw .noAnswer }
    return rows.elements
  }
}
