import JSON
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// What `verify`, a report and a repair make of the properties and vectors of replicas.
struct VerifiedContentTests {
  private let id: String = CopyCluster.id(0)

  private func filled(_ empty: StoredReplicas = StoredReplicas(), count: Int = 12) -> StoredReplicas
  {
    var replicas: StoredReplicas = empty
    for number in 0..<count { replicas.write(replicas.content(number), to: CopyCluster.id(number)) }
    return replicas
  }

  /// Verifies beside a file of an earlier repair.
  private func offersRemoval(_ network: ReplicaNetwork) -> Bool {
    network.host.write("A=1", to: ".env.before")
    _ = try? network.verify()
    return network.host.printed.contains("rm -r")
  }

  @Test(arguments: StoredReplicas.versions, [2, 3])
  func `Whole replicas are verified, with the size of the sample`(version: String, factor: Int)
    throws
  {
    let empty = StoredReplicas(version: version, factor: factor, hasNamedVectors: true)
    let network = ReplicaNetwork(filled(empty))
    let line: String = try network.verify().line
    #expect(line.hasPrefix("verified") && line.contains("a sample of 12 objects"))
    #expect(offersRemoval(network))
    #expect(network.target.harmfulRequests == [] && network.target.misdirectedReads == 0)
  }

  @Test(arguments: [true, false], [2, 3])
  func `A replica without a vector fails, until the advised step has restored it`(
    hasNamedVectors: Bool, factor: Int
  ) throws {
    let whole = filled(
      StoredReplicas(version: "1.36.21", factor: factor, hasNamedVectors: hasNamedVectors))
    var damaged: StoredReplicas = whole
    damaged.eraseVectors(of: id, on: whole.holders(of: id)[1])
    let network = ReplicaNetwork(damaged)
    let error = #expect(throws: RepairError.self) { try network.verify() }
    #expect(error.debugDescription.contains("vectors of 1 of 12 sampled objects"))
    #expect(error.debugDescription.contains("fill --read") && !offersRemoval(network))
    #expect(throws: RepairError.self) { try network.repair(isConfirmed: false).readRepair() }
    #expect(network.target.replicas == damaged.replicas)
    try network.repair(trusting: [whole.holders(of: id)[0]]).readRepair()
    #expect(network.target.contents(of: id) == whole.contents(of: id))
    #expect(try network.verify().isWhole)
  }

  @Test func `Other properties under the same time fail, and no replica is chosen`() throws {
    var replicas: StoredReplicas = filled()
    let other: [String: JSONValue] = replicas.content(99)
    replicas.replicas[1][id]?.content = other
    let network = ReplicaNetwork(replicas)
    #expect(throws: RepairError.self) { try network.repair().readRepair() }
    let error = #expect(throws: RepairError.self) { try network.verify() }
    #expect(error.debugDescription.contains("properties or vectors of 1 of 12"))
    #expect(network.target.replicas == replicas.replicas)
  }

  @Test func `The latest write is always in the sample`() {
    var replicas: StoredReplicas = filled(count: 300)
    replicas.eraseVectors(of: CopyCluster.id(299), on: 2)
    let error = #expect(throws: RepairError.self) { try ReplicaNetwork(replicas).verify() }
    #expect(error.debugDescription.contains("1 of 100 sampled objects"))
  }

  @Test(arguments: [true, false])
  func `Old files are offered for removal only after all objects were compared`(isWhole: Bool)
    throws
  {
    var replicas: StoredReplicas = filled(count: 300)
    let probe = ReplicaNetwork(replicas)
    let repair: ClusterRepair = try probe.repair()
    let listing = ObjectListing(try repair.reader(of: repair.nodes[0]), collection: "Article")
    let sample: [String] = try ContentSample.ids(100, of: listing)
    let unsampled: String = try #require(
      replicas.replicas[0].keys.sorted().last { !sample.contains($0) })
    if !isWhole { replicas.replicas[1][unsampled]?.content?["properties"] = .object([:]) }
    let network = ReplicaNetwork(replicas)
    #expect(try network.verify().line.contains("a sample of 100 objects"))
    #expect(offersRemoval(network) == isWhole)
    #expect((try? network.verify())?.line.contains("all 300 objects") == (isWhole ? true : nil))
  }

  @Test func `The fuller nested object is not taken for the right one`() {
    func properties(_ text: String) -> JSONValue? { JSONValue(#"{"title":[\#(text)]}"#.utf8) }
    var replicas: StoredReplicas = filled()
    for node in 0..<3 {
      let own: JSONValue? = properties(node == 0 ? #"{"a":1}"# : #"{"a":1,"b":1}"#)
      replicas.replicas[node][id]?.content?["properties"] = own
    }
    let network = ReplicaNetwork(replicas)
    #expect(throws: RepairError.self) { try network.repair().readRepair() }
    #expect(network.target.replicas == replicas.replicas)
  }

  @Test func `No sample passes while a conflict waits for its answer`() {
    var replicas: StoredReplicas = filled(count: 300)
    replicas.eraseVectors(of: CopyCluster.id(7), on: 2)
    let network = ReplicaNetwork(replicas)
    try? network.repair().readRepair()
    let error = #expect(throws: RepairError.self) { try network.verify() }
    #expect(error.debugDescription.contains("1 of 300 objects"))
  }

  @Test func `Old data stays while an object has no vector on any replica`() throws {
    var replicas: StoredReplicas = filled()
    for node in 0..<3 { replicas.eraseVectors(of: id, on: node) }
    let network = ReplicaNetwork(replicas)
    #expect(try network.verify().line.contains("no vector for 1 of 12"))
    #expect(!offersRemoval(network))
  }

  @Test func `Old data stays while the content cannot be read`() throws {
    let network = ReplicaNetwork(filled()) { request in
      let isContent: Bool = request.url.contains("include=vector") && request.url.contains(":3/")
      return isContent && !request.url.contains("limit=1&") ? HTTPResponse(status: 500) : nil
    }
    #expect(try network.verify().line.contains("the content of Article was not tested"))
    #expect(!offersRemoval(network))
  }

  @Test func `No replica is given up while another lacks a vector`() throws {
    var replicas: StoredReplicas = filled()
    replicas.eraseVectors(of: id, on: 2)
    let repair: ClusterRepair = try ReplicaNetwork(replicas).repair()
    let error = #expect(throws: RepairError.self) {
      try repair.repairCollection("Article", on: repair.nodes[1])
    }
    #expect(error.debugDescription.contains("differ in the properties or vectors"))
  }

  // MARK: Times

  @Test(arguments: ["1.27.27", "1.32.5", "1.36.21"], [2, 3])
  func `Equal content with different times agrees`(version: String, factor: Int) throws {
    var replicas = StoredReplicas(version: version, factor: factor, hasNamedVectors: true)
    for number in 0..<6 {
      replicas.write(replicas.content(number), to: CopyCluster.id(number), without: 2)
    }
    let network = ReplicaNetwork(filled(replicas))
    #expect(network.reportedDifference() == nil)
    #expect(try network.verify().isWhole)
    try network.repair().readRepair()
    #expect(network.target.harmfulRequests == [])
  }

  @Test(arguments: ["properties", "vector"])
  func `A missed update of only one part is still an older version`(part: String) {
    var replicas: StoredReplicas = filled()
    var content: [String: JSONValue] = replicas.content(0)
    content[part] = replicas.content(99)[part]
    replicas.write(content, to: id, without: 2)
    #expect(ReplicaNetwork(replicas).reportedDifference() == "weaviate-3 has 1 in an older version")
  }
}
