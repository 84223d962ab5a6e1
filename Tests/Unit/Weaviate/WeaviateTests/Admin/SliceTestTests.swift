@testable import Weaviate
import JSON
import Synchronization
import Testing

/// A node with 2^20 objects, whose ids are a common start and five hexadecimal digits.
private final class LargeNode: NodeTransport {
  private let start: String
  private let unindexed: [String]
  private let withoutVector: [String]
  /// Whether a client adds an object to each large slice just before it is searched.
  private let hasWriter: Bool
  private let written = Mutex<[String]>([])
  let requests = Atomic<Int>(0)

  init(
    start: String = "", unindexed: [String] = [], withoutVector: [String] = [],
    hasWriter: Bool = false
  ) {
    (self.start, self.hasWriter) = (start, hasWriter)
    (self.unindexed, self.withoutVector) = (
      unindexed.map { start + $0 }, withoutVector.map { start + $0 }
    )
  }

  func test(maxRequests: Int = .max) -> IndexReading {
    var node = NodeReader(base: "", bearer: nil, transport: self, seconds: .infinity)
    node.isInterrupted = { self.requests.load(ordering: .relaxed) >= maxRequests }
    return SliceTest(node, IndexSettings(type: "hnsw", config: .null), of: "A", tenant: nil).run()
  }

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    self.requests.add(requests.count, ordering: .relaxed)
    return requests.map { HTTPResponse(status: 200, body: Array(body($0).utf8)) }
  }

  private func body(_ request: HTTPRequest) -> String {
    guard let query = request.body else {
      if request.url.contains("class=") { return #"{"objects":[{"id":"0","vector":[1]}]}"# }
      return withoutVector.contains { request.url.contains($0) } ? "{}" : #"{"vector":[1]}"#
    }
    let (slice, isSearch) = (query.idPrefix, query.contains("nearObject"))
    let digits: Int = min(5, start.count + 5 - slice.count)
    let old: Int = start.hasPrefix(slice) || slice.hasPrefix(start) ? 1 << (4 * digits) : 0
    if hasWriter, isSearch, digits > 2, slice.hasSuffix("7") {
      written.withLock { $0.append(slice + "000a") }
    }
    let new: [String] = written.withLock { $0.filter { $0.hasPrefix(slice) } }
    let absent: [String] =
      isSearch ? (unindexed + withoutVector).filter { $0.hasPrefix(slice) } : []
    if query.contains("Get") {
      let ids: [String] = ("0123456789abcdef".map { "\(slice)\($0)" } + new).filter {
        !absent.contains($0)
      }
      let rows: String = ids.map { #"{"_additional":{"id":"\#($0)"}}"# }.joined(separator: ",")
      return #"{"data":{"Get":{"A":[\#(rows)]}}}"#
    }
    // Above the cutoff, a search overlooks some objects of a whole index.
    let count: Int = old + new.count - absent.count - (isSearch && old >= 40_000 ? 20 : 0)
    return #"{"data":{"Aggregate":{"A":[{"meta":{"count":\#(count)}}]}}}"#
  }
}

@Suite struct SliceTestTests {
  @Test(arguments: ["", "00000000-0000-4000-8000-0"])
  func oneMissingObjectInAMillionIsFoundBesideAWriter(start: String) {
    let node = LargeNode(start: start, unindexed: ["c7e31"], hasWriter: true)
    let (reading, requests) = (node.test(), node.requests.load(ordering: .relaxed))
    #expect(reading.isGap && reading.missing == 1 && reading.expected >= 1 << 20 && requests < 2000)
  }

  @Test func neitherAWriterNorObjectsWithoutAVectorAreAGap() {
    #expect(LargeNode(withoutVector: ["00001", "c7e31"], hasWriter: true).test().result == .passed)
  }

  @Test func aLargeGapIsCountedWithoutReadingEachObject() {
    let node = LargeNode(unindexed: (0..<100).map { String(0x10000 + $0 * 9001, radix: 16) })
    let (reading, requests) = (node.test(), node.requests.load(ordering: .relaxed))
    #expect(reading.missing == 100 && requests < 2000)
  }

  @Test(arguments: [
    ("00001", "misses at least 1 of 1,048,576"),
    ("fff01", "of 1,048,576 objects: the test timed out"),
  ])
  func aTestThatRunsOutOfTimeSaysHowFarItCame(missing: String, words: String) {
    #expect(LargeNode(unindexed: [missing]).test(maxRequests: 200).sentence.contains(words))
  }
}
