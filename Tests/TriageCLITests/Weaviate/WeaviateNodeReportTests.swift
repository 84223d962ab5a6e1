@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What a report says of Weaviate nodes that cannot speak for themselves.
@Suite struct WeaviateNodeReportTests {
  private static let image = "semitechnologies/weaviate"

  @Test(arguments: [("1.27.27", true), ("1.39.1", false)])
  func aRevertedDowngradeIsARiskWhereTheEventsBeginLate(between: String, isRisk: Bool) throws {
    var stack = MadeStack()
    stack.add("node", image: "\(Self.image):1.39.0", created: 30, started: 30)
    let events = [("die", "1.39.0"), ("start", between), ("die", between), ("start", "1.39.0")]
    stack.files["events.jsonl"] = events.enumerated().map { index, event in
      """
      {"Type":"container","Action":"\(event.0)","Actor":{"ID":"c\((index + 1) / 2)","Attributes":\
      {"image":"\(Self.image):\(event.1)","exitCode":"0","name":"shop-node-1",\
      "com.docker.compose.service":"node"}},"time":\(1_767_261_600 + 10 * index)}

      """
    }.joined()
    let risks = try stack.json()["risks"] as? [[String: Any]] ?? []
    #expect(risks.contains { $0["id"] as? String == "weaviate/downgraded" } == isRisk)
  }

  @Test(arguments: [(", profiles: [search]", "weaviate"), ("", "api")])
  func aServiceWithoutAContainerIsNamedIfItsSettingIsTheCause(setting: String, named: String) throws
  {
    var stack = MadeStack()
    stack.add("api")
    stack.files["compose.yaml"] = """
      services:
        api: {image: shop, environment: {WEAVIATE_URL: 'http://weaviate:8080'}}
        weaviate: {image: '\(Self.image):1.39.0'\(setting)}

      """
    for second in 30...60 {
      stack.log("api", at: second, "ERROR dial tcp: lookup weaviate on 127.0.0.11:53: no such host")
    }
    let cause = (try stack.json()["causes"] as? [[String: Any]])?.first
    #expect(cause?["service"] as? String == named)
  }

  @Test(arguments: [("healthy-cluster", true), ("async-replication-disabled", false)])
  func nodesWithoutNamesShowTheLeaderThatAllAgreeOn(sample: String, isShown: Bool) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let api = folder.url.appending(path: "api")
    try FileManager.default.createDirectory(at: api, withIntermediateDirectories: true)
    for node in 1...3 {
      try FileManager.default.copyItem(
        at: Repository.samples.appending(path: "\(sample)/api/weaviate-node\(node)"),
        to: api.appending(path: "localhost-908\(node)"))
    }
    let text = ClusterCommand.run(arguments: ["--saved", api.path()]).output
    let row = try #require(text.split(separator: "\n").first { $0.hasPrefix("localhost-9081") })
    #expect((row.ranges(of: "all 3").count == 2) == isShown)
  }
}
