import Findings
import Foundation
import Health
import TestSupport
import Testing

@testable import Failures

@Suite struct RecentRequestsTests {
  private static func request(_ line: String) -> LoggedRequest? {
    Array(line.utf8).withUnsafeBytes { LoggedRequest($0) }
  }

  static let lines: [(String, Int?)] = [
    (#"a - - [t] "GET /x HTTP/1.1" 502 7"#, 502), (#"INFO: a - "POST / HTTP/2.0" 500"#, 500),
    (#"{"request":{"method":"GET","uri":"/x"},"status":404}"#, 404),
    (#"{"method": "PUT", "path": "/x", "status_code": "201"}"#, 201),
    ("level=info method=GET path=/x status=503", 503), ("GET /x 200 3.8 ms", 200),
    ("GET http://api:8000/x -> 502", 502),
    (#"[GIN] 2026/01/02 - 03:04:05 | 500 | 1ms | 10.0.0.1 | GET "/x""#, 500),
    (#"10.0.0.1:5 [t] web app/<NOSRV> 0/-1/-1/-1/0 503 217 - - SC-- "GET / HTTP/1.1""#, 503),
    ("curl: (22) The requested URL returned error: 500", 500),
    (#"request: "GET /x HTTP/1.1", 502"#, nil), (#""GET /x HTTP/1.1" 5"#, nil),
    (#"{"job":"mail","status":500}"#, nil), ("GET /x 500.3 ms", nil), ("TARGET /x 500", nil),
    ("\"", nil), ("", nil),
  ]

  @Test(arguments: lines)
  func readsTheStatusOfEachForm(line: String, status: Int?) {
    #expect(Self.request(line)?.status == status)
  }

  @Test(arguments: lines)
  func aCutLineHasNoOtherStatus(line: String, status: Int?) {
    guard let status else { return }
    for end in 0...line.count {
      #expect([nil, status].contains(Self.request(String(line.prefix(end)))?.status))
    }
  }

  @Test(arguments: [
    ("GET /orders/8?page=2", true), ("POST /orders/7", false), ("GET /health", false),
  ])
  func idsAndQueriesMakeNoNewKind(other: String, isSame: Bool) {
    #expect(
      (Self.request("GET /orders/7 200")?.kind == Self.request(other + " 200")?.kind) == isSame)
  }

  private static func kinds(_ lines: [String]) -> [Symptom.Kind] {
    RequestSymptoms(SampleLog.tally(lines).requests).symptoms.map(\.symptom.kind)
  }

  @Test(arguments: [("GET /a 200", true), ("GET /health 200", false)])
  func onlyTheSameRequestEndsAFailure(last: String, isOver: Bool) {
    #expect(Self.kinds(["GET /a 500", "GET /a 500", last]) == (isOver ? [] : [.failedRequests]))
  }

  @Test(arguments: [true, false])
  func aScannerAsksForEachPathOnce(isScanner: Bool) {
    let lines = ["a", "b", "c", "d"].map { "GET /\(isScanner ? $0 : "x") 404" }
    #expect(Self.kinds(lines) == (isScanner ? [] : [.refusedRequests]))
  }

  @Test func failuresBeforeFilteredRecordsAreForgotten() {
    var tally = SampleLog.tally(["GET /a 500", "GET /a 500"])
    tally.skipRecord()
    #expect(RequestSymptoms(tally.requests).symptoms.isEmpty)
  }

  @Test func theRequestsOfAnEarlierReleaseAreRead() throws {
    let stored =
      #"{"failed":[{"kind":1,"time":9}],"served":[{"kind":2,"time":5}],"failures":4,"hasGaps":false}"#
    var tally = try JSONDecoder().decode(RecentRequests.self, from: Data(stored.utf8))
    tally.numberOldRequests(before: 20)
    let symptom = RequestSymptoms(tally).symptoms.first?.symptom
    #expect(symptom?.count == 4 && symptom?.last.record == 20)
  }

  @Test(arguments: 0..<4)
  func twoHalvesGiveTheWhole(seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let lines = (0..<600).map { _ in
      #""GET /\#(["a", "b", "c"][random.below(3)]) HTTP/1.1" \#([200, 404, 503][random.below(3)]) 1"#
    }
    let cut = random.below(lines.count)
    var merged = try JSONDecoder().decode(
      FailureTally.self, from: JSONEncoder().encode(SampleLog.tally(Array(lines[..<cut]))))
    merged.append(SampleLog.tally(Array(lines[cut...])), lines: cut)
    #expect(merged.requests == SampleLog.tally(lines).requests)
  }
}
