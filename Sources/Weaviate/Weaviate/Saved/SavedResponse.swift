/// One response of one node's API, as it was saved.
package struct SavedResponse: Sendable {
  /// A request to the API.
  package enum APIRequest: Hashable, Sendable {
    case ready, live, meta, nodes, nodesVerbose, statistics
    /// The schema as the leader has it (the default).
    case schema
    /// The schema that this node itself holds (header `consistency: false`).
    case schemaLocal
    /// Shard statuses of a collection.
    case shards(String)
    /// The replicas that each shard of a collection was assigned to (1.31 and later).
    case shardingState(String)
    /// The objects of a collection as counted through this node (GraphQL Aggregate).
    case count(String)
    /// The same with a filter that every object passes: the node counts what it holds itself.
    case ownCount(String)
    /// The same count a moment later, where the first ones differed.
    case recount(String, isOwn: Bool)
    /// The `ReplicaComparison` of a collection; no object is saved.
    case comparison(String)
    /// How many objects all nodes list alike; it is read only where there is no comparison.
    case equalObjects(String)
    /// The id of one stored object of a collection, without its properties (GraphQL Get).
    case firstObject(String)
    /// The nodes with the shards of one collection only.
    case nodesOf(String)
    /// The tenants of a collection with their states.
    case tenants(String)
    /// The moves and copies of replicas that run or ran (1.31 and later).
    case operations
    /// The readings of `IndexTest`; no object is saved.
    case indexTest
    /// How far a repair has come; it is read from its journal, and never sent.
    case repair
    /// The `KnownDamage` of a node; it is read from the state folder, and never sent.
    case damage
    /// The mark of the data that a repair has set aside; it is read from the volume, and never sent.
    case oldData
    /// Says that a node has data, but no container of this folder; it is never sent.
    case unreadVolume
    /// The folders beside its data path in which a node has the files of a node; it is never sent.
    case otherData
    /// The volumes of the project that no container uses; it is never sent.
    case unusedVolumes
  }

  /// The service whose API responded.
  package var service: String
  package var request: APIRequest
  /// The HTTP status; 0 when there was no connection or no response.
  package var status: Int
  package var body: [UInt8]
  /// The path of the response, relative to the input.
  package var source: String
}

extension SavedResponse {
  /// A record of this program, so that it is saved and read with the responses.
  package init(_ request: APIRequest, text: String, service: String, source: String) {
    self.init(
      service: service, request: request, status: 200, body: Array(text.utf8), source: source)
  }

  /// Whether this program has written it, and no node.
  package var isRecord: Bool {
    [.repair, .damage, .oldData, .unreadVolume, .otherData, .unusedVolumes].contains(request)
  }

  /// Combines the files of an API folder: `<service>/<name>.json`, `.txt` and `.status`.
  ///
  /// Files with other names are recognised by their content (`recognise(path:bytes:)`).
  ///
  /// - Parameter files: Path relative to the input, and content, of every file below `api/`.
  /// - Returns: The responses, sorted by source, and the paths of the other files.
  package static func read(
    _ files: [(path: String, bytes: [UInt8])]
  ) -> (responses: [SavedResponse], unknown: [String]) {
    var byStem: [String: [String: [UInt8]]] = [:]
    var unknown: [String] = []
    for file in files {
      guard let dot = file.path.lastIndex(of: "."),
        ["json", "txt", "status"].contains(file.path[file.path.index(after: dot)...])
      else {
        unknown.append(file.path)
        continue
      }
      let kind = String(file.path[file.path.index(after: dot)...])
      byStem[String(file.path[..<dot]), default: [:]][kind] = file.bytes
    }
    var responses: [SavedResponse] = []
    for (stem, parts) in byStem.sorted(by: { $0.key < $1.key }) {
      let pieces = stem.split(separator: "/")
      guard pieces.count >= 2, let name = pieces.last, let request = APIRequest(name: String(name))
      else {
        for (kind, bytes) in parts.sorted(by: { $0.key < $1.key }) {
          let found = kind == "status" ? [] : recognise(path: "\(stem).\(kind)", bytes: bytes)
          if found.isEmpty { unknown.append("\(stem).\(kind)") } else { responses += found }
        }
        continue
      }
      let body = parts["json"] ?? parts["txt"] ?? []
      let kind = parts["json"] != nil ? "json" : parts["txt"] != nil ? "txt" : "status"
      responses.append(
        SavedResponse(
          service: String(pieces[pieces.count - 2]), request: request,
          status: status(parts["status"], hasBody: kind != "status"), body: body,
          source: "\(stem).\(kind)"))
    }
    return (responses, unknown.sorted())
  }

  private static func status(_ saved: [UInt8]?, hasBody: Bool) -> Int {
    guard let saved else { return hasBody ? 200 : 0 }
    return Int(String(decoding: saved.prefix(16), as: UTF8.self).filter(\.isNumber)) ?? 0
  }
}
