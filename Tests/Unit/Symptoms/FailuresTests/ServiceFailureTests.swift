import Findings
import Testing

@testable import Failures

/// The decisive line of one log, and the finding made of it.
struct ServiceFailureTests {
  @Test func theReasonIsChosenAndNotItsReport() {
    let line = AnalysedLog([
      "starting", "error: open /data/x: permission denied", "error: cannot start, see the log",
    ]).decisive
    #expect(line?.evidence.line == 2)
    #expect(line?.failureClass == .pathNotPermitted)
    #expect(line?.objects.first == "/data/x")
  }

  @Test func aLogWithoutAFailureHasNoDecisiveLine() {
    #expect(AnalysedLog(["starting", "listening on 80"]).decisive == nil)
  }

  @Test(arguments: [true, false])
  func aLaterReadyLineEndsARefusal(isReady: Bool) {
    let lines = ["error: dial tcp db:5: connection refused"] + (isReady ? ["ready to serve"] : [])
    #expect(AnalysedLog(lines).findings == (isReady ? [] : ["failure/connection-refused"]))
  }

  @Test(arguments: [("registry.test/acme/shop:3", true), ("acme/other:3", false)])
  func aKnownErrorCountsOnlyInItsProductsContainer(image: String, counts: Bool) {
    let log = AnalysedLog(
      SampleLog.activity(["error: no till in /x"]), service: "a", images: [image])
    #expect(log.findings.contains("failure/file-missing") == counts)
  }

  @Test(arguments: ["error: the drawer is not writable", "error: permission to open was denied"])
  func aFewWordsGiveALineNoClass(message: String) throws {
    let log = AnalysedLog([message])
    #expect(try #require(log.decisive).failureClass == nil)
    #expect(log.findings.allSatisfy { id in id == "failure/unexplained" })
  }

  @Test func knownNoiseIsNoFailure() {
    #expect(AnalysedLog(["error while sweeping the floor"]).decisive == nil)
  }

  @Test(arguments: [("/x", true), ("4711", false), ("2026-01-02T03:04:05Z", false), (",.", false)])
  func anObjectIsNoNumberOrTime(value: String, isObject: Bool) {
    let line = AnalysedLog(["error: open \(value): permission denied"]).decisive
    #expect(line?.objects == (isObject ? [value] : []))
  }
}
