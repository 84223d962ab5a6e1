import Findings
import Interpretation
import Testing
import YAML

@testable import Failures

/// Which of several suspicious lines is the reason, and how sure its class is.
struct ReasonChoiceTests {
  static func first(_ lines: String...) -> DecisiveLine? {
    AnalysedLog(lines).decisive
  }

  @Test func aLineThatEndsWithAColonLeadsToTheNext() {
    let line = Self.first("error: cannot make /x:", "error: open /x: permission denied")
    #expect(line?.evidence.line == 2)
  }

  @Test func aloneItIsStillShown() {
    #expect(Self.first("fatal error: cannot open the file /x:", "bye")?.evidence.line == 1)
  }

  @Test func anotherErrorIsNoPartOfTheFirst() {
    let line = Self.first(
      "error: dial tcp db:5: connection refused", "error: open /x: permission denied")
    #expect(line?.evidence.line == 1 && line?.also.isEmpty == true)
  }

  @Test func framesAreNeverChosen() {
    let line = Self.first("cannot open the till\n\t/shop/error.go:7", "  at shop.open(fatal.js:7)")
    #expect(line?.evidence.line == 1 && line?.evidence.text == "cannot open the till")
  }

  @Test func aSummaryAfterTheReasonIsNotChosen() {
    let line = Self.first("error: dial tcp db:5: connection refused", "error: exiting")
    #expect(line?.failureClass == .connectionRefused)
  }

  @Test(arguments: [("/dev/ttyUSB0", FailureClass.deviceMissing), ("/dev/shm/x", .fileMissing)])
  func whatIsMissingBelowDevIsADevice(path: String, known: FailureClass) {
    let activity = SampleLog.activity(["error: no till in \(path)"])
    #expect(AnalysedLog(activity, images: ["acme/shop"]).decisive?.failureClass == known)
  }

  @Test func aLineLikeNoKnownOneHasNoClass() {
    let line = Self.first("error: the widget frobnicated badly")
    #expect(line != nil && line?.failureClass == nil)
  }

  @Test func ofErrorsInARowTheFirstIsTheReason() {
    let line = Self.first(
      "error: open /x: permission denied", "error: open /y: permission denied for the whole setup")
    #expect(line?.evidence.line == 1)
  }

  @Test func aMuchVaguerLineBeforeIsNot() {
    let line = Self.first("error: not writable", "fatal error: open /x: permission denied")
    #expect(line?.evidence.line == 2)
  }

  @Test func withinARecordAColonLeadsToTheNextLineToo() {
    let line = Self.first("fatal error:\n  open /x: permission denied")
    #expect(line?.evidence.line == 2)
  }

  @Test func framesWithinAChainDoNotBreakIt() {
    let line = Self.first(
      "ERROR cannot make the shop\n\t/shop/main.go:7:\ncannot make the door:\nopen /x: permission denied"
    )
    #expect(line?.evidence.line == 4)
  }

  @Test(arguments: [
    ("Shop::TillMissing: no till here", true),
    ("/shop.rb:7:in `open': no till (TillMissing)", true),
    ("note: Shop::Till is open", false), ("see /shop.rb:7", false),
  ])
  func exceptionsOfRubyAreReasons(line: String, isReason: Bool) {
    #expect(LineForm(line[...]).isReason == isReason)
  }
}
