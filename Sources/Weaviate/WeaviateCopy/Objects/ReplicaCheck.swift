import Basics
import Weaviate

/// Compares the content of the target's replicas with each other, and a sample with the sources.
///
/// It reads single objects, since the copy was made from listings, which can omit vectors.
struct ReplicaCheck {
  private let replicas: TargetReplicas
  /// The size of the sample of each partition.
  private let sampleSize: Int
  private var sampleLeft = 0
  private var sampled = 0
  /// The number of objects that each replica lacks or has with other content.
  private var behind: [String: Int] = [:]
  private var repaired = 0
  private var isPartial = false

  private var target: CopyServer { replicas.target.server }

  init(_ replicas: TargetReplicas, partitions: Int) {
    self.replicas = replicas
    sampleSize = ContentSample.size(forEachOf: partitions)
  }

  mutating func begin(_ partition: CopyPartition) throws(CopyError) {
    sampleLeft = sampleSize
    if try !replicas.layout(of: partition).isComplete { isPartial = true }
  }

  /// Checks one page; a replica that is behind gets the version that the others and the source have.
  mutating func check(_ page: [ObjectVersions], from sources: [CopyServer]) throws(CopyError) {
    let arrived: [ObjectVersions] = page.filter { $0.target != nil }
    let sample = Array(arrived.prefix(sampleLeft))
    sampleLeft -= sample.count
    try expectWholeListing(of: sample, from: sources)
    let checksAll: Bool = replicas.factor > 1 && target.copy.completesReplicas
    var objects: [ObjectVersions] = checksAll ? arrived : sample
    var unequal: [ObjectVersions] = []
    for (index, found) in try replicas.read(objects).enumerated() {
      let listed: ObjectVersions = objects[index]
      objects[index].target = StoredObject.newest(of: found.compactMap(\.object))
      if !Self.labels(behindIn: found).isEmpty {
        unequal.append(objects[index])
      } else if listed.hasValues, !objects[index].hasValues,
        objects[index].target?.updated == listed.target?.updated
      {
        throw Self.error(listing: listed, on: target)
      }
    }
    sampled += sample.count
    if checksAll { try complete(unequal) }
  }

  /// Fails if the single reads of the sources show content that their listings did not.
  private func expectWholeListing(of sample: [ObjectVersions], from sources: [CopyServer])
    throws(CopyError)
  {
    guard let partition = sample.first?.partition else { return }
    var confirmed: Set<String> = []
    var contradicted: [(object: ObjectVersions, source: CopyServer)] = []
    for source in sources {
      let responses = source.getOnce(sample.map { partition.objectPath($0.id) })
      for (object, response) in zip(sample, responses) where response.status == 200 {
        guard let single = StoredObject(JSONPieces(response.body), in: partition),
          single.updated == object.newest.updated
        else { continue }
        if object.newest.differences(from: single).isEmpty {
          confirmed.insert(object.id)
        } else {
          contradicted.append((object, source))
        }
      }
    }
    guard let first = contradicted.first(where: { !confirmed.contains($0.object.id) }) else {
      return
    }
    throw Self.error(listing: first.object, on: first.source)
  }

  private static func error(listing object: ObjectVersions, on server: CopyServer) -> CopyError {
    CopyError(
      message: "\(server.base) lists \(object.partition.label(object.id)) with other content than "
        + "a single read returns, so the copy may be incomplete; keep the source, and check its "
        + "cluster with `logtriage cluster verify`", isPartial: true)
  }

  /// The replicas that lack the content of the newest one; another time alone is no difference.
  private static func labels(behindIn found: [TargetReplicas.Replica]) -> [String] {
    guard let newest = StoredObject.newest(of: found.compactMap(\.object)) else { return [] }
    return found.filter { $0.object?.hasSameContent(as: newest) != true }.map(\.label)
  }

  /// Writes the target's newest version to all replicas, unless it is not the source's.
  private mutating func complete(_ unequal: [ObjectVersions]) throws(CopyError) {
    guard let partition = unequal.first?.partition else { return }
    // A replica out of reach may have a newer version.
    let isSafe: Bool = try replicas.layout(of: partition).isComplete
    let whole: [StoredObject] = unequal.filter { isSafe && $0.hasValues }.compactMap(\.target)
    if !whole.isEmpty {
      _ = try target.post(
        [StoredObject.batch(whole, in: partition)], to: "/v1/batch/objects?consistency_level=ALL")
    }
    for found in try replicas.read(unequal) {
      let labels: [String] = Self.labels(behindIn: found)
      if labels.isEmpty { repaired += 1 }
      for label in labels { behind[label, default: 0] += 1 }
    }
  }

  /// The replicas that are behind.
  var gaps: [String] {
    behind.sorted { $0.key < $1.key }.map { label, count in
      "\(label) lacks \(count.counting("object")) or has other content than the newest replica; "
        + "run `logtriage cluster fill --read` for the target's stack"
    }
  }

  /// What was repaired, what was read singly, and what was not looked at.
  var remarks: [String] {
    var remarks: [String] = []
    if repaired > 0 {
      remarks.append("\(repaired) objects were written again for a replica that was behind")
    }
    guard sampled > 0 else { return remarks }
    let reach: String = isPartial ? "at least one replica" : "each replica"
    remarks.append(
      "the properties and vectors of a sample of \(sampled.counting("object")) were read singly "
        + "from \(reach)")
    if isPartial {
      remarks.append(
        "not all \(replicas.factor) replicas of each object were compared; name every node of the "
          + "target with --to for that")
    }
    return remarks
  }
}
