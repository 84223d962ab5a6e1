import Weaviate

/// Writes objects without their references to one place of the target.
struct ObjectWriter {
  let place: CopyPlace
  let target: CopyServer
  private(set) var tally = CopyTally()
  private var refusedInARow = 0
  private var givenUp = 0

  /// So many refusals without one success are no matter of single objects.
  private static let maxRefusals = 1000
  /// How often a few objects of a batch are tried again while the others are accepted.
  private static let maxTries = 4
  /// So many objects that fail in every try are a matter of the server.
  private static let maxGivenUp = 100

  private typealias Failure = (object: ObjectVersions, words: String)

  init(_ place: CopyPlace, to target: CopyServer) {
    self.place = place
    self.target = target
  }

  /// Writes the objects that the target lacks or has in an older version, and counts all.
  mutating func write(_ objects: [ObjectVersions]) throws(CopyStop) {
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
    var wait = CopyServer.Wait()
    var tries = 0
    while !waiting.isEmpty {
      let reply = try target.send(
        .post, "/v1/batch/objects?consistency_level=ALL",
        StoredObject.batch(waiting.map(\.newest.withoutReferences), in: place))
      if reply.status == 200, let answer = BatchResult(reply.body, count: waiting.count) {
        let passing = try take(answer, of: waiting)
        guard let words = passing.first?.words else { return }
        tries += 1
        // The words may be those of the object, which then fails for ever.
        if tries >= Self.maxTries, passing.count * 2 <= objects.count { return try giveUp(passing) }
        try target.pause(&wait, words)
        waiting = try stillMissing(passing.map(\.object))
      } else if CopyServer.isAway(reply) || BatchResult.mayPass(reply.message) {
        try target.pause(&wait, reply.message)
        try expectCollection()
        waiting = try stillMissing(waiting)
      } else if waiting.count > 1 {
        // One object can spoil a whole batch; halves find it.
        try write(Array(waiting[..<(waiting.count / 2)]))
        waiting = Array(waiting[(waiting.count / 2)...])
      } else {
        return try refuse(waiting[0], reply.message)
      }
    }
  }

  /// A server that came back without the collection would create one with guessed settings.
  private func expectCollection() throws(CopyStop) {
    guard try target.get("/v1/schema/\(place.collection)").status != 200 else { return }
    throw CopyStop(
      words: "\(target.base) has lost \(place.collection) while it was copied; see whether its "
        + "data folder is on a volume, and give the same command again")
  }

  /// The objects that a failed batch did not write after all.
  private mutating func stillMissing(
    _ objects: [ObjectVersions]
  ) throws(CopyStop) -> [ObjectVersions] {
    let missing = try PlaceReader.refresh(objects, on: target)
      .filter { !$0.hasValues && $0.isReplaceable }
    tally.copied += objects.count - missing.count
    return missing
  }

  /// Counts what a batch did; returns what may be tried again.
  private mutating func take(
    _ answer: BatchResult, of objects: [ObjectVersions]
  ) throws(CopyStop) -> [Failure] {
    var passing: [Failure] = []
    for (object, words) in zip(objects, answer.failures) {
      guard let words else {
        tally.copied += 1
        refusedInARow = 0
        continue
      }
      if BatchResult.mayPass(words) {
        passing.append((object, words))
      } else {
        try refuse(object, words)
      }
    }
    return passing
  }

  private mutating func giveUp(_ failures: [Failure]) throws(CopyStop) {
    for (object, words) in failures { try refuse(object, words) }
    givenUp += failures.count
    guard givenUp > Self.maxGivenUp, let words = failures.first?.words else { return }
    throw CopyStop(
      words: "\(target.base) does not take a part of the objects: \(words); see whether all nodes "
        + "run, and give the same command again")
  }

  private mutating func refuse(_ object: ObjectVersions, _ words: String) throws(CopyStop) {
    tally.fail(place.label(object.id), words)
    refusedInARow += 1
    guard refusedInARow < Self.maxRefusals else {
      throw CopyStop(
        words: "\(target.base) refused \(refusedInARow) objects one after the other: \(words)",
        isPartial: true)
    }
  }
}
