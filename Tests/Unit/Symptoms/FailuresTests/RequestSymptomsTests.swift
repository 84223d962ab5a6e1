import Findings
import Foundation
import Health
import TestSupport
import Testing

@testable import Failures

struct RequestSymptomsTests {
  private static func kinds(_ lines: [String]) -> [Symptom.Kind] {
    RequestSymptoms(SampleLog.activity(lines)).symptoms.map(\.symptom.kind)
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

  @Test(arguments: [("/favicon.ico", false), ("/app.js", true)])
  func aWorkingSiteNeedsNoIcon(path: String, isSymptom: Bool) {
    let lines = ["GET /a 200"] + Array(repeating: "GET \(path) 404", count: 3)
    #expect(Self.kinds(lines).isEmpty != isSymptom)
  }

  private static func symptom(_ runs: (line: String, count: Int)...) -> Symptom? {
    let lines = runs.flatMap { Array(repeating: $0.line, count: $0.count) }
    return RequestSymptoms(SampleLog.activity(lines)).symptoms.first?.symptom
  }

  @Test(arguments: [401, 413, 429, 500])
  func aLongSeriesIsCountedFromTheLastSuccess(status: Int) {
    let failure = "GET /a \(status)"
    let symptom = Self.symptom((failure, 7), ("GET /a 200", 100), (failure, 1000))
    #expect(symptom?.count == 1000 && symptom?.first.record == 108)
    #expect(symptom?.isCountPartial == false)
  }

  @Test(arguments: [0, 5])
  func notFoundIsCountedWholeOnlyIfNoSuccessMayLieBetween(successes: Int) {
    let symptom = Self.symptom(("GET /a 404", 9), ("GET /a 200", successes), ("GET /a 404", 300))
    #expect(symptom?.count == (successes == 0 ? 309 : 128))
    #expect(symptom?.isCountPartial == (successes > 0))
  }

  @Test func aMissingIconDoesNotDateOtherRefusalsBack() {
    let icon = "GET /favicon.ico 404"
    let symptom = Self.symptom((icon, 50), ("GET /a 401", 300), (icon, 3))
    #expect(symptom?.count == 303 && symptom?.first.record == 51)
  }

  private static func scan(of count: Int) -> [String] {
    (0..<count).map { number in "GET /\(String(repeating: "x", count: number + 1)) 404" }
  }

  @Test(arguments: [20, 126, 200])
  func aScanNeitherHidesRefusalsNorStandsForThem(paths: Int) {
    let lines = ["GET /a 200"] + Array(repeating: "GET /a 401", count: 30) + Self.scan(of: paths)
    let symptom = RequestSymptoms(SampleLog.activity(lines)).symptoms.first?.symptom
    #expect(symptom?.count == 30 && symptom?.text == "GET /a 401")
  }

  @Test(arguments: [(401, 5, true), (401, 100, false), (500, 5, true)])
  func onlyOtherWorkLetsEarlierRequestsLapse(status: Int, successes: Int, isSymptom: Bool) {
    let open = ["GET /a 200"] + Array(repeating: "GET /a \(status)", count: 30)
    let later = Array(repeating: "GET /b 200", count: successes) + Self.scan(of: 200)
    #expect(Self.kinds(open + later).isEmpty != isSymptom)
  }

  @Test func aScanPushesNoSuccessOut() {
    let lines = Array(repeating: "GET /a 200", count: 40) + Self.scan(of: 200)
    #expect(RequestSymptoms(SampleLog.activity(lines)).successes.count == 40)
  }

  @Test(arguments: [(499, true), (403, false)])
  func aRequestWithoutAnAnswerIsNotCalledRefused(status: Int, isAbandoned: Bool) {
    #expect(Self.symptom(("GET /a \(status)", 9))?.isAbandoned == isAbandoned)
  }

  @Test func failuresBeforeFilteredRecordsAreForgotten() {
    var activity = SampleLog.activity(["GET /a 500", "GET /a 500"])
    activity.skipRecord(source: "a.log")
    #expect(RequestSymptoms(activity).symptoms.isEmpty)
  }

  @Test func theRequestsOfAnEarlierReleaseAreRead() throws {
    let stored =
      #"{"failed":[{"kind":1,"time":9}],"served":[{"kind":2,"time":5}],"failures":4,"hasGaps":false}"#
    var activity = Activity()
    activity.lastRequests = try JSONDecoder().decode(
      Activity.LastRequests.self, from: Data(stored.utf8))
    activity.lastRequests.numberOldRequests(before: 20)
    let symptom = RequestSymptoms(activity).symptoms.first?.symptom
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
      Activity.self, from: JSONEncoder().encode(SampleLog.activity(Array(lines[..<cut]))))
    merged.append(SampleLog.activity(Array(lines[cut...])), lines: cut)
    #expect(merged.lastRequests == SampleLog.activity(lines).lastRequests)
  }
}
