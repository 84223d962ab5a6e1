import JSON

/// What one replica stores of an object.
package struct ObjectContent: Sendable {
  /// The time of its last write, in milliseconds since 1970.
  let written: Int
  let properties: [String: JSONValue]
  /// By name; the vector without a name has the empty one.
  let vectors: [String: JSONValue]
  /// The response of a single read, in which no number is rounded.
  package private(set) var response: [UInt8] = []

  package var hasVector: Bool { !vectors.isEmpty }

  /// Reads an object as a server sends it.
  init(_ value: JSONValue) {
    written = value["lastUpdateTimeUnix"]?.integer ?? 0
    properties = (value["properties"]?.members ?? [:]).compactMapValues(Self.normalized)
    var all: [String: JSONValue] = value["vectors"]?.members ?? [:]
    all[""] = value["vector"]
    vectors = all.filter { !$0.value.elements.isEmpty }
  }

  /// Reads the response of a single read.
  init(response: HTTPResponse) throws(TestResult.Reason) {
    self.init(try NodeReader.value(of: response, keepsProperties: true))
    self.response = response.body
  }

  /// Nil for no value; references are sorted, since concurrent ones reach replicas in any order.
  private static func normalized(_ value: JSONValue) -> JSONValue? {
    guard value != .null, value != .array([]) else { return nil }
    let beacons: [String] = value.elements.compactMap { $0["beacon"]?.string }
    let isReferenceList: Bool = !beacons.isEmpty && beacons.count == value.elements.count
    return isReferenceList ? .array(beacons.sorted().map(JSONValue.string)) : value
  }

  /// Whether the properties and vectors are equal, whatever the times are.
  func isSame(as other: ObjectContent) -> Bool {
    properties == other.properties && vectors == other.vectors
  }

  /// Whether the other has the same content, or is no newer and only lacks properties or vectors.
  func includes(_ other: ObjectContent) -> Bool {
    isSame(as: other)
      || written >= other.written && Self.includes(.object(properties), .object(other.properties))
        && other.vectors.allSatisfy { vectors[$0.key] == $0.value }
  }

  /// A search can also select some of the nested properties of an object.
  private static func includes(_ whole: JSONValue, _ part: JSONValue) -> Bool {
    switch (whole, part) {
    case (.object(let all), .object(let some)):
      some.allSatisfy { name, value in includes(all[name] ?? .null, value) }
    case (.array(let all), .array(let some)): all.elementsEqual(some, by: includes)
    default: whole == part
    }
  }
}

extension ObjectListing {
  /// The next objects with their properties and vectors, by id; none at the end.
  func contents(after start: String) throws(TestResult.Reason) -> [String: ObjectContent] {
    let rows: [JSONValue] = try rows(after: start, vectorLimit: .max, keepsProperties: true)
    _ = try objects(in: rows, after: start)
    var contents: [String: ObjectContent] = [:]
    for row in rows {
      if let id = ListedObject(row)?.id { contents[id] = ObjectContent(row) }
    }
    return contents
  }

  /// Reads one object with its vectors, and repairs nothing; nil if the replica lacks it.
  func content(of id: String, on name: String? = nil) throws(TestResult.Reason) -> ObjectContent? {
    let path: String = HTTPRequest.readOnlyPath(
      ofObject: id, in: collection, tenant: tenant, includesVector: true, node: name)
    let response: HTTPResponse = try node.response(to: path)
    return response.status == 404 ? nil : try ObjectContent(response: response)
  }
}
