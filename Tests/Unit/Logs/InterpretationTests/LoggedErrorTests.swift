import Findings
import Interpretation
import LogStream
import Testing

struct LoggedErrorTests {
  private let interpreter = TextInterpreter()

  private func error(_ text: String) -> LoggedError? {
    text.withByteText { interpreter.event(of: $0).error }
  }

  private func key(_ text: String) -> ErrorGroup.Key? { interpreter.summary(of: text).errorKey }

  private static func python(_ error: String, line: Int = 7) -> String {
    "Traceback (most recent call last):\n  File \"/app/till.py\", line \(line), in pay\n    pay()\n\(error)"
  }

  @Test(arguments: [
    (python("shop.errors.NoTill: closed"), "NoTill: closed", "/app/till.py:7"),
    (
      "java.lang.IllegalStateException: no bean\n\tat a.Shop.open(Shop.java:3)\n"
        + "Caused by: java.io.IOException: no till\n\tat a.Till.read(Till.java:9)",
      "IOException: no till", "a/Till.java:9"
    ),
    (
      #"{"level":"error","msg":"unpaid","err":{"stack":"TypeError: no till\n    at f (/app/a.js:4:2)"}}"#,
      "TypeError: no till", "/app/a.js:4"
    ),
    (#"{"level":"error","msg":"unpaid","error":"no till"}"#, "unpaid: no till", ""),
    (#"{"event":"no till","level":"error","user":"ann"}"#, "no till", ""),
    (#"{"level":"error","msg":"unpaid","error":"no till\nask again"}"#, "unpaid: no till", ""),
    (#"{"event":"sale","level":"error","msg":"no till"}"#, "no till", ""),
    ("2026-01-01 10:00:00 ERROR the till is closed", "the till is closed", ""),
  ])
  func aTraceAFieldAndALineGiveTheInnermostError(text: String, expected: String, place: String) {
    #expect(error(text)?.text == expected)
    #expect(error(text)?.frame?.place ?? "" == place)
  }

  @Test(arguments: [
    ("The above exception was the direct cause of the following exception:", "KeyError"),
    ("During handling of the above exception, another exception occurred:", "NameError"),
  ])
  func onlyADirectCauseIsTheInnerError(joint: String, type: String) {
    let text = [Self.python("KeyError: 'a'"), joint, Self.python("NameError: b")].joined(
      separator: "\n\n")
    #expect(error(text)?.type == type)
  }

  @Test(arguments: [
    "2026-01-01 10:00:00 INFO the error page was built", "checked 7 carts, 0 failed",
    "(Background on this error at: https://sqlalche.me/e/20/f405)",
    #"10.0.0.1 - - [01/Jan/2026:10:00:00 +0000] "GET /errors HTTP/1.1" 200 3"#,
  ])
  func aWordOfFailureAloneIsNoError(line: String) { #expect(error(line) == nil) }

  @Test func numbersDoNotSplitAGroupButPlacesAndWordsDo() throws {
    let first = try #require(key(Self.python("KeyError: cart 17")))
    #expect(key(Self.python("KeyError: cart 204")) == first)
    #expect(key(Self.python("KeyError: cart 17", line: 8)) != first)
    #expect(key(Self.python("KeyError: till 17")) != first)
  }

  @Test(arguments: [
    #"{"level":"error","msg":"unpaid","error":"fetch failed","cause":"REASON","stack":"TypeError: fetch failed\n    at f (/app/a.js:4:2)"}"#,
    #"{"level":"error","msg":"unpaid","err":{"message":"fetch failed","cause":{"message":"REASON"}}}"#,
    "TypeError: fetch failed\n    at f (/app/a.js:4:2) {\n  cause: Error: REASON\n}",
    "TypeError: fetch failed\n    at f (/app/a.js:4:2) {\n  [cause]: Error: REASON\n}",
    "AggregateError\n    at f (/app/a.js:4:2) {\n  [errors]: [\n    Error: REASON\n  ]\n}",
  ])
  func theInnermostMessageDividesGroupsAndKinds(form: String) {
    let texts = ["till 1 is shut", "till 2 is shut", "till 1 is lost"].map { reason in
      form.replacing("REASON", with: reason)
    }
    let kinds = texts.map { text in text.withByteText { interpreter.event(of: $0).kind } }
    #expect(key(texts[0]) == key(texts[1]) && key(texts[0]) != key(texts[2]))
    #expect(kinds[0] == kinds[1] && kinds[0] != kinds[2])
  }

  @Test(arguments: [
    ("Options:\n  --strict  fail on the first error", false),
    ("2026-01-01 10:00:00 ERROR --- End of stack trace from previous location ---", false),
    ("2026-01-01 10:00:00 ERROR at a.Shop.open(Shop.java:3)", false),
    ("2026-01-01 10:00:00 ERROR at least one till must be open", true),
  ])
  func aPieceOfATraceOrOfAHelpTextIsNoError(text: String, isError: Bool) {
    #expect((error(text) != nil) == isError)
  }

  @Test func aTraceThatIsCutAnywhereIsStillAnError() {
    let trace = Self.python("KeyError: 'ä'") + "\nCaused by: \n ---> \n\tat (:\n  [cause]: Error ["
    for length in 0...trace.count {
      for part in [trace.prefix(length), trace.suffix(length)] {
        #expect(
          error("2026-01-01 10:00:00 ERROR unpaid\n" + part)?.text.isEmpty == false, "\(part)")
      }
    }
  }
}
