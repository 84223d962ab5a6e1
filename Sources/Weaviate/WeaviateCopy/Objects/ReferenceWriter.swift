import JSON
import Weaviate

/// Writes the reference lists of one partition, after the objects of all collections.
///
/// A list is replaced as a whole (PUT), which can be repeated; the routes that add a reference
/// would add it twice.
struct ReferenceWriter {
  let resolver: ReferenceResolver
  let replicas: TargetReplicas
  /// The writes, and the reasons of failed ones; the comparison counts those.
  private(set) var tally = CopyTally()

  private var partition: CopyPartition { resolver.partition }
  private var target: CopyServer { resolver.target }

  /// Writes the lists that the target lacks or has in an older version; returns their objects.
  mutating func write(_ objects: [ObjectVersions]) throws(CopyError) -> [ObjectVersions] {
    guard partition.derivedVectors.isEmpty else {
      let rewritten = objects.filter(needsRewrite)
      for object in rewritten { try rewrite(object) }
      return rewritten
    }
    let work = objects.map { (object: $0, lists: $0.writableLists) }.filter { !$0.lists.isEmpty }
    var refused: Set<String> = []
    // One property at a time: a server reads and writes the whole object for each list.
    for property in partition.references.keys.sorted() {
      let objects = work.filter { $0.lists.contains(property) }.map(\.object)
      var lists: [[Beacon]] = []
      for object in objects {
        try lists.append(resolver.qualified(object.newest.references[property] ?? [], of: property))
      }
      let responses = try target.put(zip(objects, lists).map { request($0.id, property, $1) })
      for (index, response) in responses.enumerated() where response.status != 200 {
        var failure: String? = response.message
        if BatchResult.isMissingReference(response.message) || response.isDeleteConflict {
          failure = try writeDangling(lists[index], of: objects[index], property)
        }
        guard let failure else { continue }
        addSample(objects[index], failure)
        refused.insert(objects[index].id)
      }
    }
    tally.referring += work.count - refused.count
    return work.map(\.object)
  }

  private func request(_ id: String, _ property: String, _ list: [Beacon]) -> CopyServer.Call {
    let path = "/v1/objects/\(partition.collection)/\(id)/references/\(property)"
    return (path + "?consistency_level=ALL\(partition.tenantQuery)", StoredObject.list(list))
  }

  private mutating func addSample(_ object: ObjectVersions, _ failure: String) {
    tally.addSample(partition.label(object.id), "its references were refused: \(failure)")
  }

  /// Writes a list with a reference to an object that the target lacks; returns why it failed.
  ///
  /// Without tenants a batch accepts such a reference, and it is kept: its object may come from
  /// another source later. With tenants no route accepts it.
  private func writeDangling(
    _ list: [Beacon], of object: ObjectVersions, _ property: String
  ) throws(CopyError) -> String? {
    let isAdded = partition.tenant == nil
    if !isAdded || object.target?.references[property]?.isEmpty == false {
      let rest = isAdded ? [] : try resolver.withoutDangling(list, of: property)
      let response = try target.put([request(object.id, property, rest)])[0]
      guard response.status == 200 else { return response.message }
    }
    return isAdded ? try target.add(list, to: property, of: object.id, in: partition) : nil
  }

  private func needsRewrite(_ object: ObjectVersions) -> Bool {
    let lacksVector = partition.derivedVectors.contains { name in
      object.newest.vectors[name] != nil && object.target?.vectors[name] == nil
    }
    return !object.writableLists.isEmpty
      || (lacksVector && object.hasValues && object.differentLists.isEmpty)
  }

  /// Writes the whole object again: only that makes a server compute a vector from references.
  private mutating func rewrite(_ object: ObjectVersions) throws(CopyError) {
    var rewritten = object.replacement
    rewritten.references = object.target?.references ?? [:]
    for property in object.writableLists {
      rewritten.references[property] = try resolver.withoutDangling(
        object.newest.references[property] ?? [], of: property)
    }
    // The page was looked up many requests ago.
    let current = try replicas.confirm([object]).first?.target
    guard current?.updated == object.target?.updated else { return }
    let response = try target.sendWithRetries(
      .post, "/v1/batch/objects?consistency_level=ALL",
      StoredObject.batch([rewritten], in: partition))
    let failures = BatchResult(response.body, count: 1)?.failures ?? [response.message]
    if let failure = failures[0] { addSample(object, failure) } else { tally.referring += 1 }
  }
}

extension CopyServer {
  /// Appends references to a list, whether or not their objects exist; returns why it failed.
  func add(_ list: [Beacon], to property: String, of id: String, in partition: CopyPartition)
    throws(CopyError) -> String?
  {
    let start = Beacon(collection: partition.collection, id: id).text + "/" + property
    let body = JSONOutput.array(
      list.map { .members(["from": .string(start), "to": .string($0.text)]) })
    let response = try post([body.line], to: "/v1/batch/references?consistency_level=ALL")[0]
    let failures = BatchResult(response.body, count: list.count)?.failures ?? [response.message]
    return failures.compactMap { $0 }.first
  }
}
