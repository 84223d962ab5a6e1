@testable import Weaviate
import JSON
import Synchronization

/// A busy node with 4,096 objects, which counts, takes its time and logs like one with a million.
///
/// An id is a common start, three hexadecimal digits and a filler. Its clock is simulated.
final class LargeNode: NodeTransport {
  struct Setup {
    var start: String = ""
    var version: String = "1.39.0"
    /// Objects are named by their three digits.
    var unindexed: [Int] = []
    var withoutVector: [Int] = []
    var hasCapitals: Bool = false
    var maxResults: Int = 200
    /// Whether a client adds an object to some slices just before they are searched.
    var hasWriter: Bool = false
    var isFast: Bool = false
  }

  private struct State {
    var seconds: Double = 0
    var requests: Int = 0
    var errors: [String] = []
    var written: [String] = []
  }

  static let size: Int = 1 << 12
  private static let scale: Int = 256
  /// A filter took ten seconds for 250,000 ids.
  private static let secondsForID: Double = Double(scale) * 10.0 / 250_000
  private static let filler = "11111111-1111-1111-1111-111111111111"

  private let setup: Setup
  private let state = Mutex(State())

  init(_ setup: Setup = Setup()) { self.setup = setup }

  var requests: Int { state.withLock { $0.requests } }
  var loggedErrors: [String] { state.withLock { $0.errors } }
  private var clock: Double { state.withLock { $0.seconds } }

  func test(seconds: Double = .infinity, after history: IndexTest.History? = nil) -> IndexReading {
    var node = NodeReader(base: "", bearer: nil, transport: self, seconds: .infinity)
    let end: Double = clock + seconds
    node.isInterrupted = { self.clock >= end }
    node.maxResults = setup.maxResults
    return IndexTest(node, after: history).run()[0]
  }

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    requests.map { request in
      let query: String = request.body ?? ""
      let matched: Int =
        query.contains("where") && !setup.isFast ? numbers(in: query.idPrefix).count : 0
      let seconds: Double = 0.001 + Double(matched) * Self.secondsForID
      state.withLock { state in
        state.seconds += seconds
        state.requests += 1
      }
      // No report waits longer than this.
      guard seconds < min(10, request.timeout) else {
        state.withLock { $0.errors.append("context canceled") }
        return HTTPResponse(status: 0, failure: .timedOut)
      }
      let text: String = query.isEmpty ? answer(toPath: request.url) : answer(toQuery: query)
      return HTTPResponse(status: 200, body: Array(text.utf8))
    }
  }

  private func id(_ number: Int) -> String {
    let head: String = setup.start + String(Self.size + number, radix: 16).dropFirst()
    return head + Self.filler.dropFirst(head.count)
  }

  private func numbers(in slice: String) -> Range<Int> {
    guard slice == (setup.hasCapitals ? slice.uppercased() : slice.lowercased()) else {
      return 0..<0
    }
    if setup.start.hasPrefix(slice) { return 0..<Self.size }
    let digits = slice.dropFirst(setup.start.count)
    guard slice.hasPrefix(setup.start), let first = Int(digits, radix: 16) else { return 0..<0 }
    let width: Int = Self.size >> (4 * digits.count)
    return first * width..<(first + 1) * width
  }

  private func answer(toPath path: String) -> String {
    if path.contains("class=") { return listing(path) }
    if path.contains("/objects/") {
      let hasVector: Bool = !setup.withoutVector.contains { path.contains(id($0)) }
      return #"{"id":"\#(path.text(after: "/A/").prefix(36))","vector":[\#(hasVector ? "1" : "")]}"#
    }
    // Each endpoint reads its own member of this.
    return """
      {"version":"\(setup.version)","classes":[{"class":"A"}],
      "nodes":[{"name":"n","status":"HEALTHY"}],
      "statistics":[{"name":"n","leaderId":"n","raft":{"state":"Leader"}}]}
      """
  }

  private func listing(_ path: String) -> String {
    let after = String(path.text(after: "after=").prefix { $0 != "&" })
    let digits = after.dropFirst(setup.start.count).prefix(3)
    let outside: Int = after < setup.start ? 0 : Self.size
    let first: Int = after.hasPrefix(setup.start) ? Int(digits, radix: 16) ?? 0 : outside
    let limit: Int = Int(path.text(after: "limit=").prefix(while: \.isNumber)) ?? 0
    let ids = (first..<Self.size).prefix(limit + 1).map(id).filter { $0 > after }.prefix(limit)
    return #"{"objects":[\#(ids.map { #"{"id":"\#($0)","vector":[1]}"# }.joined(separator: ","))]}"#
  }

  private func refusal(_ message: String) -> String {
    state.withLock { $0.errors.append(message) }
    return #"{"errors":[{"message":"\#(message)"}]}"#
  }

  private func answer(toQuery query: String) -> String {
    // A client has deleted the object by now.
    if query.contains("nearObject") { return refusal("nearObject params: vector not found") }
    let limit: Int = Int(query.text(after: "limit:").prefix(while: \.isNumber)) ?? 0
    if limit > setup.maxResults {
      return refusal("invalid pagination params: query maximum results exceeded")
    }
    let slice: String = query.idPrefix
    let isSearch: Bool = query.contains("nearVector")
    let old: Range<Int> = numbers(in: slice)
    if setup.hasWriter, isSearch, slice.hasSuffix("c7") {
      state.withLock { $0.written.append(slice + "000a") }
    }
    let new: [String] = state.withLock { $0.written.filter { $0.hasPrefix(slice) } }
    let absent: [Int] = isSearch ? (setup.unindexed + setup.withoutVector).filter(old.contains) : []
    if query.contains("Get") {
      let ids: [String] = old.filter { !absent.contains($0) }.prefix(limit).map(id) + new
      let rows: String = ids.map { #"{"_additional":{"id":"\#($0)"}}"# }.joined(separator: ",")
      return #"{"data":{"Get":{"A":[\#(rows)]}}}"#
    }
    let count: Int = old.count * Self.scale
    return #"{"data":{"Aggregate":{"A":[{"meta":{"count":\#(count)}}]}}}"#
  }
}
