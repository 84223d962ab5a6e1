import JSON
import Weaviate

/// Writes the reference lists of one place, after the objects of all collections.
///
/// A list is replaced as a whole (PUT), which can be repeated; the routes that add a reference
/// would add it twice.
struct ReferenceWriter {
  let resolver: ReferenceResolver
  /// The reasons of failed writes; the comparison counts them.
  private(set) var tally = CopyTally()

  private var place: CopyPlace { resolver.place }
  private var target: CopyServer { resolver.target }

  init(_ resolver: ReferenceResolver) {
    self.resolver = resolver
  }

  /// Writes the lists that the target lacks or has in an older version.
  mutating func write(_ objects: [ObjectVersions]) throws(CopyStop) {
    guard place.derivedVectors.isEmpty else {
      for object in objects where object.hasValues { try rewrite(object) }
      return
    }
    let work = objects.map { (object: $0, lists: $0.writableLists) }
    // One property at a time: a server reads and writes the whole object for each list.
    for property in place.references.keys.sorted() {
      let objects = work.filter { $0.lists.contains(property) }.map(\.object)
      var lists: [[Beacon]] = []
      for object in objects {
        try lists.append(resolver.qualified(object.newest.references[property] ?? [], of: property))
      }
      let replies = try target.put(zip(objects, lists).map { request($0.id, property, $1) })
      for (index, reply) in replies.enumerated() where reply.status != 200 {
        var failure: String? = reply.message
        if BatchResult.lacksReferred(reply.message) {
          failure = try writeDangling(lists[index], of: objects[index], property)
        }
        if let failure { name(objects[index], failure) }
      }
    }
  }

  private func request(_ id: String, _ property: String, _ list: [Beacon]) -> CopyServer.Call {
    let path = "/v1/objects/\(place.collection)/\(id)/references/\(property)"
    return (path + "?consistency_level=ALL\(place.tenantQuery)", StoredObject.list(list))
  }

  private mutating func name(_ object: ObjectVersions, _ failure: String) {
    tally.name(place.label(object.id), "its references were refused: \(failure)")
  }

  /// Writes a list with a reference to an object that the target lacks; returns why it failed.
  ///
  /// Without tenants a batch accepts such a reference, and it is kept: its object may come from
  /// another source later. With tenants no route accepts it.
  private func writeDangling(
    _ list: [Beacon], of object: ObjectVersions, _ property: String
  ) throws(CopyStop) -> String? {
    let isAdded = place.tenant == nil
    if !isAdded || object.target?.references[property]?.isEmpty == false {
      let rest = isAdded ? [] : try resolver.withoutDangling(list, of: property)
      let reply = try target.put([request(object.id, property, rest)])[0]
      guard reply.status == 200 else { return reply.message }
    }
    guard isAdded else { return nil }
    let start = Beacon(collection: place.collection, id: object.id).text + "/" + property
    let body = JSONValue.array(
      list.map { .object(["from": .string(start), "to": .string($0.text)]) })
    let reply = try target.send(
      .post, "/v1/batch/references?consistency_level=ALL",
      String(decoding: body.bytes, as: UTF8.self))
    let failures = BatchResult(reply.body, count: list.count)?.failures ?? [reply.message]
    return failures.compactMap { $0 }.first
  }

  /// Writes the whole object again: only that makes a server compute a vector from references.
  private mutating func rewrite(_ object: ObjectVersions) throws(CopyStop) {
    let writable = object.writableLists
    let lacksVector = place.derivedVectors.contains { name in
      object.newest.vectors[name] != nil && object.target?.vectors[name] == nil
    }
    guard !writable.isEmpty || lacksVector else { return }
    var whole = object.newest
    whole.references = object.target?.references ?? [:]
    for property in writable {
      whole.references[property] = try resolver.withoutDangling(
        object.newest.references[property] ?? [], of: property)
    }
    let reply = try target.sendUntilAnswered(
      .post, "/v1/batch/objects?consistency_level=ALL", StoredObject.batch([whole], in: place))
    let failures = BatchResult(reply.body, count: 1)?.failures ?? [reply.message]
    if let failure = failures[0] { name(object, failure) }
  }
}
