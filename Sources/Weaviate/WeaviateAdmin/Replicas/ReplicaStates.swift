import JSON
import Weaviate

/// What the replicas of one object say about it; a replica that never had it is in neither list.
struct ReplicaStates: Equatable {
  let id: String
  /// By service, the time of the version that it holds, in milliseconds since 1970.
  var writes: [String: Int] = [:]
  /// By service, the time of its delete; 0 after a REST batch delete, which has none.
  var deletes: [String: Int] = [:]

  var holders: [String] { writes.keys.sorted() }
  var deleters: [String] { deletes.keys.sorted() }
  var lastWrite: Int { writes.values.max() ?? 0 }
  var lastDelete: Int { deletes.values.max() ?? 0 }
  var newestHolders: [String] { holders.filter { writes[$0] == lastWrite } }
  /// Whether one replica holds the object and another has deleted it.
  var isConflict: Bool { !writes.isEmpty && !deletes.isEmpty }

  /// Adds the answer of one replica.
  mutating func add(_ digest: ReplicaDigest, of service: String) {
    switch digest {
    case .held(let time): writes[service] = time
    case .deleted(let time): deletes[service] = time
    case .neverHeld: break
    }
  }
}

/// What one replica knows about one id; the public API gives 404 for the last two alike.
enum ReplicaDigest: Equatable {
  case held(time: Int)
  case deleted(time: Int)
  case neverHeld

  /// The answers in a response of `_digest`, in the order of the ids; nil unless each id has one.
  static func all(in body: [UInt8], for ids: [String]) -> [ReplicaDigest]? {
    var byID: [String: ReplicaDigest] = [:]
    for row in JSONValue(body)?.elements ?? [] {
      guard let id = row["ID"]?.string, let isDeleted = row["Deleted"]?.bool,
        let time = row["UpdateTime"]?.integer, (row["Err"]?.string ?? "").isEmpty
      else { return nil }
      if isDeleted {
        byID[id.lowercased()] = .deleted(time: max(0, time))
      } else {
        byID[id.lowercased()] = time > 0 ? .held(time: time) : .neverHeld
      }
    }
    let digests: [ReplicaDigest] = ids.compactMap { byID[$0] }
    return digests.count == ids.count ? digests : nil
  }
}
