import Basics
import Findings
import JSON
import Weaviate
import WeaviateCopy

/// Writes saved objects to all replicas: first without references, and then these.
struct SavedObjectWriter {
  private let repair: ClusterRepair
  /// The keys of the objects that the server has accepted.
  private(set) var written: Set<String> = []
  /// By key, why an object or one of its references was rejected.
  private(set) var rejections: [String: String] = [:]

  private static let maxBatchItems = 100
  private static let maxBatchBytes = 4 << 20

  init(_ repair: ClusterRepair, _ consent: ClusterRepair.Consent) {
    self.repair = repair
  }

  /// The object as the first replica has it that holds it; nil if none does.
  func current(_ object: SavedObject) throws -> [UInt8]? {
    let path: String = HTTPRequest.readOnlyPath(
      ofObject: object.id, in: object.partition.collection, tenant: object.partition.tenant,
      includesVector: true)
    for node in repair.nodes {
      let response = try repair.sendUntilAnswered(node, path) { [200, 404].contains($0.status) }
      if response.status == 200 { return response.body }
    }
    return nil
  }

  mutating func write(_ objects: [SavedObject]) throws {
    let items: [(key: String, text: String)] = objects.map { ($0.key, $0.batchItem) }
    try post(items, to: "objects") { #"{"objects":[\#($0)]}"# }
    written.formUnion(objects.map(\.key).filter { rejections[$0] == nil })
  }

  /// Adds the references of the objects that it wrote, or that an earlier run left without them.
  mutating func addReferences(of objects: [SavedObject]) throws {
    var items: [(key: String, text: String)] = []
    for object in objects where object.hasReferences && rejections[object.key] == nil {
      let missing: SavedObject? =
        try written.contains(object.key)
        ? object : current(object).flatMap(object.withReferences(missingIn:))
      items += (missing?.referenceItems ?? []).map { (object.key, $0) }
    }
    try post(items, to: "references") { "[\($0)]" }
  }

  mutating func reject(_ object: SavedObject, because reason: String) {
    rejections[object.key] = reason
  }

  /// Fails if anything was rejected, and names the first objects.
  func requireAllAccepted(next: String) throws {
    guard !rejections.isEmpty else { return }
    for (key, reason) in rejections.sorted(by: <).prefix(10) {
      repair.host.log("  \(key.replacing("\t-", with: "").replacing("\t", with: " ")): \(reason)")
    }
    throw RepairError.failed(
      "\(Phrase.count(rejections.count, "object")) could not be written completely; the reasons "
        + "are above", next: next)
  }

  /// A batch is sent once, since a second try would add each reference twice.
  private mutating func post(
    _ items: [(key: String, text: String)], to route: String, body: (String) -> String
  ) throws {
    var remaining: ArraySlice<(key: String, text: String)> = items[...]
    while !remaining.isEmpty {
      var batch: [(key: String, text: String)] = []
      var bytes = 0
      while batch.count < Self.maxBatchItems, bytes < Self.maxBatchBytes,
        let item = remaining.popFirst()
      {
        batch.append(item)
        bytes += item.text.utf8.count
      }
      let node: RepairNode = repair.nodes[0]
      let response: HTTPResponse = try repair.send(
        node, "/v1/batch/\(route)?consistency_level=ALL", .post,
        body: body(batch.map(\.text).joined(separator: ",")))
      guard let failures = SavedObject.failures(inBatchResponse: response.body, count: batch.count)
      else {
        throw RepairError.unexpected(
          "\(node.service) answers a batch of \(route) with \(response.status): \(response.message)"
        )
      }
      for (item, failure) in zip(batch, failures) {
        if let failure { rejections[item.key] = failure }
      }
    }
  }
}

extension SavedObject {
  var key: String { partition.key(ofObject: id) }
}
