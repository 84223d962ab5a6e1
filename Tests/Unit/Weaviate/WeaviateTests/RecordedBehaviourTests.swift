import JSON
import Weaviate
import Foundation
import TestSupport
import Testing

/// The replay server answers test records as real servers did: every exchange of the transcripts.
///
/// The transcripts of a copy (`copy@…`) are for `RecordedCopyTests`.
struct RecordedBehaviourTests {
  static let files: [String] =
    (try? FileManager.default.contentsOfDirectory(
      atPath: Repository.recorded.appending(path: "probe-transcripts").path()))?
    .filter { $0.hasSuffix(".json") }.sorted() ?? []
  static let transcripts = files.filter { !$0.hasPrefix("copy@") }

  private static func state(_ name: String) -> ReplayCluster.State {
    if name.hasPrefix("split") { return .split }
    if name.hasPrefix("quorum-lost") { return .quorumLost }
    if name.hasPrefix("one-node-stopped") { return .stopped("node3") }
    return .healthy
  }

  @Test(arguments: transcripts)
  func `The replay server answers with the recorded status`(file: String) throws {
    let data = try Data(
      contentsOf: Repository.recorded.appending(path: "probe-transcripts/\(file)"))
    let exchanges = try #require(JSONValue(Array(data))?["exchanges"]?.elements)
    let cluster = try ReplayCluster(
      api: Repository.samples.appending(path: "healthy-cluster/api"),
      names: ["node1", "node2", "node3"], state: Self.state(file), pace: 0)
    let transport = WebTransport(environment: ProcessInfo.processInfo.environment)
    var tested = 0
    for (index, exchange) in exchanges.enumerated() {
      let fields = (exchange["request"]?.string ?? "").split(separator: " ").map(String.init)
      // HEAD has no use here, and a replica that lags a moment is tested by itself.
      guard fields.count == 2, let method = HTTPRequest.Method(rawValue: fields[0]),
        fields[1].hasPrefix("/v1/objects"), let via = exchange["via"]?.string?.last,
        let node = Int(String(via)), !Self.lags(exchanges, index)
      else { continue }
      let body = exchange["body"].flatMap { $0 == .null ? nil : $0.line }
      let response = transport.send([
        HTTPRequest(method, cluster.servers[node - 1].base + fields[1], body: body)
      ])
      #expect(
        response.first?.status == exchange["status"]?.integer, "\(index): \(fields[0]) \(fields[1])"
      )
      tested += 1
    }
    #expect(tested > 10)
  }

  /// Whether a replica had not yet got what another one showed.
  private static func lags(_ exchanges: [JSONValue], _ index: Int) -> Bool {
    exchanges[index]["status"]?.integer == 404 && index > 1
      && (1...3).contains { back in
        index >= back && exchanges[index - back]["status"]?.integer == 200
          && exchanges[index - back]["request"]?.string?.hasPrefix("POST") == true
      }
  }
}
