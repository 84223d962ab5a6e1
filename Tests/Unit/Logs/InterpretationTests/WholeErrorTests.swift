import Interpretation
import LogStream
import Rules
import Testing

struct WholeErrorTests {
  private static let note = "2026-01-01 10:00:00 INFO stored a cart"

  private static let errors: [[String]] = [
    [
      "F, [2026-01-01T10:00:00.000000 #1] FATAL -- : [7f]  ", "[7f] KeyError (to):",
      "[7f] a.rb:1:in `f'",
    ],
    [
      "[2026-01-01 10:00:00] local.ERROR: no price {\"exception\":\"x", "[stacktrace]", "#0 {main}",
      "\"} ",
    ],
    [
      "Internal Server Error: /cart", "Traceback (most recent call last):",
      "  File \"/app/a.py\", line 4, in get", "KeyError: 'tax'",
    ],
    ["2026-01-01T10:00:00.000Z\tERROR\tno price", "main.price", "\t/app/main.go:7"],
    [
      "2026-01-01 10:00:00.000 UTC [7] ERROR:  no table",
      "2026-01-01 10:00:00.000 UTC [7] STATEMENT:  SELECT 1",
    ],
    [
      "2026-01-01 10:00:00 ERROR no price", "", "java.lang.IllegalStateException: x",
      "\tat a.B.c(B.java:1)",
    ],
    [
      "Traceback (most recent call last):", "  File \"a.py\", line 1, in f", note,
      "  File \"b.py\", line 2, in g",
      "KeyError: 'to'",
    ],
    [
      "Error: no price", "    at f (/a.js:1:1)", note, "    at g (/a.js:2:1)",
      "    at h (/a.js:3:1)",
    ],
    ["[Thu Jan 01 10:00:00.000000 2026] [proxy_http:error] [pid 7] AH01114: no backend"],
  ]

  private static func events(_ lines: [String]) -> [(text: String, event: EventSummary)] {
    let interpreter = TextInterpreter()
    var events: [(text: String, event: EventSummary)] = []
    ExampleLine.read(lines.joined(separator: "\n")) { record in
      events.append((record.text.string, interpreter.summary(of: record.text.string)))
    }
    return events
  }

  @Test(arguments: errors) func anErrorHasAllItsLinesAndNoOther(lines: [String]) {
    let shown = Self.events([Self.note] + lines + ["the next cart"]).filter(\.event.isError)
    let wanted = lines.filter { $0 != Self.note }
    #expect(shown.map(\.text).joined(separator: "\n") == wanted.joined(separator: "\n"))
  }

  @Test func anIndentedTracebackTakesNoLinesOfTheNextError() {
    let error = [
      "2026-01-01 10:00:00 ERROR no price", "    Traceback (most recent call last):",
      "      File \"a.py\", line 1, in f", "    KeyError: 'to'",
    ].joined(separator: "\n")
    #expect(Self.events([error, error]).map(\.text) == [error, error])
  }

  @Test(arguments: [("MIIEvQIBADANBgkqhkiG9w0B", false), ("cannot read the key", true)])
  func onlyRowsOfAKeyAreHidden(line: String, isKept: Bool) {
    let interpreter = TextInterpreter()
    _ = interpreter.summary(of: "expected -----BEGIN PRIVATE KEY-----")
    #expect((line.withByteText { interpreter.event(of: $0).record.text.string } == line) == isKept)
  }

  @Test(arguments: [
    ("Starting shop version 1", true), ("LOG:  checkpoint starting: time", false),
    ("Starting the web server", true), ("Starting to copy the nightly report", false),
    ("SELECT started FROM jobs", false), ("the column ProductVersion is running late", false),
  ])
  func onlyABannerIsAStart(line: String, isStart: Bool) {
    #expect((TextInterpreter().summary(of: line).role == .start) == isStart)
  }

  @Test(arguments: errors) func anErrorCountsOnce(lines: [String]) {
    #expect(Self.events(lines).count { $0.event.role == .error } == 1)
  }

  @Test(arguments: [
    ("dial tcp db:5432: connection refused", true), ("import done, failed=0", false),
    ("INFO login failed", false), ("Warning: cannot find the icon", false),
    ("GET /error 200", false), ("STATEMENT:  SELECT 1", false),
  ])
  func aLineWithoutALevelIsAnErrorByItsWords(line: String, isError: Bool) {
    #expect(TextInterpreter().summary(of: line).isError == isError)
  }
}
