import Findings
import Testing

/// One error is known again in the lines that pass it on, and no other error is taken for it.
struct ErrorIdentityTests {
  @Test(arguments: [
    (
      #"password authentication failed for user "shop""#,
      #"cannot connect to "db": FATAL:  password authentication failed for user "shop""#, true
    ),
    (
      #"password authentication failed for user "shop""#,
      #"password authentication failed for user "admin""#, false
    ),
    (
      #"relation "items" does not exist at character 15"#, #"relation "items" does not exist"#, true
    ),
    ("job 17 has no postcode", "retry: job 18 has no postcode (attempt 2)", true),
    ("the ledger is sealed", "2026-03-09 10:00:01 ERROR shop.till the ledger is sealed", true),
    ("No module named 'boto3'", "No module named 'psycopg2'", false),
    (
      "cannot read /a: no such file or directory", "lost /b: no such file or directory", false
    ),
  ])
  func twoLinesShareTheirReason(one: String, other: String, isShared: Bool) {
    let (first, second) = (ErrorIdentity(message: one), ErrorIdentity(message: other))
    #expect(first.sharesReason(with: second) == isShared)
    #expect(second.sharesReason(with: first) == isShared)
  }

  @Test(arguments: [true, false]) func aShortReasonCountsOnlyAtTheSameMoments(isAtOnce: Bool) {
    let client = ErrorIdentity(message: "checkout failed: the ledger is sealed")
    let server = ErrorIdentity(message: "request refused: the ledger is sealed")
    #expect(client.sharesReason(with: server, atSameMoments: isAtOnce) == isAtOnce)
  }

  @Test(arguments: [("the ledger is sealed", true), ("sealed", false)])
  func aWrapperPassesOnOnlyASentence(message: String, isPassedOn: Bool) {
    let exception = ErrorIdentity(LoggedError(type: "LedgerError", message: message))
    #expect(ErrorIdentity(message: "job failed: " + message).passesOn(exception) == isPassedOn)
  }

  @Test(arguments: [
    (
      #"relation "items" does not exist at character 15"#,
      #"UndefinedTable: relation "items" does not exist (query 7)"#, true
    ),
    ("Too many connections", "OperationalError: (1040, 'Too many connections')", true),
    (#"relation "items" does not exist"#, #"relation "users" does not exist"#, false),
    ("import: not found", "export: not found", false),
  ])
  func twoLinesHaveACommonPhrase(one: String, other: String, isCommon: Bool) {
    let (first, second) = (ErrorIdentity(message: one), ErrorIdentity(message: other))
    #expect(first.phrases.isDisjoint(with: second.phrases) != isCommon)
  }

  @Test(arguments: [("checkout failed: no tariff", true), ("no tariff 4711 4712", false)])
  func onlyWordsMakeAnErrorLonger(message: String, isLonger: Bool) {
    let inner = ErrorIdentity(message: "no tariff")
    #expect(ErrorIdentity(message: message).isLonger(than: inner) == isLonger)
  }

  @Test func theTimeOfALineIsNoPartOfIt() {
    let lines = ["10:00:01", "10:00:07"].map { time in "2026-03-09 \(time) ERROR no tariff" }
    #expect(ErrorIdentity(message: lines[0]) == ErrorIdentity(message: lines[1]))
  }
}
