import WeaviateCopy
import JSON
import Weaviate

/// One shard with objects, on the volume of one node.
struct ShardCopy: Hashable, Sendable {
  /// `SERVICE/FOLDER/SHARD`.
  typealias Key = String

  var service: String
  /// The folder of its collection: the name in lower case.
  var folder: String
  var shard: String
  /// The size of its object files.
  var bytes: Int

  /// Relative to the data path.
  var path: String { "\(folder)/\(shard)" }
  var key: Key { "\(service)/\(path)" }

  var json: JSONValue {
    .array([.string(service), .string(folder), .string(shard), .number(Double(bytes))])
  }

  /// Prints the size and the path of each object file that is not empty.
  static let listing = """
    find . -path './*/*/lsm/objects/*' -type f -size +0 -exec stat -c '%s %n' {} +
    """

  /// Reads the lines of `listing`; folders that repairs made, such as `x.lost`, are left out.
  static func all(in lines: [String], of service: String) -> [ShardCopy] {
    var sizes: [[String]: Int] = [:]
    for line in lines {
      let parts: [String] = line.split(separator: "/").map(String.init)
      guard parts.count > 5, parts[3] == "lsm", parts[4] == "objects",
        NodeQuery.isPlain(parts[1]), TenantList.isPlain(parts[2]),
        let size = Int(parts[0].prefix { $0 != " " }), (1..<maxBytes).contains(size)
      else { continue }
      let name = [parts[1], parts[2]]
      sizes[name] = min(maxBytes, sizes[name, default: 0] + size)
    }
    return sizes.map { ShardCopy(service: service, folder: $0[0], shard: $0[1], bytes: $1) }
      .sorted { $0.path < $1.path }
  }

  private static let maxBytes: Int = 1 << 50
}

extension ShardCopy {
  init?(_ value: JSONValue) {
    let names: [String] = value.elements.compactMap(\.string)
    guard names.count == 3, NodeQuery.isPlain(names[1]), TenantList.isPlain(names[2]),
      let size = value.elements.last?.integer, (0...Self.maxBytes).contains(size)
    else { return nil }
    self.init(service: names[0], folder: names[1], shard: names[2], bytes: size)
  }
}

extension [ShardCopy] {
  var bytes: Int { reduce(0) { Swift.min(1 << 60, $0 + $1.bytes) } }

  /// For a message: by collection and node, how many shards and bytes.
  var summary: String {
    let groups: [String: [ShardCopy]] = Dictionary(grouping: self) {
      "\($0.folder) on \($0.service)"
    }
    return groups.sorted { $0.key < $1.key }.map { name, copies -> String in
      let names: String = copies.prefix(3).map(\.shard).joined(separator: ", ")
      let more: String = copies.count > 3 ? " and \(copies.count - 3) more" : ""
      return "\(name) (\(copies.bytes) bytes of objects in \(names)\(more))"
    }.joined(separator: "; ")
  }
}

/// What the nodes held before anything was moved.
struct Inventory: Equatable, Sendable {
  /// By service, the settings of its collections; no entry for a node that did not send them.
  var schemas: [String: [JSONValue]] = [:]
  var shards: [ShardCopy] = []
  /// By service, its users, roles and aliases.
  var access: [String: AccessList] = [:]

  /// By collection, the settings that some nodes had for it.
  func settings(on isIncluded: (String) -> Bool = { _ in true }) -> [String: [JSONValue]] {
    let all: [JSONValue] = schemas.sorted { $0.key < $1.key }.filter { isIncluded($0.key) }
      .flatMap(\.value)
    return Dictionary(grouping: all) { $0["class"]?.string ?? "" }
      .filter { NodeQuery.isPlain($0.key) }
  }

  /// The collections that a node knows.
  func names(on service: String) -> Set<String> { Set(settings { $0 == service }.keys) }

  /// How a collection differs in meaning from the nearest of its old settings.
  ///
  /// A missing property or vector does not count: a copy adds it.
  static func differences(of current: JSONValue, from old: [JSONValue], nodes: Int) -> [String] {
    guard let current = CollectionSettings(current) else { return [] }
    let all: [[String]] = old.compactMap(CollectionSettings.init).map {
      SettingsComparison($0, current, targetNodes: nodes, skipsAbsentParts: true).differences
    }
    return all.min { $0.count < $1.count } ?? []
  }

  /// Leaves out the replicas that `repair-shards` moved, unless a collection has that name.
  func withoutDamaged(_ found: [ShardCopy]) -> [ShardCopy] {
    settings().keys.contains { $0.lowercased() == "damaged" }
      ? found : found.filter { $0.folder != "damaged" }
  }

  /// The shards of nodes that keep their data, where none of these nodes knows the collection.
  func orphans(outside aside: [String]) -> [ShardCopy] {
    let known = Set(settings { !aside.contains($0) }.keys.map { $0.lowercased() })
    return shards.filter {
      !aside.contains($0.service) && schemas[$0.service] != nil && !known.contains($0.folder)
    }
  }
}
