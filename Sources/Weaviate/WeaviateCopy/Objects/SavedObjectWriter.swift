import Basics
import Weaviate

/// Writes saved objects to all replicas, and reads them back; no client may write meanwhile.
///
/// All objects pass through `create` before any passes through `replace`, so that each reference
/// finds its object.
package struct SavedObjectWriter {
  /// The keys of the objects that every replica has as they were saved, whether written or not.
  package private(set) var whole: Set<String> = []
  /// Those of `whole` that were written.
  package private(set) var written: Int = 0
  /// The objects that were left alone, since a replica has something that they may not replace.
  package private(set) var changed: Int = 0
  /// The objects that were written without their references to objects that do not exist.
  package private(set) var shortened: Int = 0
  /// The objects that could not be written, or that a replica has with other content afterwards.
  package private(set) var failed: Int = 0

  private let target: CopySide
  private let servers: [CopyServer]
  private let doomed: Set<String>
  private var replicasByCollection: [String: TargetReplicas] = [:]
  /// The keys of the objects that `replace` has to write.
  private var pending: Set<String> = []
  private var tally = CopyTally()

  private static let maxBatchObjects = 100

  /// The first failures, as `id: message`.
  package var reasons: [String] { tally.samples }

  /// Writes through the first target of the job, and reads through all; it needs no source.
  ///
  /// `doomed` has the keys of objects that are deleted next. A server checks a reference by a read
  /// of all replicas, which would fail for these, or revive them.
  package init(to job: ClusterCopy, doomed: Set<String>) throws(CopyError) {
    self.doomed = doomed
    servers = job.to.map { CopyServer($0, of: job) { _ in } }
    guard let first = servers.first else { throw CopyError(message: "no target is given") }
    target = try CopySide(first, isSource: false)
  }

  // MARK: The batch

  /// Writes the objects that a replica lacks, without references; only a batch writes over a delete.
  package mutating func create(_ replacements: [Replacement]) throws(CopyError) {
    for batch in Self.batches(of: replacements) {
      let objects: [SavedObject] = batch.map(\.object)
      guard let replicas = try replicas(of: objects[0].partition) else {
        for object in objects { fail(object, "its tenant is inactive, or does not exist") }
        continue
      }
      var lacked: [SavedObject] = []
      for (replacement, found) in zip(batch, try replicas.read(objects.versions))
      where needsWrite(replacement, over: found.map(\.object)) {
        pending.insert(replacement.object.key)
        if found.contains(where: { $0.object == nil }) { lacked.append(replacement.object) }
      }
      try post(lacked)
    }
  }

  private mutating func needsWrite(_ replacement: Replacement, over found: [StoredObject?]) -> Bool
  {
    let (object, held) = (replacement.object, found.compactMap { $0 })
    let hashes: [[ArraySlice<UInt8>]] = held.map { version in
      object.omittedProperties.compactMap { version.values[$0] }
    }
    if found.allSatisfy({ object.differences(in: $0).isEmpty && $0?.vectors == held[0].vectors }),
      Set(hashes).count == 1
    {
      whole.insert(object.key)
    } else if !replacement.isAllowed(over: found) {
      changed += 1
    } else if hashes.contains(where: { !$0.isEmpty }) {
      fail(object, "a write would lose its blobHash")
    } else {
      return true
    }
    return false
  }

  private mutating func post(_ objects: [SavedObject]) throws(CopyError) {
    guard let partition = objects.first?.partition else { return }
    let response: HTTPResponse = try target.server.sendWithRetries(
      .post, "/v1/batch/objects?consistency_level=ALL",
      StoredObject.batch(objects.map(\.stored.withoutReferences), in: partition))
    let failures: [String?] =
      BatchResult(response.body, count: objects.count)?.failures
      ?? objects.map { _ in response.message }
    for (object, failure) in zip(objects, failures) {
      if let failure { fail(object, failure) }
    }
  }

  // MARK: The PUT

  /// Writes each object whole; a PUT keeps the creation time of an object that all replicas hold.
  package mutating func replace(_ replacements: [Replacement]) throws(CopyError) {
    for batch in Self.batches(of: replacements.filter { pending.contains($0.object.key) }) {
      let objects: [SavedObject] = batch.map(\.object)
      guard let replicas = try replicas(of: objects[0].partition) else {
        for object in objects { fail(object, "its tenant is inactive, or does not exist") }
        continue
      }
      var lists: [[String: [Beacon]]?] = []
      for object in objects { try lists.append(put(object)) }
      for (index, found) in try replicas.read(objects.versions).enumerated() {
        if let lists = lists[index] { check(objects[index], with: lists, against: found) }
      }
    }
  }

  /// Returns the references that the object has then; nil after a failure.
  ///
  /// A PUT refuses a reference to a missing object. A batch of references accepts it, except with
  /// tenants, but computes no centroid.
  private mutating func put(_ object: SavedObject) throws(CopyError) -> [String: [Beacon]]? {
    guard !target.server.copy.isInterrupted() else { throw CopyError(message: "interrupted") }
    let partition: CopyPartition = object.partition
    let resolver = ReferenceResolver(
      partition: partition, sources: [], target: target.server,
      tenantCollections: Set(target.collections.values.filter(\.schema.hasTenants).map(\.name)))
    var body: StoredObject = object.stored
    var added: [String: [Beacon]] = [:]
    for (name, list) in object.stored.references {
      let staying: [Beacon] = list.filter { doomed.isDisjoint(with: object.keys(of: $0, in: name)) }
      let existing: [Beacon] = try resolver.withoutDangling(staying, of: name)
      guard existing.count < list.count else { continue }
      let canAdd: Bool = partition.tenant == nil && !object.hasCentroid
      body.references[name] = canAdd || existing.isEmpty ? nil : existing
      if canAdd { added[name] = list }
    }
    let path: String = "/v1/objects/\(partition.collection)/\(body.id)?consistency_level=ALL"
    let response: HTTPResponse = try target.server.put([(path, body.body(in: partition))])[0]
    var failure: String? = response.status == 200 ? nil : response.message
    for (name, list) in added.sorted(by: { $0.key < $1.key }) where failure == nil {
      failure = try target.server.add(list, to: name, of: body.id, in: partition)
    }
    guard let failure else { return body.references.merging(added) { $1 } }
    fail(object, failure)
    return nil
  }

  private mutating func check(
    _ object: SavedObject, with lists: [String: [Beacon]], against found: [TargetReplicas.Replica]
  ) {
    for replica in found {
      let parts: [String] = object.differences(in: replica.object, references: lists)
      guard parts.isEmpty else {
        return fail(object, "\(replica.label) differs in \(parts.listed(max: 5))")
      }
    }
    whole.insert(object.key)
    written += 1
    if lists.values.joined().count < object.stored.references.values.joined().count {
      shortened += 1
    }
  }

  private mutating func fail(_ object: SavedObject, _ reason: String) {
    failed += 1
    pending.remove(object.key)
    tally.addSample(object.partition.label(object.stored.id), reason)
  }

  /// Nil for a tenant that is not active; a request about it could activate or create it.
  private mutating func replicas(of partition: CopyPartition) throws(CopyError) -> TargetReplicas? {
    let name: String = partition.collection
    guard let settings = target.collections[name] else {
      throw CopyError(message: "\(target.server.base) does not have the collection \(name)")
    }
    if let tenant = partition.tenant, try target.tenants(of: name).states[tenant] != .active {
      return nil
    }
    let replicas: TargetReplicas =
      replicasByCollection[name] ?? TargetReplicas(of: settings, on: target, servers: servers)
    replicasByCollection[name] = replicas
    return replicas
  }

  /// Each batch has objects of one partition, and none is empty.
  private static func batches(of all: [Replacement]) -> [[Replacement]] {
    Dictionary(grouping: all, by: \.object.partition.displayName).sorted { $0.key < $1.key }
      .flatMap { _, group in
        stride(from: 0, to: group.count, by: maxBatchObjects).map { start in
          Array(group[start...].prefix(maxBatchObjects))
        }
      }
  }
}

extension [SavedObject] {
  /// The objects as a copy sees them.
  fileprivate var versions: [ObjectVersions] {
    compactMap { ObjectVersions([$0.stored], in: $0.partition) }
  }
}
