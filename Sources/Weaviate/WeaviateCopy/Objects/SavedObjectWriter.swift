import Basics
import Weaviate

/// Writes saved objects to a cluster with the writers of a copy, and reads them back.
///
/// All objects pass through `write` before any passes through `finish`, so that each reference
/// finds its object.
package struct SavedObjectWriter {
  /// Decides which objects are written.
  package enum Purpose {
    /// Those that no replica holds.
    case restore
    /// Those that a replica has deleted, or holds with other content.
    case keep
    /// Those that all replicas hold, and one only in part.
    case complete
    /// None; the objects of an interrupted run only get their references.
    case resume
  }

  /// The objects that needed no write, or that a client has changed since they were saved.
  package private(set) var skipped: Int = 0
  /// The objects that were written, and that every replica has as they were saved.
  package private(set) var verified: Int = 0
  /// The objects that could not be written, or that a replica has with other content afterwards.
  package private(set) var failed: Int = 0

  private let purpose: Purpose
  private let target: CopySide
  private let servers: [CopyServer]
  private var replicasByCollection: [String: TargetReplicas] = [:]
  /// The keys of the objects that were sent, whatever the server answered.
  private var sent: Set<String> = []
  private var tally = CopyTally()

  private static let maxBatchObjects = 100

  /// The first failures, as `id: message`.
  package var reasons: [String] { tally.samples }

  /// Writes through the first target of the job, and reads through all; it needs no source.
  package init(to job: ClusterCopy, purpose: Purpose) throws(CopyError) {
    self.purpose = purpose
    servers = job.to.map { CopyServer($0, of: job) { _ in } }
    guard let first = servers.first else { throw CopyError(message: "no target is given") }
    target = try CopySide(first, isSource: false)
  }

  /// Writes objects without their references.
  package mutating func write(_ objects: [SavedObject]) throws(CopyError) {
    guard purpose != .resume else { return }
    for batch in Self.batches(of: objects) {
      let partition: CopyPartition = batch[0].partition
      guard let replicas = try replicas(of: partition) else {
        for object in batch { fail(object, "its tenant is inactive, or does not exist") }
        continue
      }
      var wanted: [SavedObject] = []
      for (object, found) in zip(batch, try replicas.read(batch.versions)) {
        if !needsWrite(object, found.map(\.object)) {
          skipped += 1
        } else if purpose != .restore, !object.omittedProperties.isEmpty {
          fail(object, "a write would lose its blobHash")
        } else {
          wanted.append(object)
        }
      }
      sent.formUnion(wanted.map(\.key))
      var writer = ObjectWriter(partition, to: replicas)
      if purpose == .restore {
        _ = try writer.write(wanted.versions)
      } else {
        try writer.overwrite(wanted.versions)
      }
      tally.add(writer.tally)
    }
  }

  /// Writes the references that unchanged objects lack, and reads back all that was written.
  package mutating func finish(_ objects: [SavedObject]) throws(CopyError) {
    let tenantCollections = Set(target.collections.values.filter(\.schema.hasTenants).map(\.name))
    for batch in Self.batches(of: objects) {
      let partition: CopyPartition = batch[0].partition
      guard let replicas = try replicas(of: partition) else { continue }
      let resolver = ReferenceResolver(
        partition: partition, sources: [], target: target.server,
        tenantCollections: tenantCollections)
      var writer = ReferenceWriter(resolver: resolver, replicas: replicas)
      let referring: [SavedObject] = batch.filter { !$0.stored.references.isEmpty }
      let edited = Set(try writer.write(replicas.refresh(referring.versions)).map(\.id))
      tally.add(writer.tally)
      let written: [SavedObject] = batch.filter { object in
        sent.contains(object.key) || edited.contains(object.stored.id)
      }
      for (object, found) in zip(written, try replicas.read(written.versions)) {
        check(object, against: found)
      }
    }
  }

  private func needsWrite(_ object: SavedObject, _ found: [StoredObject?]) -> Bool {
    let held: [StoredObject] = found.compactMap { $0 }
    if purpose == .restore { return held.isEmpty }
    // A client's later delete or write stays.
    if purpose == .complete, held.count < found.count { return false }
    if let newest = StoredObject.newest(of: held), newest.updated > object.stored.updated,
      !object.differences(in: newest).isEmpty
    {
      return false
    }
    return found.contains { !object.differences(in: $0).isEmpty }
  }

  private mutating func check(_ object: SavedObject, against found: [TargetReplicas.Replica]) {
    for replica in found {
      let parts: [String] = object.differences(in: replica.object)
      guard parts.isEmpty else {
        return fail(object, "\(replica.label) differs in \(parts.listed(max: 5))")
      }
    }
    if sent.contains(object.key) { verified += 1 }
  }

  private mutating func fail(_ object: SavedObject, _ reason: String) {
    failed += 1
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
  private static func batches(of objects: [SavedObject]) -> [[SavedObject]] {
    Dictionary(grouping: objects, by: \.partition.displayName).sorted { $0.key < $1.key }
      .flatMap { _, group in
        stride(from: 0, to: group.count, by: maxBatchObjects).map { start in
          Array(group[start...].prefix(maxBatchObjects))
        }
      }
  }
}

extension [SavedObject] {
  /// The objects as a copy sees them; a version with their content counts as its own write.
  fileprivate var versions: [ObjectVersions] {
    compactMap { object in
      var versions: ObjectVersions? = ObjectVersions([object.stored], in: object.partition)
      versions?.justWritten = object.stored
      return versions
    }
  }
}
