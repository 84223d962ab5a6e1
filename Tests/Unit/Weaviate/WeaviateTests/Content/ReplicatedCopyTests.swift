import JSON
import TestSupport
import Testing
import WeaviateCopy

@testable import Weaviate

/// A copy between clusters whose replicas disagree, or whose listings omit vectors.
struct ReplicatedCopyTests {
  private typealias Content = [String: JSONValue]

  private static let strategies: [String] = [
    "TimeBasedResolution", "NoAutomatedResolution", "DeleteOnConflict",
  ]
  private let id: String = CopyCluster.id(0)

  /// A source with one object, which is older than any write to a target.
  private var oldSource: StoredReplicas {
    var source = StoredReplicas(clock: 0)
    source.write(source.content(0), to: id)
    return source
  }

  // MARK: Any history

  /// The writes of both sides in one order of time; one node of the target misses the later ones.
  private struct History {
    var source: StoredReplicas
    var target: StoredReplicas
    /// What the target's clients were told, and when.
    var acknowledged: [String: StoredReplicas.Entry] = [:]
    var copied: [String: StoredReplicas.Entry] = [:]

    init(seed: Int) {
      var random = SeededGenerator(seed: seed)
      target = StoredReplicas(
        version: StoredReplicas.versions[seed % 4], factor: 2 + seed / 4 % 2,
        strategy: strategies[seed % 3], hasNamedVectors: random.below(4) > 0)
      source = target
      source.factor = 1 + random.below(2)
      let absent: Int = random.below(3)
      for step in 0..<120 {
        let id: String = CopyCluster.id(random.below(30))
        (source.clock, target.clock) = (step, step)
        if random.below(3) == 0 {
          copied[id] = .init(content: source.content(step), time: step)
          source.write(source.content(step), to: id)
        } else {
          let content: Content? = random.below(3) == 0 ? nil : target.content(step)
          acknowledged[id] = .init(content: content, time: step)
          target.write(content, to: id, without: step < 60 ? nil : absent)
        }
      }
      target.clock = 1_000
    }
  }

  @Test(arguments: Sweep.of(0..<120, few: 24))
  func `A plan changes nothing, and a copy loses no acknowledged content`(seed: Int) {
    let history = History(seed: seed)
    let network = ReplicaNetwork(history.target, source: history.source)
    let first: Int = 1 + seed / 8 % 3
    let namesAll: Bool = history.target.factor == 2 && (seed % 4 < 2 || seed % 7 < 3)
    let copy: ClusterCopy = network.copy(
      to: namesAll ? [first, first % 3 + 1, (first + 1) % 3 + 1] : [first])
    #expect(copy.plan().stopped == nil)
    #expect(network.target.replicas == history.target.replicas)
    #expect(network.target.misdirectedReads == 0)
    let report: CopyReport = copy.run { _ in }
    #expect(report.stopped == nil && report.collections.first?.failure == nil, "\(report)")
    for id in (0..<30).map(CopyCluster.id) {
      let before: [Content?] = history.target.contents(of: id)
      let after: [Content?] = network.target.contents(of: id)
      let own: StoredReplicas.Entry? = history.acknowledged[id]
      guard let copied = history.copied[id], own?.content == nil || own?.time ?? 0 < copied.time
      else {
        // With one address, posting an id that seems absent can bring a later write to all replicas.
        #expect(after == before || after.allSatisfy { $0 == own?.content }, "\(id)")
        continue
      }
      let isCopied: Bool = after.allSatisfy { $0 == copied.content }
      let hasMissedDelete: Bool = own?.content == nil && before.contains { $0 != nil }
      #expect(isCopied || hasMissedDelete && !report.isComplete, "\(id)")
    }
    #expect(network.target.harmfulRequests + network.source.harmfulRequests == [])
    #expect(network.source.replicas == history.source.replicas)
  }

  // MARK: Replicas that disagree

  @Test(arguments: strategies, 1...3)
  func `A write that one replica has missed after a delete stays`(strategy: String, node: Int) {
    var source: StoredReplicas = oldSource
    source.strategy = strategy
    var target = StoredReplicas(strategy: strategy)
    target.write(nil, to: id)
    target.write(target.content(1), to: id, without: 2)
    source.write(source.content(2), to: CopyCluster.id(1))
    let network = ReplicaNetwork(target, source: source)
    let report: CopyReport = network.copy(to: [node]).run { _ in }
    #expect(network.target.contents(of: id) == target.contents(of: id))
    #expect(report.total.kept == 1 && report.total.copied == 1)
    #expect(report.names("replica on node3 lacks 1 object") && report.names("fill --read"))
  }

  @Test(arguments: StoredReplicas.versions, [true, false])
  func `A replica that lacks the copied content gets it`(version: String, lacksObject: Bool) {
    let source: StoredReplicas = oldSource
    var target = StoredReplicas(version: version)
    target.write(source.content(0), to: id, without: lacksObject ? 1 : nil)
    target.eraseVectors(of: id, on: 1)
    let network = ReplicaNetwork(target, source: source)
    #expect(network.copy().run { _ in }.isComplete)
    #expect(network.target.contents(of: id).allSatisfy { $0 == source.content(0) })
  }

  @Test func `Replicas with equal content and different times are not written`() {
    let source: StoredReplicas = oldSource
    var target = StoredReplicas()
    target.write(source.content(0), to: id, without: 2)
    target.write(source.content(0), to: id)
    let network = ReplicaNetwork(target, source: source)
    #expect(network.copy().run { _ in }.isComplete && network.target.clock == target.clock)
  }

  @Test func `The copy of a repair leaves lagging replicas to the fill`() {
    let source: StoredReplicas = oldSource
    var target = StoredReplicas()
    target.write(source.content(0), to: id, without: 2)
    let network = ReplicaNetwork(target, source: source)
    var copy: ClusterCopy = network.copy()
    copy.completesReplicas = false
    #expect(copy.run { _ in }.isComplete && network.target.replicas == target.replicas)
  }

  @Test(arguments: [[1], [1, 2, 3]])
  func `An old release is not written over while a replica is out of reach`(nodes: [Int]) {
    var target = StoredReplicas(factor: 2)
    target.write(target.content(1), to: id)
    var source: StoredReplicas = target
    source.write(source.content(2), to: id)
    target.clock = source.clock
    let network = ReplicaNetwork(target, source: source)
    let isRefused: Bool = nodes.count == 1
    #expect(network.copy(to: nodes).plan().names("--to") == isRefused)
    #expect(network.copy(to: nodes).run { _ in }.isComplete != isRefused)
    #expect(network.target.contents(of: id).allSatisfy { $0 == source.content(isRefused ? 1 : 2) })
    #expect(network.target.misdirectedReads == 0)
  }

  // MARK: Vectors

  private func namedSource(factor: Int = 1) -> StoredReplicas {
    var source = StoredReplicas(version: "1.36.21", factor: factor, hasNamedVectors: true, clock: 0)
    for number in 0..<9 { source.write(source.content(number), to: CopyCluster.id(number)) }
    return source
  }

  @Test(arguments: [1, 2], [true, false])
  func `Named vectors that a listing omits arrive, also after a copy that lost them`(
    factor: Int, wereLost: Bool
  ) {
    let source: StoredReplicas = namedSource(factor: factor)
    var target = StoredReplicas(
      version: "1.36.21", factor: factor, hasNamedVectors: true, exists: wereLost)
    for number in 0..<9 where wereLost {
      target.write(
        source.content(number).filter { $0.key == "properties" }, to: CopyCluster.id(number))
    }
    let network = ReplicaNetwork(target, source: source)
    let report: CopyReport = network.copy().run { _ in }
    #expect(report.isComplete && report.names("a sample of 9 objects"), "\(report)")
    for id in (0..<9).map(CopyCluster.id) {
      #expect(network.target.contents(of: id) == source.contents(of: id))
    }
  }

  @Test func `An object that has no vector is copied without one`() {
    var source: StoredReplicas = namedSource()
    source.eraseVectors(of: id, on: source.holders(of: id)[0])
    let target = StoredReplicas(factor: 1, hasNamedVectors: true)
    let network = ReplicaNetwork(target, source: source)
    #expect(network.copy().run { _ in }.isComplete)
    #expect(network.target.contents(of: id) == source.contents(of: id))
  }

  @Test func `An object whose vectors cannot be read is not copied without them`() {
    let target = StoredReplicas(factor: 1, hasNamedVectors: true)
    let network = ReplicaNetwork(target, source: namedSource()) { request in
      request.url.contains(":11/v1/objects/") ? HTTPResponse(status: 404) : nil
    }
    #expect(network.copy().run { _ in }.names("without vectors"))
    #expect(network.target.replicas == target.replicas)
  }

  @Test func `The sample shows a listing that omits any other content`() {
    let page =
      #"{"objects":[{"id":"\#(id)","lastUpdateTimeUnix":1,"properties":{"title":"text 0"}}]}"#
    let network = ReplicaNetwork(StoredReplicas(), source: oldSource) { request in
      let isFirstPage: Bool = request.url.contains(":11/") && request.url.contains("after=&")
      return isFirstPage ? HTTPResponse(status: 200, body: Array(page.utf8)) : nil
    }
    let report: CopyReport = network.copy().run { _ in }
    #expect(!report.isComplete && report.names("other content than a single read"))
  }

  @Test func `A vector that an application has removed later does not return`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.target.add("Notes")
    cluster.target.put(id, in: "Notes", [:])
    cluster.target.edit(id, in: "Notes", properties: ["title": "note 0"])
    #expect(cluster.run().total.kept == 1)
    #expect(cluster.target.object(id, in: "Notes")?["vector"] == nil)
  }
}
