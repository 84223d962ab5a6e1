import Findings
import Testing

@testable import Failures

/// The line that is shown of a record with a chain of errors, and of a log with several runs.
struct ErrorChainTests {
  @Test(arguments: [
    (
      "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\nshop.Closed",
      "shop.Closed"
    ),
    (
      "ERROR failed: no bean 'till'\nCaused by: a.Wrap: no till\nCaused by: a.Odd: the lid is off"
        + "\nCaused by: a.Empty: null", "Caused by: a.Odd: the lid is off"
    ),
    (
      "Traceback (most recent call last):\n      File \"a.py\", line 1, in f\n        g = h\n"
        + "    shop.Closed: the lid is off", "    shop.Closed: the lid is off"
    ),
    ("thread 'main' panicked at src/main.rs:7:5:\nthe lid is off", "the lid is off"),
    (
      "ERROR open /till: permission denied\nCaused by: a.Odd: the lid is off",
      "ERROR open /till: permission denied"
    ),
  ])
  func theLineThatSaysWhyIsShown(record: String, shown: String) {
    #expect(AnalysedLog([record]).decisive?.evidence.text == shown)
  }

  @Test(arguments: [
    ("ERROR worker /srv/till failed, exiting", true),
    ("ERROR open /till: permission denied", false),
  ])
  func aReportOfTheEndYieldsToTheExceptionBeforeIt(last: String, isException: Bool) {
    let trace = "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\nshop.Closed"
    #expect(
      AnalysedLog([trace, last]).decisive?.evidence.text == (isException ? "shop.Closed" : last))
  }

  @Test(arguments: [(true, "ERROR the lid is off"), (false, "ERROR open /till: permission denied")])
  func anExitLineDividesRuns(hasExited: Bool, shown: String) {
    var activity = SampleLog.activity(["ERROR open /till: permission denied"])
    if hasExited { activity.end(Activity.Exit(status: 1)) }
    SampleLog.add("ERROR the lid is off", 2, to: &activity)
    activity.end(Activity.Exit(status: 1))
    #expect(AnalysedLog(activity).decisive?.evidence.text == shown)
  }
}
