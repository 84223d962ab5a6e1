import Diagnosis
import Findings
import Foundation
import Intake
import Testing

@testable import Fixing

/// What `fix --apply` concludes about a patch.
struct VerificationTests {
  private typealias Statuses = [UInt64: Int]

  private static func site(_ before: Statuses, _ after: Statuses) throws -> FakeRepairSite {
    let site = try FakeRepairSite([FakeRepairSite.remedy("right\n")])
    site.trials[0].author = .patch
    site.answers = (before, after)
    site.secondsPerLook = 2
    return site
  }

  @Test func oneSuccessEndsTheWaitAlthoughOtherPagesWereNotOpened() throws {
    let site = try Self.site([1: 500, 2: 200], [1: 200])
    #expect(try site.repair().sentences.contains("Succeeds again: GET /1 500 → 200."))
    #expect(site.seconds < 10)
  }

  @Test func theUserIsToldWhatToReload() throws {
    let site = try Self.site([1: 500], [:])
    #expect(try site.repair().unverified != nil)
    #expect(site.output.contains("Repeat the failed request (GET /1) now."))
  }

  @Test(
    arguments: [302, 404],
    [
      (UserVerdict.works, RepairResult.Outcome.repaired), (.fails, .notRepaired),
      (.skipped, .notShown),
    ])
  func theUserDecidesAChangedStatus(status: Int, expected: (UserVerdict, RepairResult.Outcome))
    throws
  {
    let site = try Self.site([1: 500], [1: status])
    site.verdict = expected.0
    let result = try site.repair()
    #expect(result.outcome == expected.1)
    #expect(result.sentences.joined().contains("You confirmed") == (expected.0 == .works))
  }

  private static func site(changing code: String, to edited: String) throws -> FakeRepairSite {
    let site = try Self.site([1: 500], [1: 200])
    var file = Remedy.EditedFile(
      path: "app.py", before: Array(code.utf8), after: Array(edited.utf8))
    file.isSaved = true
    try edited.write(toFile: site.folder + "/app.py", atomically: false, encoding: .utf8)
    site.trials[0].files.append(file)
    return site
  }

  private static let failingCode = "return STOCK['kite']\n"
  private static let catchingCode = "try:\n  return STOCK['kite']\nexcept Exception:\n  return []\n"

  @Test(
    arguments: [
      (UserVerdict.works, RepairResult.Outcome.repaired), (.fails, .notRepaired),
      (.skipped, .notShown), (nil, .notShown),
    ] as [(UserVerdict?, RepairResult.Outcome)])
  func theUserDecidesAnEditThatOnlyCatchesTheError(
    verdict: UserVerdict?, outcome: RepairResult.Outcome
  ) throws {
    let site = try Self.site(changing: Self.failingCode, to: Self.catchingCode)
    site.verdict = verdict
    #expect(try site.repair().outcome == outcome)
    #expect(site.output.contains("only catches errors in app.py"))
  }

  @Test(arguments: [
    catchingCode.replacing("'kite'", with: "'kites'"),
    "# except on Sundays\nload()\n" + failingCode,
  ])
  func anEditThatChangesTheFailingCodeNeedsNoAnswer(edited: String) throws {
    #expect(try Self.site(changing: Self.failingCode, to: edited).repair().outcome == .repaired)
  }

  @Test func theLogOutweighsTheUser() throws {
    let site = try Self.site([1: 500], [1: 500])
    site.verdict = .works
    #expect(try site.repair().isRolledBack)
  }

  @Test(arguments: [(200, "right\n"), (500, "user\n")])
  func aFixOfOneOfTwoBugsStaysUnlessItBreaksSomething(third: Int, text: String) throws {
    let site = try Self.site([1: 500, 2: 500, 3: 200], [1: 200, 2: 500, 3: third])
    #expect(try site.repair().outcome == (third == 200 ? .nextFault : .notRepaired))
    #expect(site.texts == [text])
  }

  @Test(arguments: [
    ("cart failed: KeyError('cost')", false, true), ("cart failed: 'cost'", true, true),
    ("sorted by 'cost'", false, false), ("KeyError('tax')", true, false),
  ])
  func aCaughtExceptionIsRecognized(line: String, isComplaint: Bool, isSame: Bool) {
    let error = LoggedError(type: "KeyError", message: "'cost'")
    #expect(error.isReported(by: line, isComplaint: isComplaint) == isSame)
  }

  @Test(arguments: [
    ("'tax'", 2, true), ("'tax'", 1, false), ("'price'", 2, false), ("'cost'", 2, false),
  ])
  func onlyAnErrorInUntouchedCodeIsASecondBug(message: String, line: Int, isProgress: Bool) {
    let file = Remedy.EditedFile(
      path: "a.py", before: Array("f(cost)\nf(tax)\n".utf8), after: Array("f(price)\nf(tax)\n".utf8)
    )
    let old = LoggedError(message: "'cost'", frame: StackFrame(path: "/app/a.py", line: 1))
    let new = LoggedError(message: message, frame: StackFrame(path: "/app/a.py", line: line))
    #expect(EditedCode([file]).hasFixed(old, leaving: [new]) == isProgress)
  }

  @Test(arguments: [
    (150.0, false, RepairResult.Outcome.repaired), (900, true, .notShown),
    (900, false, .notRepaired),
  ])
  func aSlowStartIsRolledBackOnlyIfItHangs(
    seconds: Double, isLogging: Bool, outcome: RepairResult.Outcome
  ) throws {
    let site = try Self.site([1: 500], [1: 200])
    site.timeout = 20
    site.slowStart = (seconds, isLogging)
    #expect(try site.repair().outcome == outcome)
  }

  @Test(arguments: [(UserVerdict.works, ["app"]), (.fails, []), (.skipped, [])])
  func onlyAConfirmationIsKeptForLaterReports(verdict: UserVerdict, services: [String]) throws {
    let site = try Self.site([1: 500], [1: 404])
    site.verdict = verdict
    #expect(try site.repair().resolutions.flatMap(\.services) == services)
  }

  @Test(arguments: [(2, false), (3, false), (4, true), (90, false)])
  func anEditAboveTheErrorStaysIfTheProgramGetsFurther(line: Int, isProgress: Bool) {
    let file = Remedy.EditedFile(
      path: "a.py", before: Array("rows = load()\n".utf8),
      after: Array("rows = await load()\n".utf8))
    let old = LoggedError(message: "not iterable", frame: StackFrame(path: "/app/a.py", line: 3))
    let new = LoggedError(message: "'tax'", frame: StackFrame(path: "/app/a.py", line: line))
    #expect(EditedCode([file]).hasFixed(old, leaving: [new]) == isProgress)
  }
}
