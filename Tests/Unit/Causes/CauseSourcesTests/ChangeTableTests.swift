@testable import CauseSources
import Diagnosis
import Docker
import Findings
import Intake
import Testing

/// How one edit of `app.conf` relates to a failure of `api` that began at second 100.
struct ChangeTableTests {
  private static func time(_ second: Int64) -> Timestamp {
    Timestamp(nanoseconds: second * 1_000_000_000)
  }

  private static func facts(
    _ edit: (inout Difference.Change, inout FailureContext) -> Void = { _, _ in }
  ) -> ChangeFacts {
    var shown = RecentChange(service: "api", kind: .file, name: "app.conf", time: time(90))
    shown.workedUntil = time(10)
    shown.lines = [
      .init(number: 3, isAdded: false, text: "retries = pollinterval"),
      .init(number: 3, isAdded: true, text: "retries = backoff_time"),
    ]
    var change = Difference.Change(shown, effective: time(95))
    change.undo = .init(start: 2, present: "new", former: "old")
    var failure = FailureContext(root: "api")
    failure.error = "cannot go on"
    failure.onset = time(100)
    edit(&change, &failure)
    return ChangeFacts(change, failure)
  }

  private static func exception(at second: Int64) -> Evidence {
    Evidence(source: "api.log", time: time(second), text: "unexpected keyword 'pollinterval'")
  }

  @Test(arguments: [("user", false), ("clerk", true)])
  func aRefusedLoginNamesItsValuesAndNotItsWording(word: String, isNamed: Bool) {
    let facts = Self.facts { change, failure in
      change.shown.lines = [.init(number: 3, isAdded: true, text: "task = \(word).cleanup")]
      failure.error = "password authentication failed for user \"clerk\""
      failure.decisive = DecisiveLine(
        service: "api", evidence: Evidence(source: "api.log", text: failure.error),
        failureClass: .wrongCredentials)
    }
    #expect(facts.isNamed == isNamed)
  }

  @Test(arguments: [true, false]) func besideAChangedSecretOnlyThatChangeIsBlamed(isSecret: Bool) {
    let facts = Self.facts { change, failure in
      (change.isHidden, failure.hasChangedSecret) = (isSecret, true)
    }
    #expect(ChangeTable.suspect(facts)?.link == (isSecret ? .known : nil))
  }

  @Test(arguments: [(50, "MaxUpload", true), (99, "MaxUpload", false), (50, "limit", false)])
  func aSettingThatAWarningAskedForIsNotReverted(lastWarning: Int64, name: String, isKept: Bool) {
    let facts = Self.facts { change, failure in
      change.shown.lines = [.init(number: 3, isAdded: true, text: "\(name) = 20")]
      change.undo = .init(start: 2, present: "\(name) = 20\n", former: "")
      failure.isServing = true
      failure.errors = [
        Evidence(source: "api.log", time: Self.time(lastWarning), text: "please set \(name)")
      ]
    }
    #expect((ChangeTable.suspect(facts) == nil) == isKept)
  }

  @Test(arguments: [
    ("(1142, INSERT command denied)", ["prices"], false), ("401 for /quote", ["prices"], true),
    ("(1142, INSERT command denied)", [], true),
  ])
  func aWebServerIsBlamedOnlyForARefusalOverHTTP(error: String, web: [String], isBlamed: Bool) {
    let facts = Self.facts { change, failure in
      change.shown.service = "prices"
      change.shown.hasWorkedSince = true
      change.succeeded = ["api": false]
      failure.servers = ["prices"]
      failure.webServers = Set(web)
      failure.statesOwnReason = true
      failure.error = error + " POST /orders 500"
      failure.decisive = DecisiveLine(
        service: "api", evidence: Evidence(source: "api.log", text: error),
        failureClass: .wrongCredentials)
    }
    #expect((ChangeTable.suspect(facts)?.link != nil) == isBlamed)
  }

  @Test(arguments: [(400, true, false), (100, true, true), (400, false, true)])
  func anEarlierEditOfAClientExplainsNoErrorWithItsOwnReason(
    onset: Int64, hasReason: Bool, isBlamed: Bool
  ) {
    let facts = Self.facts { change, failure in
      change.shown.service = "proxy"
      change.shown.hasWorkedSince = true
      change.succeeded = [:]
      failure.clients = ["proxy"]
      failure.isDeviation = true
      failure.statesOwnReason = hasReason
      failure.onset = Self.time(onset)
    }
    #expect((ChangeTable.suspect(facts)?.link != nil) == isBlamed)
  }

  /// A rebuild at second 95 has updated `till`.
  private static func rebuilt(
    error: String = "no module 'till'", _ edit: (inout Update, inout FailureContext) -> Void
  ) -> ChangeFacts {
    let rebuild = ImageHistory.Rebuild(
      [PackageUpdate("till", from: "1.0", to: "2.0", installer: "pip")], at: time(95))
    var update = Update(service: "api", rebuild: rebuild, since: time(95))
    update.suspects = PackageSuspects(of: rebuild, ErrorTrail(of: error, in: []))
    var failure = facts().failure
    edit(&update, &failure)
    return ChangeFacts(facts().change, failure, update: update)
  }

  private static var cases: [String: ChangeFacts] {
    [
      "update-of-other-fault": rebuilt { _, failure in failure.failureClass = .diskFull },
      "update-beside-down-server": rebuilt { _, failure in failure.hasDownServer = true },
      "update-after-error": rebuilt { _, failure in failure.onset = time(50) },
      "update-has-worked": rebuilt { _, failure in failure.onset = time(5000) },
      "update-beside-edit": rebuilt { update, _ in update.isBesideEdit = true },
      "update-named": rebuilt { _, _ in },
      "update": rebuilt(error: "cannot go on") { _, _ in },
      "update-unnamed": rebuilt(error: "cannot go on") { _, failure in failure.hasWorked = false },
      "own-repair": facts { change, _ in change.isOwn = true },
      "of-a-client": facts { change, failure in
        change.shown.service = "web"
        failure.clients = ["web"]
      },
      "git-elsewhere": facts { change, _ in
        change.shown.workedUntil = nil
        change.shown.service = "mail"
      },
      "rejected-typing-error": facts { change, failure in
        change.mistake = .spelling
        change.shown.workedUntil = nil
        failure.error = "unknown word backoff_time"
      },
      "git": facts { change, _ in change.shown.workedUntil = nil },
      "named": facts { _, failure in failure.error = "error in app.conf:3" },
      "ended-an-error": facts { _, failure in failure.errors = [exception(at: 50)] },
      "beside-new-image": facts { _, failure in failure.mayLieInNewImage = true },
      "hides-data": facts { change, failure in
        change.dropsMount = true
        failure.decisive = DecisiveLine(
          service: "api", evidence: Evidence(source: "api.log"), failureClass: .databaseNotPrepared)
      },
      "uninvolved-server": facts { change, failure in
        change.shown.service = "prices"
        change.shown.hasWorkedSince = true
        change.succeeded = ["api": false]
        failure.servers = ["prices"]
        failure.statesOwnReason = true
      },
      "works-elsewhere": facts { change, _ in
        change.shown.service = "prices"
        change.shown.hasWorkedSince = true
      },
      "adds-a-service": facts { change, failure in
        change.undo = .init(start: 2, present: "  proxy:\n    image: nginx\n", former: "")
        failure.newServices = ["proxy"]
      },
      "changed-secret": facts { change, failure in
        (change.isHidden, failure.hasChangedSecret) = (true, true)
      },
      "beside-changed-secret": facts { _, failure in failure.hasChangedSecret = true },
      "file-named": facts { _, failure in failure.error = "cannot load app.conf" },
      "precedes-failure": facts(),
      "has-worked": facts { change, _ in change.isProven = true },
      "other": facts { change, _ in change.shown.time = time(200) },
    ]
  }

  @Test func eachRowDecidesItsCase() {
    #expect(Set(Self.cases.keys) == Set((ChangeTable.rows + [ChangeTable.otherwise]).map(\.name)))
    for (name, facts) in Self.cases { #expect(ChangeTable.row(for: facts).name == name) }
  }

  @Test(arguments: ["cannot go on", "unknown word backoff_time"])
  func eachConditionOfACauseIsNeeded(error: String) {
    func isBlamed(_ edit: (inout Difference.Change, inout FailureContext) -> Void) -> Bool {
      let facts = Self.facts { change, failure in
        failure.error = error
        edit(&change, &failure)
      }
      return ChangeTable.suspect(facts)?.link != nil
    }
    #expect(isBlamed { change, _ in change.failedBefore = ["mail"] })
    #expect(!isBlamed { change, _ in change.failedBefore = ["api"] })
    #expect(!isBlamed { change, _ in change.shown.workedUntil = nil })
    #expect(!isBlamed { change, _ in change.succeeded = ["api": true] })
    let afterWork = isBlamed { change, failure in
      (change.isProven, failure.isDeviation) = (true, true)
    }
    #expect(afterWork == error.contains("backoff_time"))
    #expect(!isBlamed { _, failure in failure.hasWorked = false })
    #expect(!isBlamed { _, failure in failure.isFailing = false })
    #expect(!isBlamed { _, failure in failure.isErrorUsual = true })
    #expect(!isBlamed { _, failure in failure.onset = Self.time(5) })
  }

  @Test func withoutAGoodStateOnlyARejectedSpellingIsACause() {
    func suspect(_ error: String, failedBefore: [String] = [], isFailing: Bool = true)
      -> SuspectedChanges.Suspect?
    {
      ChangeTable.suspect(
        Self.facts { change, failure in
          (change.mistake, change.failedBefore) = (.spelling, failedBefore)
          (failure.error, failure.hasWorked, failure.isFailing) = (error, false, isFailing)
        })
    }
    let error = "unknown word backoff_time"
    #expect(suspect(error)?.link == .named && suspect(error)?.hadWorked == false)
    #expect(suspect("bad value in app.conf:3")?.link == nil)
    #expect(suspect(error, failedBefore: ["api"])?.link == nil)
    #expect(suspect(error, isFailing: false)?.link == nil)
  }

  @Test(arguments: [("lookup ledger: no such host", false), ("ledger has no backoff_time", true)])
  func theNameOfAServerDoesNotPointAtItsChange(error: String, isNamed: Bool) {
    let facts = Self.facts { change, failure in
      change.shown.service = "ledger"
      change.shown.lines[1] = .init(number: 3, isAdded: true, text: "ledger = backoff_time")
      (failure.servers, failure.error) = (["ledger"], error)
    }
    #expect(facts.isNamed == isNamed)
  }

  @Test func anEditAfterTheFirstRefusalIsAnAttemptedRepair() {
    let facts = Self.facts { _, failure in failure.refusedSince = Self.time(40) }
    #expect(ChangeTable.row(for: facts).relation == .hint)
  }

  @Test(arguments: [(50, false), (5, true)])
  func textThatHasFailedIsNeverRestored(errorAt: Int64, isRestored: Bool) {
    let facts = Self.facts { _, failure in
      failure.error = "unknown word backoff_time"
      failure.errors = [Self.exception(at: errorAt)]
    }
    #expect((ChangeTable.suspect(facts)?.change.undo != nil) == isRestored)
  }

  @Test(arguments: [(FailureClass.moduleMissing, false), (.connectionRefused, true)])
  func aMisspellingIsNotTheReasonOfAnErrorAboutSomethingElse(known: FailureClass, isTypo: Bool) {
    let facts = Self.facts { change, failure in
      change.mistake = .provenSpelling
      failure.decisive = DecisiveLine(
        service: "api", evidence: Evidence(source: "api.log"), failureClass: known,
        objects: ["psycopg"])
    }
    #expect(facts.isTypingError == isTypo)
  }

  @Test func aNamedChangeGoesBeforeANearerAndNewerOne() {
    let named = Self.facts { change, failure in
      change.shown.service = "db"
      change.shown.time = Self.time(20)
      failure.servers = ["db"]
      failure.error = "unknown word backoff_time"
    }
    #expect(Self.facts().precedence.lexicographicallyPrecedes(named.precedence))
  }
}
