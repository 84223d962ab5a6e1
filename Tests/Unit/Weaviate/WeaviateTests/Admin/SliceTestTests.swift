@testable import Weaviate
import JSON
import Synchronization
import Testing

struct SliceTestTests {
  private static let sequential = "00000000-0000-4000-8000-000000000"

  @Test(arguments: ["", sequential])
  func oneMissingObjectIsFoundBesideAWriter(start: String) {
    let reading = LargeNode(.init(start: start, unindexed: [0xc7e], hasWriter: true)).test()
    #expect(reading.isGap && reading.missing == 1 && reading.expected >= LargeNode.size)
  }

  @Test func neitherAWriterNorObjectsWithoutAVectorAreAGap() {
    #expect(
      LargeNode(.init(withoutVector: [1, 0xc7e], hasWriter: true)).test().result == .passed)
  }

  @Test func idsInCapitalsAreTested() {
    let reading = LargeNode(.init(unindexed: [0xabc], hasCapitals: true)).test()
    #expect(reading.missing == 1 && reading.expected == LargeNode.size)
  }

  @Test func aLargeGapIsCountedWithoutReadingEachObject() {
    let node = LargeNode(.init(unindexed: Array(0x100..<0x200)))
    #expect(node.test().missing == 256 && node.requests < 500)
  }

  @Test(arguments: [
    (1, "misses at least 1 of up to 1,048,576"),
    (0xff1, "of up to 1,048,576 objects: the test timed out"),
  ])
  func aTestThatRunsOutOfTimeSaysHowFarItCame(missing: Int, words: String) {
    #expect(LargeNode(.init(unindexed: [missing])).test(seconds: 4).sentence.contains(words))
  }

  /// What reports ask and remember, with the reading of each.
  private func reports(_ count: Int, on node: LargeNode, seconds: Double) -> [IndexReading] {
    var damage = KnownDamage()
    return (0..<count).map { _ in
      _ = NodeQuery([NodeEndpoint(service: "s", node: "n", base: "http://s")], transport: node)
        .run()
      let reading = node.test(seconds: seconds, after: damage.history(resuming: 1))
      damage.note([reading], in: 1)
      damage = KnownDamage(Array(damage.text.utf8))
      return reading
    }
  }

  @Test(arguments: [("1.32.5", ""), ("1.39.0", ""), ("1.39.0", sequential)])
  func reportsLeaveNoErrorInTheLogOfASlowNode(version: String, start: String) {
    let node = LargeNode(.init(start: start, version: version, withoutVector: [7], maxResults: 50))
    let tested: [Int] = reports(5, on: node, seconds: 2).map(\.expected)
    #expect(node.loggedErrors == [])
    #expect(zip(tested, tested.dropFirst()).allSatisfy { $0 < $1 })
  }

  @Test(arguments: [([], .passed), ([0xff1], .failed)] as [([Int], TestResult)])
  func reportsGoOnUntilTheyDecide(unindexed: [Int], result: TestResult) {
    let readings = reports(5, on: LargeNode(.init(unindexed: unindexed)), seconds: 10)
    #expect(readings.last?.result == result && readings.last?.expected == LargeNode.size)
  }

  @Test func whatAnOlderReleaseKeptFromCountsEndsByTheTestOfIDs() {
    let doubt =
      #"{"caveat":"a filter does not count the stored objects","collection":"A","filterSurplus":9}"#
    let stored = """
      {"gaps":[{"collection":"A","expected":9,"found":3}],"suspected":[\(doubt)],
      "progress":[\(doubt)],"progressRun":1}
      """
    var damage = KnownDamage(Array(stored.utf8))
    damage.note([LargeNode().test(after: damage.history(resuming: 1))], in: 1)
    #expect(!damage.isOpen)
  }

  @Test(arguments: ["", sequential]) func aFilterIsCountedBeyondOneAnswer(start: String) throws {
    let node = NodeReader(
      base: "", bearer: nil, transport: LargeNode(.init(start: start, isFast: true)),
      seconds: .infinity)
    let listing = ObjectListing(node, collection: "A")
    #expect(try FilterCensus.objects(in: listing, listed: 4_000, counted: 6_000) == LargeNode.size)
  }

  @Test func aComparisonGoesOnWhereItStopped() throws {
    let node = NodeReader(base: "", bearer: nil, transport: LargeNode(), seconds: .infinity)
    let listings: [ObjectListing] = [ObjectListing(node, collection: "A")]
    var first = ReplicaWalk(services: ["s"], listings: listings)
    try first.advance()
    let saved = SavedResponse(
      .comparison("A"), text: first.comparison.json.line, service: "s", source: "")
    var damage = KnownDamage()
    damage.noteComparisons(in: ClusterView(expected: [], responses: [saved]), of: "s")
    let start: String = try #require(KnownDamage(Array(damage.text.utf8)).comparisonStarts["A"])
    var second = ReplicaWalk(services: ["s"], listings: listings, after: start)
    while !second.comparison.hasReachedEnd { try second.advance() }
    #expect([first, second].map(\.comparison.replicas[0].listed).reduce(0, +) == LargeNode.size)
  }

  @Test func aNewRunIsTestedFromItsStart() {
    var damage = KnownDamage()
    damage.note([LargeNode().test(seconds: 1)], in: 1)
    #expect(damage.history(resuming: 2).earlier.isEmpty)
  }

  @Test(
    arguments: [
      (HTTPRequest.matchAllFilter, false, ["context canceled"]), ("nearObject", false, []),
      ("nearObject", true, ["nearObject params: vector not found"]), ("Aggregate", true, []),
    ] as [(String, Bool, [String])])
  func onlyHangUpsAndRefusedTestsAreOwnErrors(query: String, isTest: Bool, expected: [String]) {
    let noted = Mutex<[String]>([])
    var request = HTTPRequest(.post, "/v1/graphql", body: query)
    request.isOfDataTest = isTest
    _ = ErrorNotingTransport(LargeNode()) { _, words in noted.withLock { $0.append(words) } }
      .response(to: request)
    let words: [String] = noted.withLock { $0 }
    #expect(words == expected)
  }
}
