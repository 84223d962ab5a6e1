@testable import Collecting
@testable import Diagnosis
@testable import Docker
@testable import Findings
@testable import Fixing
import Foundation
import Redaction
import Remedies
@testable import StackModel
import TestSupport

/// One service `app` that reads two real files when it starts; any call can fail or be the last.
final class FakeRepairSite: RepairSite, RepairUser {
  enum Mishap: CaseIterable {
    case failsOnce, failsForGood, signal, kill
  }

  static let usersText: String = "user\n"
  private static let paths = ["a.conf", "b.conf"]

  private let root: TemporaryFolder
  let name: String = "shop"
  var folder: String { root.url.appending(path: "shop").path() }
  var journal: FixJournal {
    var journal = FixJournal(["XDG_STATE_HOME": folder, "LOGTRIAGE_DOCKER": "/no/such/docker"])
    journal.images = images
    return journal
  }
  let images: FakeImages = FakeImages()

  var trials: [Remedy] = []
  var consent: Consent = .given([.reverts, .movesData])
  /// The text with which `app` works after a start.
  var cure: String = "right\n"
  var refusedText: String?
  var check: OperationResult = .verified("whole")
  /// The statuses of the kinds of requests, before and after the cure.
  var answers: (before: [UInt64: Int], after: [UInt64: Int]) = ([:], [:])
  var writesDataAfterStart: Bool = false
  /// What only the review before the change finds.
  var lateConcern: String?
  /// The seconds between its errors before the cure, and those from the cure to its last line.
  var log: (period: Int64, lastLine: Int64)?
  var failsOnceMore: Bool = false
  /// Whether an editor saves the user's text again while the repair waits.
  var savesOldText: Bool = false
  var exitsAfterStart: Bool = false
  var failsAtLastLook: Bool = false
  /// A call with one of these words fails.
  var refusedWords: [String] = []
  var mishap: (kind: Mishap, step: Int)?

  /// The answers of the user; without a verdict, nobody can be asked.
  var verdict: UserVerdict?
  /// By the first word of the question; without an answer, nobody can be asked.
  var replies: [String: Bool] = [:]
  var hasDatabase: Bool = false
  /// What the database answers to the survey, and to a count before and after the cure.
  var survey: String? = "answered\npause\n"
  var rowCounts: (before: String?, after: String?) = (nil, nil)
  var databaseKilobytes: Int = 8000
  /// What the check says about a second mount of the database, at `/var/old`; nil without one.
  var secondMount: String?
  var snapshotFailure: String?
  var waivesSnapshots: Bool = false
  /// What an editor saves in the first file while the repair waits.
  var savedText: String?
  var secondsPerLook: Double = 30
  var timeout: Double?
  /// Whether the user recreates the container while the repair waits.
  var isRedeployed: Bool = false
  /// When `app` opens its port after the cure, and whether it logs until then.
  var slowStart: (seconds: Double, isLogging: Bool)?

  /// Each snapshot, with the text that the files had.
  private(set) var snapshots: [(snapshot: Snapshot, text: String)] = []
  private(set) var output: String = ""
  private(set) var questions: [String] = []
  /// How often the cured stack was analysed in the way that records a good state.
  private(set) var goodStates: Int = 0
  private(set) var steps: Int = 0
  /// The texts with which `app` was started.
  private(set) var starts: [String] = []
  private(set) var seconds: Double = 0
  private(set) var isInterrupted: Bool = false

  var works: Bool { starts.last == cure }
  var texts: Set<String> {
    Set(Self.paths.map { (try? String(contentsOfFile: "\(folder)/\($0)", encoding: .utf8)) ?? "" })
  }

  init(_ trials: [Remedy]) throws {
    (root, self.trials) = (try TemporaryFolder(), trials)
    for path in Self.paths { try root.write("shop/" + path, Self.usersText) }
  }

  static func remedy(_ text: String, _ kind: RemedyEffect.Kind = .corrects, isNamed: Bool = true)
    -> Remedy
  {
    var service = DeployedService("app")
    service.container = "app"
    var edit = Remedy.Step("Edit")
    edit.kind = .edit
    let restart = Remedy.Step("Restart", operations: [.init(action: .restart, service: service)])
    var remedy = Remedy(cause: "weaviate/fault", title: "Edit", steps: [edit, restart])
    remedy.files = paths.map {
      .init(path: $0, before: Array(usersText.utf8), after: Array(text.utf8))
    }
    (remedy.incident, remedy.isApplicable) = ("app", true)
    (remedy.effect.kind, remedy.effect.isNamedByError) = (kind, isNamed)
    if kind == .movesData {
      remedy.steps.append(Remedy.Step("Check", command: "logtriage cluster verify"))
      remedy.steps[2].isResumable = true
      remedy.steps[2].clusterCalls = [ClusterCall(.verify)]
    }
    return remedy
  }

  /// Runs the engine; after a kill, the files are as they were at that moment.
  func repair(with proposer: (any Proposer)? = nil) throws -> RepairResult {
    var journal = journal
    journal.overwrite = { [write = journal.overwrite] path, text in
      if self.fails() { throw FixFailure(reason: "the disk is full") }
      try write(path, text)
    }
    let engine = RepairEngine(
      diagnosis, site: self, user: self, journal: journal, timeout: timeout, command: "fix"
    )
    (engine.proposer, engine.waivesSnapshots) = (proposer, waivesSnapshots)
    let result = engine.run()
    if FileManager.default.fileExists(atPath: snapshot) {
      let folder = folder
      try FileManager.default.removeItem(atPath: folder)
      try FileManager.default.moveItem(atPath: snapshot, toPath: folder)
    }
    return result
  }

  private var snapshot: String { root.url.appending(path: "killed").path() }

  private func fails() -> Bool {
    defer { steps += 1 }
    guard let (kind, step) = mishap, steps >= step else { return false }
    if kind == .signal { isInterrupted = true }
    if kind == .kill, steps == step {
      try? FileManager.default.copyItem(atPath: folder, toPath: snapshot)
    }
    return kind == .failsForGood || kind == .failsOnce && steps == step
  }

  private static let inspect = """
    [{"Id": "a", "Name": "/app",
      "State": {"Status": "running", "Running": true, "StartedAt": "2026-01-01T00:00:00Z",
        "Health": {"Status": "healthy"}},
      "Config": {"Image": "app", "Labels": {"com.docker.compose.service": "app"}}}]
    """

  private var diagnosis: FixDiagnosis {
    var assessment = Assessment(judgement: Judgement(works ? .healthy : .faulty, ""))
    assessment.services = [
      ServiceStatus(
        name: "app", state: works ? .healthy : .failing, reason: "",
        since: Timestamp(nanoseconds: 0))
    ]
    if !works, var remedy = trials.first {
      remedy.trials = trials
      assessment.remedies = [remedy]
      assessment.causes = [
        FoundCause(
          id: remedy.cause, confidence: .likely, title: "", explanation: "", last: engineTime,
          incident: "app")
      ]
    }
    var diagnosis = FixDiagnosis(assessment: assessment, shown: assessment, redactor: Redactor())
    diagnosis.containers = (try? ContainerInspection.list(json: Array(Self.inspect.utf8))) ?? []
    if exitsAfterStart, !starts.isEmpty { diagnosis.containers[0].state.status = "exited" }
    if hasDatabase {
      let database = Self.inspect.replacing("app", with: "postgres")
      diagnosis.containers += (try? ContainerInspection.list(json: Array(database.utf8))) ?? []
      diagnosis.containers[1].mounts = [
        .init(
          type: "volume", name: "data", source: "", destination: "/var/lib/postgresql/data",
          isWritable: true)
      ]
      if secondMount != nil {
        diagnosis.containers[1].mounts.append(
          .init(type: "volume", name: "old", source: "", destination: "/var/old", isWritable: true))
      }
    }
    if isRedeployed { diagnosis.containers[0].created = engineTime }
    if let slowStart {
      var check = ContainerCheck(container: "app")
      check.listeners = works && seconds < slowStart.seconds ? [] : [.init(scope: .all, port: 80)]
      diagnosis.checks = [check]
      if slowStart.isLogging { diagnosis.lastRecords["app"] = engineTime }
    }
    diagnosis.consent = consent
    let activity = activity(startedAt: diagnosis.containers[0].state.started ?? engineTime)
    diagnosis.activities = ["app": activity]
    diagnosis.requests = RecentRequest.all(of: "app", in: activity)
    return diagnosis
  }

  private func activity(startedAt start: Timestamp) -> Activity {
    var activity = Activity()
    for (route, status) in works ? answers.after : answers.before {
      activity.addRequest(
        status: status, hash: route, segments: 1,
        at: Occurrence(record: 1, line: 1, time: engineTime),
        route: { "GET /\(route)" }, sample: { Evidence(source: "") })
    }
    guard let (period, lastLine) = log else { return activity }
    for record in 1...2 where works {
      let place = Occurrence(
        record: record, line: record, time: Timestamp(nanoseconds: lastLine * 1_000_000_000))
      activity.lines.add(.other, .ordinary, hash: 1, at: place) { sample, _ in
        sample.excerpt = Excerpt(written: "sent mail", message: "sent mail")
      }
    }
    let key = ErrorGroup.Key(hash: 1, isWarning: false)
    for (record, time) in [(3, start), (4, start.adding(seconds: period))]
    where !works || failsOnceMore {
      activity.addError(key, at: Occurrence(record: record, line: record, time: time)) {
        ErrorGroup(
          key, LoggedError(message: "no relay"), sample: Evidence(source: ""), isHarmless: true)
      }
    }
    return activity
  }

  // MARK: RepairSite

  func diagnose(isTrial: Bool) throws(FixFailure) -> FixDiagnosis {
    if fails() { throw FixFailure(reason: "no answer") }
    if works, !isTrial { goodStates += 1 }
    if failsAtLastLook, !isTrial { cure = "none" }
    return diagnosis
  }

  func review(_ remedy: Remedy) throws(FixFailure) -> Remedy {
    if fails() { throw FixFailure(reason: "no answer") }
    var remedy = remedy
    if let lateConcern { remedy.effect.add(.init(lateConcern)) }
    if writesDataAfterStart, !starts.isEmpty {
      remedy.obstacles = [Remedy.Obstacle(.unsavedData, service: "app", "app has data.")]
    }
    return remedy
  }

  func accept(editsOf remedy: Remedy) -> String? {
    fails() || texts.first == refusedText ? "refused" : nil
  }

  func configuration(of invocation: ComposeInvocation) -> String? { texts.sorted().joined() }

  func run(_ call: [String]) -> String? {
    if fails() || call.contains(where: refusedWords.contains) { return "failed" }
    if call.contains("--build") { images.ids["app"] = "built" }
    let startsNothing = call.contains(where: ["exec", "run", "stop"].contains)
    if !startsNothing { starts.append(settings(namedBy: call) ?? texts.joined()) }
    return nil
  }

  private func settings(namedBy call: [String]) -> String? {
    guard let option = call.firstIndex(of: "-f") else { return nil }
    return try? String(contentsOfFile: call[option + 1], encoding: .utf8)
  }

  func check(_ snapshot: Snapshot) -> SnapshotCheck {
    SnapshotCheck("1\t\(databaseKilobytes)\n2\t\(secondMount ?? "")")
  }

  func take(_ snapshot: Snapshot) -> SnapshotStore.Result {
    snapshots.append((snapshot, texts.joined()))
    return .init(
      restoreCommand: snapshotFailure == nil ? "sh restore.sh" : nil, failure: snapshotFailure)
  }

  func output(of call: [String], variables: [String: String], seconds: Double) -> String? {
    guard call.last?.contains("listed") == true else { return survey }
    return works ? rowCounts.after : rowCounts.before
  }

  func run(cluster call: ClusterCall, announce: (() -> Void)?) -> OperationResult {
    fails() ? .failed("failed", hasAdvice: false) : check
  }

  /// Decades behind this machine's clock.
  var engineTime: Timestamp { Timestamp(nanoseconds: Int64(seconds * 1e9)) }
  func resolvedPath(of path: String) -> String? { "\(folder)/\(path)" }
  func warnings(about remedy: Remedy) -> [String] { [] }
  func line(_ call: [String]) -> String { call.joined(separator: " ") }
  func pause() {
    seconds += secondsPerLook
    if let savedText { try? root.write("shop/a.conf", savedText) }
    if savesOldText { try? root.write("shop/a.conf", Self.usersText) }
  }
  var outputOfLastFailure: String { "" }
  func holdSignals() {}

  // MARK: RepairUser

  func show(_ text: String) { output += text }
  func show(_ label: String, _ text: String) { output += text }
  func agrees(to remedy: Remedy, in project: String) -> Bool { !fails() }
  func show(quoting paragraph: String) { output += paragraph }
  var canAnswer: Bool { !replies.isEmpty }
  func answer(_ question: String, byDefault: Bool) -> Bool? {
    guard canAnswer else { return nil }
    questions.append(question)
    return replies[String(question.prefix(while: \.isLetter))] ?? byDefault
  }
  func askWhetherItWorks(after explanation: String) -> Bool { verdict != nil }
  func pendingAnswer() -> UserVerdict? { verdict }
  func withdrawQuestion() {}
}
