@testable import Diagnosis
import Findings
@testable import Redaction
@testable import Rendering
import Foundation
import Testing

/// What a watch writes for programs.
struct WatchJSONTests {
  private static func object(_ line: String) throws -> [String: Any] {
    #expect(!line.contains("\n"))
    return try #require(
      try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any])
  }

  @Test func aFindingIsOneLine() throws {
    var redactor: Redactor? = Redactor()
    let finding = Finding(
      id: "a/b", kind: .log, severity: .error, title: "A \"fault\"", subject: .service("api"),
      samples: [
        Evidence(source: "logs/api.log", line: 3, text: "one\ntwo DB_PASSWORD=Kx93-hidden-Pw")
      ])
    let object = try Self.object(WatchJSON.line(WatchFinding(finding, &redactor)))
    #expect(object["type"] as? String == "finding")
    #expect(object["title"] as? String == "A \"fault\"")
    #expect((object["subject"] as? [String: String])?["name"] == "api")
    let text = try #require(object["text"] as? String)
    #expect(text.hasPrefix("one\ntwo") && !text.contains("Kx93"))
  }

  @Test func aDiagnosisHasVerdictAndCauses() throws {
    var redactor: Redactor?
    let cause = FoundCause(
      id: "x/y", confidence: .likely, title: "It is so", explanation: "")
    let assessment = Assessment(judgement: Judgement(.faulty, "It is so."), causes: [cause])
    let diagnosis = WatchDiagnosis(
      assessment, failureSummaries: ["api ends with 3"], isTakenDown: false, time: nil, since: nil,
      &redactor)
    let object = try Self.object(WatchJSON.line(diagnosis))
    #expect(object["verdict"] as? String == "faulty")
    #expect((object["causes"] as? [[String: Any]])?.first?["id"] as? String == "x/y")
    #expect(object["services"] as? [String] == ["api ends with 3"])
  }

  @Test func aStateHasNoStatusWhereNoneIsKnown() throws {
    let change = WatchChange(
      time: nil, service: "api", container: "shop-api-1", change: "started", text: "")
    let object = try Self.object(WatchJSON.line(change))
    #expect(object["state"] as? String == "started")
    #expect(object["exitCode"] is NSNull)
  }
}
