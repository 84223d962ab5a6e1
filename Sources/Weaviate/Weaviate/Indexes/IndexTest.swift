import JSON

/// Tests whether the vector indexes of a node hold every object; a kill or a fill can leave gaps.
package struct IndexTest {
  private let node: NodeReader

  /// Further inactive tenants of a collection share one reading.
  private static let maxInactiveTenants = 100

  package init(_ node: NodeReader) { self.node = node }

  /// A reading for each index of these collections, or of all.
  package func run(collections: [String] = []) -> [IndexReading] {
    var readings: [IndexReading] = []
    do throws(TestResult.Reason) {
      for settings in try node.get("/v1/schema")["classes"]?.elements ?? [] {
        guard let schema = CollectionSchema(settings), NodeQuery.isPlain(schema.name),
          collections.isEmpty || collections.contains(schema.name)
        else { continue }
        readings += test(IndexSettings.all(in: settings), of: schema)
      }
      if try isSchemaFiltered() { throw .hidden }
    } catch {
      readings.append(IndexReading(collection: "", result: .unknown(error)))
    }
    return readings
  }

  private func test(_ indexes: [IndexSettings], of schema: CollectionSchema) -> [IndexReading] {
    guard schema.hasTenants, !indexes.isEmpty else {
      return indexes.map { SliceTest(node, $0, of: schema.name, tenant: nil).run() }
    }
    var readings: [IndexReading] = []
    do throws(TestResult.Reason) {
      let tenants = TenantList(try node.get("/v1/schema/\(schema.name)/tenants"))
      readings = tenants.inactive.prefix(Self.maxInactiveTenants).map { tenant in
        IndexReading(collection: schema.name, tenant: tenant, result: .unknown(.inactive))
      }
      for tenant in tenants.active {
        guard node.secondsLeft > 0 else { throw .tooSlow }
        readings += indexes.map { SliceTest(node, $0, of: schema.name, tenant: tenant).run() }
      }
      if tenants.inactive.count > Self.maxInactiveTenants { throw .inactive }
    } catch {
      readings.append(IndexReading(collection: schema.name, result: .unknown(error)))
    }
    return readings
  }

  /// Whether the key has roles, and none for all collections: the schema then silently omits some.
  private func isSchemaFiltered() throws(TestResult.Reason) -> Bool {
    guard node.bearer != nil else { return false }
    guard node.secondsLeft > 0 else { throw .tooSlow }
    return !KeyPermissions(try? node.get(KeyPermissions.path)).seesSchema
  }
}

/// The settings of one vector index.
struct IndexSettings {
  var vector: String?
  var type: String
  var config: JSONValue

  /// The indexes of a collection, without those that are switched off.
  static func all(in collection: JSONValue) -> [Self] {
    var owners: [(String?, JSONValue)] = (collection["vectorConfig"]?.members ?? [:])
      .filter { NodeQuery.isPlain($0.key) }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    if owners.isEmpty || collection["vectorIndexType"] != nil { owners.append((nil, collection)) }
    return owners.map { name, owner in
      Self(
        vector: name, type: owner["vectorIndexType"]?.string ?? "hnsw",
        config: owner["vectorIndexConfig"] ?? .null)
    }.filter { $0.type != "none" && $0.config["skip"]?.bool != true }
  }

  /// A dynamic index has the settings of both kinds.
  private var graph: JSONValue { config["hnsw"] ?? config }

  /// A search among fewer objects than this compares each of them, and so is exact.
  var exactBelow: Int { max(2, graph["flatSearchCutoff"]?.integer ?? .max) }

  func has(_ feature: String) -> Bool { graph[feature]?["enabled"]?.bool == true }
}
