@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// The log and `docker inspect` of a container that exited, as people attach them to a ticket.
struct LoneContainerTests {
  private static func report(_ line: String, inspected: [String] = ["app"]) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("app.log", "2026-01-01T10:01:00.000000000Z \(line)\n")
    let containers = inspected.map {
      """
      {"Id":"\($0)","Name":"/\($0)","HostConfig":{},"Config":{"Image":"shop"},"State":{"Status":"exited",
      "ExitCode":1,"StartedAt":"2026-01-01T10:00:00Z","FinishedAt":"2026-01-01T10:01:01Z"}}
      """
    }
    try folder.write("inspect.json", "[\(containers.joined(separator: ","))]")
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path, "--json"]).output
    }
  }

  @Test(arguments: [(["app"], false), (["app", "cache"], true)])
  func oneContainerDoesNotTellWhichServicesExist(inspected: [String], isUnknown: Bool) throws {
    let report = try Self.report(
      "FATAL dial tcp: lookup db on 127.0.0.11:53: no such host", inspected: inspected)
    #expect(report.contains("is not a service of this stack") == isUnknown)
  }

  @Test func onlyItsOwnExitFollowsFromTheDecisiveLine() throws {
    let report = try Self.report(
      "FATAL flag provided but not defined: -zork", inspected: ["app", "cache"])
    let object = try JSONSerialization.jsonObject(with: Data(report.utf8)) as? [String: Any]
    let timeline = try #require(object?["timeline"] as? [[String: Any]])
    let followers = timeline.filter { $0["role"] as? String == "consequence" }
      .compactMap { ($0["subject"] as? [String: String])?["name"] }
    #expect(Set(followers) == ["app"])
  }
}
