import Findings
import JSON

/// The kinds of vector index, by what a test can show of them.
///
/// Slices pass only the kinds on which they have found the gaps of real servers.
enum IndexKind {
  case hnsw, flat, dynamic, muvera
  /// A small filtered search compares the stored vectors, and never reads this index.
  case hfresh
  /// Without muvera, a filtered search also returns the objects that are not indexed.
  case multiVector
  /// With a `flatSearchCutoff` of 0, no search is exact.
  case neverExact
  /// Any other type or feature, such as one of a later release.
  case unlisted
  /// The collection has no vector index.
  case absent

  enum Test {
    case slices
    /// One search without a filter; it shows only that an index is empty.
    case anyResult
    case noTest
    case filterOnly
  }

  var test: Test {
    switch self {
    case .hnsw, .flat, .dynamic, .muvera: .slices
    case .hfresh, .multiVector, .neverExact: .anyResult
    case .unlisted: .noTest
    case .absent: .filterOnly
    }
  }
}

/// The settings of one vector index.
struct IndexSettings {
  var vector: String?
  var type: String
  var config: JSONValue
  /// Whether queries leave out objects that are still stored.
  var hidesExpiredObjects: Bool

  private static let defaultCutoff = 40_000
  private static let compressions: Set<String> = ["pq", "sq", "bq", "rq"]
  private static let kindsByType: [String: IndexKind] = [
    "hnsw": .hnsw, "flat": .flat, "dynamic": .dynamic, "hfresh": .hfresh, "none": .absent,
  ]

  /// The indexes of a collection, without those that are switched off.
  static func all(in collection: JSONValue) -> [Self] {
    var owners: [(String?, JSONValue)] = (collection["vectorConfig"]?.members ?? [:])
      .filter { NodeQuery.isPlain($0.key) }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    if owners.isEmpty || collection["vectorIndexType"] != nil { owners.append((nil, collection)) }
    return owners.map { name, owner in
      Self(
        vector: name, type: owner["vectorIndexType"]?.string ?? "hnsw",
        config: owner["vectorIndexConfig"] ?? .null, hidesExpiredObjects: hidesExpired(collection))
    }.filter { $0.type != "none" && $0.config["skip"]?.bool != true }
  }

  /// Stands in for the indexes of a collection without any, so that its filter is tested.
  static func absent(in collection: JSONValue) -> Self {
    Self(type: "none", config: .null, hidesExpiredObjects: hidesExpired(collection))
  }

  private static func hidesExpired(_ collection: JSONValue) -> Bool {
    collection["objectTtlConfig"]?["filterExpiredObjects"]?.bool ?? false
  }

  /// Whether a release keeps the codes of all named vectors in one bucket (`weaviate/weaviate #9240`).
  static func sharesCodes(in version: String?) -> Bool {
    version != nil && VersionRange("<1.32.8")?.admits(version) == true
  }

  var kind: IndexKind {
    guard let kind = Self.kindsByType[type],
      features.subtracting(Self.compressions).isSubset(of: ["multivector"])
    else { return .unlisted }
    if exactBelow < 2 { return .neverExact }
    guard features.contains("multivector") else { return kind }
    guard kind == .hnsw else { return .unlisted }
    return graph["multivector"]?["muvera"]?["enabled"]?.bool == true ? .muvera : .multiVector
  }

  /// The server rebuilds no other type.
  var hasRebuild: Bool { type == "hnsw" }
  var isCompressed: Bool { !features.isDisjoint(with: Self.compressions) }
  var isCompressedGraph: Bool { type == "hnsw" && isCompressed }

  /// A search among fewer objects than this compares each of them, and so is exact.
  var exactBelow: Int { graph["flatSearchCutoff"]?.integer ?? Self.defaultCutoff }

  /// A dynamic index has the settings of both kinds.
  private var graph: JSONValue { config["hnsw"] ?? config }

  private var features: Set<String> {
    Set(graph.members.filter { $0.value["enabled"]?.bool == true }.keys)
  }
}
