import JSON

/// What a test needs to know of a stored object.
struct ListedObject {
  /// In lower case.
  var id: String
  /// The time of its last write, in milliseconds since 1970.
  var written: Int

  /// Nil without a valid id.
  init?(_ value: JSONValue) {
    guard let id = value["id"]?.string, ReplicaDifference.isID(id) else { return nil }
    self.id = id.lowercased()
    written = value["lastUpdateTimeUnix"]?.integer ?? 0
  }
}

/// The objects that one node stores of a collection or tenant, in the order of their ids.
///
/// Counts include dead entries of updated and deleted objects. This listing is exact: it reads no
/// index, prefers the node's own replicas, and repairs nothing.
package final class ObjectListing {
  let node: NodeReader
  let collection: String
  let tenant: String?
  /// Why the last page could not be read; nil if it could.
  package private(set) var failure: String?
  private var limit: Int = 100
  private var maxLimit: Int

  private static let maxPageObjects = 2_500
  private static let plannedPageBytes = 4 << 20

  /// Both names must be plain.
  package init(_ node: NodeReader, collection: String, tenant: String? = nil) {
    self.node = node
    self.collection = collection
    self.tenant = tenant
    maxLimit = min(node.maxResults, Self.maxPageObjects)
  }

  var tenantQuery: String { tenant.map { "&tenant=\($0)" } ?? "" }

  /// The number of stored objects.
  package func count() throws(TestResult.Reason) -> Int {
    var count = 0
    var objects: [ListedObject] = try page(after: "")
    while let last = objects.last {
      count += objects.count
      objects = try page(after: last.id)
    }
    return count
  }

  /// The next objects; none at the end.
  func page(after id: String) throws(TestResult.Reason) -> [ListedObject] {
    try objects(in: rows(after: id), after: id)
  }

  /// The same as the server sends them; `vectorLimit` asks for so many at most, with their vectors.
  func rows(after id: String, vectorLimit: Int? = nil, keepsProperties: Bool = false)
    throws(TestResult.Reason) -> [JSONValue]
  {
    let include: String = vectorLimit == nil ? "" : "&include=vector"
    while true {
      let asked: Int = min(limit, maxLimit, vectorLimit ?? .max)
      let response: HTTPResponse = try node.response(
        to: "/v1/objects?class=\(collection)&limit=\(asked)&after=\(id)\(include)\(tenantQuery)")
      if asked > 1, response.failure == .tooLong || response.exceedsMaxResults {
        maxLimit = max(1, asked / 8)
        continue
      }
      failure = response.isSuccess ? nil : response.message
      let page: JSONValue = try NodeReader.value(of: response, keepsProperties: keepsProperties)
      let rows: [JSONValue] = page["objects"]?.elements ?? []
      let bytesPerObject: Int = max(1, response.body.count / max(1, rows.count))
      limit = max(1, min(8 * limit, maxLimit, Self.plannedPageBytes / bytesPerObject))
      return rows
    }
  }

  /// Fails unless the rows follow the id, since a listing that stands still would never end.
  func objects(in rows: [JSONValue], after id: String) throws(TestResult.Reason) -> [ListedObject] {
    let objects: [ListedObject] = rows.compactMap(ListedObject.init).sorted { $0.id < $1.id }
    guard objects.count == rows.count, objects.prefix(1).allSatisfy({ $0.id > id }) else {
      failure = "the objects are out of order"
      throw .noAnswer
    }
    return objects
  }
}
