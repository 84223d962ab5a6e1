import JSON

/// Tests whether the vector indexes of a node hold every object; a kill or a fill can leave gaps.
package struct IndexTest {
  /// What is known of a node before its test.
  package struct History: Sendable {
    /// The readings of this run of the node, by name; the test goes on from them.
    var earlier: [String: IndexReading] = [:]
    /// The names of the indexes that only a rebuild makes whole, whatever slices show.
    var overwritten: Set<String> = []
    /// Whether damage is open, which justifies loading shards.
    var isDamaged: Bool = false
  }

  private let node: NodeReader
  private let history: History
  /// Whether the shards of an index may be queried; a query loads a lazy shard.
  var mayQuery: (IndexReading) -> Bool = { _ in true }

  /// Further inactive tenants of a collection share one reading.
  private static let maxInactiveTenants = 10_000

  package init(_ node: NodeReader, after history: History? = nil) {
    self.node = node
    self.history = history ?? History()
  }

  /// A reading for each index of these collections, or of all.
  package func run(collections: [String] = []) -> [IndexReading] {
    var readings: [IndexReading] = []
    do throws(TestResult.Reason) {
      let classes: [JSONValue] = try node.get("/v1/schema")["classes"]?.elements ?? []
      for settings in classes.sorted(by: { $0["class"]?.string ?? "" < $1["class"]?.string ?? "" })
      {
        guard let schema = CollectionSchema(settings), NodeQuery.isPlain(schema.name),
          collections.isEmpty || collections.contains(schema.name)
        else { continue }
        var indexes: [IndexSettings] = IndexSettings.all(in: settings)
        if indexes.isEmpty, !schema.hasTenants { indexes = [.absent(in: settings)] }
        readings += test(indexes, of: schema)
      }
      if try isSchemaFiltered() { throw .hidden }
    } catch {
      readings.append(IndexReading(collection: "", result: .unknown(error)))
    }
    return readings
  }

  private func test(_ indexes: [IndexSettings], of schema: CollectionSchema) -> [IndexReading] {
    var readings: [IndexReading] = []
    do throws(TestResult.Reason) {
      let shared: [NodeStatus.Shard] = try shardsWithSharedCodes(of: schema)
      guard schema.hasTenants, !indexes.isEmpty else {
        return indexes.map { test($0, of: schema.name, tenant: nil, sharingCodes: shared) }
      }
      let tenants = TenantList(try node.get("/v1/schema/\(schema.name)/tenants"))
      readings = tenants.inactive.prefix(Self.maxInactiveTenants).map { tenant in
        IndexReading(collection: schema.name, tenant: tenant, result: .unknown(.inactive))
      }
      for tenant in tenants.active {
        guard node.secondsLeft > 0 else { throw .tooSlow }
        readings += indexes.map { test($0, of: schema.name, tenant: tenant, sharingCodes: shared) }
      }
      if tenants.inactive.count > Self.maxInactiveTenants { throw .inactive }
    } catch {
      readings.append(IndexReading(collection: schema.name, result: .unknown(error)))
    }
    return readings
  }

  private func test(
    _ settings: IndexSettings, of collection: String, tenant: String?,
    sharingCodes shards: [NodeStatus.Shard]
  ) -> IndexReading {
    var index = IndexReading(
      collection: collection, tenant: tenant, vector: settings.vector, result: .unknown(.notLoaded),
      hasRebuild: settings.hasRebuild)
    if settings.isCompressedGraph, shards.contains(where: index.isAbout) {
      index.result = .unknown(.sharedCodes)
      return index
    }
    let earlier: IndexReading? = history.earlier[index.name]
    if let earlier, earlier.result.holdsForRun { return earlier }
    guard history.isDamaged || mayQuery(index) else { return index }
    index = SliceTest(node, settings, of: index, from: earlier?.checkpoint).run()
    if history.overwritten.contains(index.name), index.result == .passed, index.expected > 0 {
      index.result = .unknown(.overwrittenCodes)
    }
    return index
  }

  /// The shards in which the codes of several compressed vectors overwrite each other.
  private func shardsWithSharedCodes(of schema: CollectionSchema) throws(TestResult.Reason)
    -> [NodeStatus.Shard]
  {
    guard schema.compressedGraphs > 1,
      IndexSettings.sharesCodes(in: try node.get("/v1/meta")["version"]?.string)
    else { return [] }
    return NodeStatus.all(in: try node.get("/v1/nodes/\(schema.name)?output=verbose"))
      .flatMap { $0.shards ?? [] }.filter(\.isCompressed)
  }

  /// Whether the key has roles, and none for all collections: the schema then silently omits some.
  private func isSchemaFiltered() throws(TestResult.Reason) -> Bool {
    guard node.bearer != nil else { return false }
    guard node.secondsLeft > 0 else { throw .tooSlow }
    return !KeyPermissions(try? node.get(KeyPermissions.path)).seesSchema
  }
}
