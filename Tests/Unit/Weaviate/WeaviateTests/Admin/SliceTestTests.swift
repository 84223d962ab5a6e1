@testable import Weaviate
import Synchronization
import Testing

@Suite struct SliceTestTests {
  private static let sequential = "00000000-0000-4000-8000-0000000"

  @Test(arguments: ["", sequential])
  func oneMissingObjectInAMillionIsFoundBesideAWriter(start: String) {
    let reading = LargeNode(.init(start: start, unindexed: [0xc7e31], hasWriter: true)).test()
    #expect(reading.isGap && reading.missing == 1 && reading.expected >= LargeNode.size)
  }

  @Test func neitherAWriterNorObjectsWithoutAVectorAreAGap() {
    #expect(
      LargeNode(.init(withoutVector: [1, 0xc7e31], hasWriter: true)).test().result == .passed)
  }

  @Test func idsInCapitalsAreTested() {
    let reading = LargeNode(.init(unindexed: [0xabcde], hasCapitals: true)).test()
    #expect(reading.missing == 1 && reading.expected == LargeNode.size)
  }

  @Test func aLargeGapIsCountedWithoutReadingEachObject() {
    let node = LargeNode(.init(unindexed: (0..<100).map { 0x10000 + $0 * 9001 }))
    #expect(node.test().missing == 100 && node.requests < 3000)
  }

  @Test(arguments: [
    (1, "misses at least 1 of 1,048,576"), (0xfff01, "of 1,048,576 objects: the test timed out"),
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
  func twentyReportsLeaveNoErrorInTheLogOfASlowNode(version: String, start: String) {
    let node = LargeNode(.init(start: start, version: version, withoutVector: [7], maxResults: 50))
    let tested: [Int] = reports(20, on: node, seconds: 4).map(\.expected)
    #expect(node.loggedErrors == [])
    #expect(zip(tested, tested.dropFirst()).allSatisfy { $0 < $1 })
  }

  @Test(arguments: [([], .passed), ([0xfff01], .failed)] as [([Int], TestResult)])
  func reportsGoOnUntilTheyDecide(unindexed: [Int], result: TestResult) {
    let readings = reports(5, on: LargeNode(.init(unindexed: unindexed)), seconds: 30)
    #expect(readings.last?.result == result && readings.last?.expected == LargeNode.size)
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
