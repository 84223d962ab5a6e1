import Weaviate

/// Writes objects without their references to one partition of the target.
struct ObjectWriter {
  let partition: CopyPartition
  let target: CopyServer
  private(set) var tally = CopyTally()
  private var rejectedInARow = 0
  private var givenUp = 0

  /// This many rejections in a row mean that the server is at fault, not single objects.
  private static let maxRejections = 1000
  /// How often a few objects of a batch are tried again while the others are accepted.
  private static let maxTries = 4
  /// This many objects that fail in every try mean that the server is at fault.
  private static let maxGivenUp = 100

  private typealias Failure = (object: ObjectVersions, message: String)

  init(_ partition: CopyPartition, to target: CopyServer) {
    self.partition = partition
    self.target = target
  }

  /// Writes the objects that the target lacks or has in an older version, and counts all.
  mutating func write(_ objects: [ObjectVersions]) throws(CopyError) {
    var waiting: [ObjectVersions] = []
    for object in objects {
      if object.hasValues {
        tally.present += 1
      } else if object.isReplaceable {
        waiting.append(object)
      } else {
        tally.kept += 1
      }
    }
    var backoff = CopyServer.Backoff()
    var tries = 0
    while !waiting.isEmpty {
      let response = try target.send(
        .post, "/v1/batch/objects?consistency_level=ALL",
        StoredObject.batch(waiting.map(\.newest.withoutReferences), in: partition))
      if response.status == 200, let result = BatchResult(response.body, count: waiting.count) {
        let transient = try record(result, of: waiting)
        guard let message = transient.first?.message else { return }
        tries += 1
        // The message may quote the object's own text; such an object never succeeds.
        if tries >= Self.maxTries, transient.count * 2 <= objects.count {
          return try giveUp(transient)
        }
        try target.pause(&backoff, message)
        waiting = try stillMissing(transient.map(\.object))
      } else if response.isUnavailable || BatchResult.isTransient(response.message) {
        try target.pause(&backoff, response.message)
        try expectCollection()
        waiting = try stillMissing(waiting)
      } else if waiting.count > 1 {
        // One object can fail a whole batch, so the batch is bisected to find it.
        try write(Array(waiting[..<(waiting.count / 2)]))
        waiting = Array(waiting[(waiting.count / 2)...])
      } else {
        return try reject(waiting[0], response.message)
      }
    }
  }

  /// Fails if the target lost the collection; a write would create it with guessed settings.
  private func expectCollection() throws(CopyError) {
    guard try target.get("/v1/schema/\(partition.collection)").status != 200 else { return }
    throw CopyError(
      message:
        "\(target.base) has lost \(partition.collection) while it was copied; see whether its "
        + "data folder is on a volume, and give the same command again")
  }

  /// The objects that a failed batch did not write after all.
  private mutating func stillMissing(
    _ objects: [ObjectVersions]
  ) throws(CopyError) -> [ObjectVersions] {
    let missing = try PartitionReader.refresh(objects, on: target)
      .filter { !$0.hasValues && $0.isReplaceable }
    tally.copied += objects.count - missing.count
    return missing
  }

  /// Counts the results of a batch, and returns the transient failures.
  private mutating func record(
    _ result: BatchResult, of objects: [ObjectVersions]
  ) throws(CopyError) -> [Failure] {
    var transient: [Failure] = []
    for (object, message) in zip(objects, result.failures) {
      guard let message else {
        tally.copied += 1
        rejectedInARow = 0
        continue
      }
      if BatchResult.isTransient(message) {
        transient.append((object, message))
      } else {
        try reject(object, message)
      }
    }
    return transient
  }

  private mutating func giveUp(_ failures: [Failure]) throws(CopyError) {
    for (object, message) in failures { try reject(object, message) }
    givenUp += failures.count
    guard givenUp > Self.maxGivenUp, let message = failures.first?.message else { return }
    throw CopyError(
      message:
        "\(target.base) does not take a part of the objects: \(message); see whether all nodes "
        + "run, and give the same command again")
  }

  private mutating func reject(_ object: ObjectVersions, _ message: String) throws(CopyError) {
    tally.fail(partition.label(object.id), message)
    rejectedInARow += 1
    guard rejectedInARow < Self.maxRejections else {
      throw CopyError(
        message: "\(target.base) refused \(rejectedInARow) objects one after the other: \(message)",
        isPartial: true)
    }
  }
}
