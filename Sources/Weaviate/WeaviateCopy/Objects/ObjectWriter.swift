import Weaviate

/// Writes objects without their references to one partition of the target.
///
/// An absent object is created by the route that refuses an existing id, so a write that arrives
/// first is never overwritten. No route replaces an object conditionally.
struct ObjectWriter {
  let partition: CopyPartition
  private let replicas: TargetReplicas
  private(set) var tally = CopyTally()
  /// The first objects that were replaced as copies of an older source.
  private(set) var replacedCopies: [String] = []
  /// The objects that the current call has written.
  private(set) var written: [ObjectVersions] = []
  private var rejectedInARow = 0
  private var givenUp = 0

  /// This many rejections in a row mean that the server is at fault, not single objects.
  private static let maxRejections = 1000
  /// How often a few objects of a batch are tried again while the others are accepted.
  private static let maxTries = 4
  /// This many objects that fail in every try mean that the server is at fault.
  private static let maxGivenUp = 100

  private static let maxNamed = 5

  private typealias Failure = (object: ObjectVersions, message: String)

  private var target: CopyServer { replicas.target.server }

  init(_ partition: CopyPartition, to replicas: TargetReplicas) {
    self.partition = partition
    self.replicas = replicas
  }

  /// Writes the objects that the target lacks or has in an older version, and returns these.
  mutating func write(_ objects: [ObjectVersions]) throws(CopyError) -> [ObjectVersions] {
    written = []
    // The replacements go first, while their look-up is fresh.
    try replace(replaceable(objects.filter { $0.target != nil }), among: objects.count)
    try create(objects.filter { $0.target == nil }, among: objects.count)
    return written
  }

  /// Counts the objects that need no write or must not get one, and returns the others.
  private mutating func replaceable(_ objects: [ObjectVersions]) -> [ObjectVersions] {
    var result: [ObjectVersions] = []
    for object in objects {
      if object.hasValues {
        tally.present += 1
      } else if object.isReplaceable {
        result.append(object)
      } else {
        tally.kept += 1
      }
    }
    return result
  }

  private mutating func create(_ objects: [ObjectVersions], among count: Int) throws(CopyError) {
    var waiting = objects
    var backoff = CopyServer.Backoff()
    var tries = 0
    while !waiting.isEmpty {
      let responses = try target.post(
        waiting.map { $0.newest.withoutReferences.body(in: partition) },
        to: "/v1/objects?consistency_level=ALL")
      var transient: [Failure] = []
      var taken: [ObjectVersions] = []
      var conflicting: [ObjectVersions] = []
      for (object, response) in zip(waiting, responses) {
        if response.status == 200 {
          accept(object)
        } else if response.message.contains("id '\(object.id)' already exists") {
          taken.append(object)
        } else if response.isDeleteConflict {
          conflicting.append(object)
        } else if response.isUnavailable || BatchResult.isTransient(response.message) {
          transient.append((object, response.message))
        } else {
          try reject(object, response.message)
        }
      }
      // Only a batch writes over the delete that some replicas have.
      try replace(stillMissing(conflicting), among: count)
      transient += try settle(taken, wereSent: tries > 0, among: count)
      guard let message = transient.first?.message else { return }
      tries += 1
      let isAway = responses.contains(where: \.isUnavailable)
      if !isAway, tries >= Self.maxTries, transient.count * 2 <= count {
        return try giveUp(transient)
      }
      try target.pause(&backoff, message)
      try expectCollection()
      waiting = transient.map(\.object)
    }
  }

  /// Decides on objects whose id was taken; returns those that cannot be read yet.
  ///
  /// If they `wereSent` before, that try may have arrived although it seemed to fail.
  private mutating func settle(
    _ taken: [ObjectVersions], wereSent: Bool, among count: Int
  ) throws(CopyError) -> [Failure] {
    var unreadable: [Failure] = []
    var others: [ObjectVersions] = []
    for (before, object) in zip(taken, try replicas.refresh(taken)) {
      if object.target == nil {
        unreadable.append((object, "its id exists, but no replica returns it"))
      } else if wereSent, object.hasValues {
        accept(before)
      } else {
        others.append(object)
      }
    }
    try replace(replaceable(others), among: count)
    return unreadable
  }

  private mutating func replace(_ objects: [ObjectVersions], among count: Int) throws(CopyError) {
    var waiting = objects
    var backoff = CopyServer.Backoff()
    var tries = 0
    while !waiting.isEmpty {
      let batch = StoredObject.batch(waiting.map(\.replacement.withoutReferences), in: partition)
      let response = try target.post([batch], to: "/v1/batch/objects?consistency_level=ALL")[0]
      if response.status == 200, let result = BatchResult(response.body, count: waiting.count) {
        let transient = try record(result, of: waiting)
        guard let message = transient.first?.message else { return }
        tries += 1
        // The message may quote the object's own text; such an object never succeeds.
        if tries >= Self.maxTries, transient.count * 2 <= count {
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
        let half = waiting.count / 2
        try replace(stillMissing(Array(waiting[..<half])), among: half)
        waiting = try stillMissing(Array(waiting[half...]))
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
        + "data folder is on a volume, and run the same command again")
  }

  /// The objects that a failed batch did not write after all.
  private mutating func stillMissing(
    _ objects: [ObjectVersions]
  ) throws(CopyError) -> [ObjectVersions] {
    var others: [ObjectVersions] = []
    for (before, object) in zip(objects, try replicas.confirm(objects)) {
      if object.hasValues { accept(before) } else { others.append(object) }
    }
    return replaceable(others)
  }

  /// Counts a write; `object` has the target's version from before it.
  private mutating func accept(_ object: ObjectVersions) {
    written.append(object)
    tally.copied += 1
    rejectedInARow = 0
    if object.target != nil { tally.replaced += 1 }
    if object.isCopyOfOlderSource, replacedCopies.count < Self.maxNamed {
      replacedCopies.append(partition.label(object.id))
    }
  }

  /// Counts the results of a batch, and returns the transient failures.
  private mutating func record(
    _ result: BatchResult, of objects: [ObjectVersions]
  ) throws(CopyError) -> [Failure] {
    var transient: [Failure] = []
    for (object, message) in zip(objects, result.failures) {
      guard let message else {
        accept(object)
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
        "\(target.base) rejects some of the objects: \(message); see whether all nodes "
        + "run, and run the same command again")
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
