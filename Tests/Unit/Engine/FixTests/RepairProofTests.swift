import Foundation
import Intake
import Redaction
import Testing

@testable import Diagnosis
@testable import Docker
@testable import Findings
@testable import Fixing

struct RepairProofTests {
  private static let change = Timestamp(nanoseconds: 100_000_000_000)

  /// One look at the service `app`; a broken one is before the change, and any other after it.
  private static func look(
    _ state: ServiceStatus.State, status: String = "running", command: String = "serve",
    check: String? = nil, answers: [(route: UInt64, status: Int)] = [], hasBanner: Bool = false
  ) throws -> FixDiagnosis {
    let start = state == .failing ? Timestamp(nanoseconds: 0) : change
    let health = check == nil ? "null" : #"{"Status": "\#(state == .failing ? "un" : "")healthy"}"#
    let json = """
      [{"Id": "a", "Name": "/app", "Config": {"Cmd": ["\(command)"]},
        "State": {"Status": "\(status)", "Running": \(status == "running"), "Health": \(health)}}]
      """
    var assessment = Assessment(judgement: Judgement(state == .failing ? .faulty : .healthy, ""))
    assessment.services = [ServiceStatus(name: "app", state: state, reason: "", since: start)]
    var look = FixDiagnosis(assessment: assessment, shown: assessment, redactor: Redactor())
    look.containers = try ContainerInspection.list(json: Array(json.utf8))
    look.containers[0].state.started = start
    look.containers[0].healthcheck = check.map { test in ["CMD-SHELL", test] } ?? []
    var activity = Activity()
    for (index, answer) in answers.enumerated() {
      let place = Occurrence(
        record: index + 1, line: 1, time: start.adding(seconds: Int64(index + 1)))
      activity.addRequest(
        status: answer.status, hash: answer.route, segments: 1, at: place,
        route: { "GET /\(answer.route)" }, sample: { Evidence(source: "") })
    }
    look.activities = ["app": activity]
    look.requests = RecentRequest.all(of: "app", in: activity)
    look.lastRecords["app"] = hasBanner || !answers.isEmpty ? start : nil
    return look
  }

  /// The proof passes through its stored form, as it does between two commands.
  private static func result(from before: FixDiagnosis, to now: FixDiagnosis) throws -> ProofResult
  {
    let stored = try JSONEncoder().encode(
      RepairProof(of: FakeRepairSite.remedy("a"), before: before))
    return try JSONDecoder().decode(RepairProof.self, from: stored)
      .result(in: now, since: change, settled: change, after: 60)
  }

  @Test(arguments: [
    ("serve", true, ProofResult.State.recovered), ("serve", false, .untried),
    ("echo started; sleep infinity", true, .untried),
  ])
  func aBannerProvesOnlyTheSameProgram(command: String, hasBanner: Bool, state: ProofResult.State)
    throws
  {
    let now = try Self.look(.healthy, command: command, hasBanner: hasBanner)
    #expect(try Self.result(from: Self.look(.failing, status: "exited"), to: now).state == state)
  }

  @Test(arguments: [("serve", ProofResult.State.recovered), ("true", .untried)])
  func aSilentExitProvesOnlyTheSameProgram(command: String, state: ProofResult.State) throws {
    let now = try Self.look(.completed, status: "exited", command: command)
    #expect(try Self.result(from: Self.look(.failing, status: "exited"), to: now).state == state)
  }

  @Test(
    arguments: [
      ("curl -f localhost:8000 || exit 1", ProofResult.State.recovered), (nil, .harmed),
      ("exit 0", .harmed), ("curl -f localhost || true", .harmed),
      ("echo ruok | nc app 2181", .recovered),
    ] as [(String?, ProofResult.State)])
  func aFailedHealthCheckHasToPass(check: String?, state: ProofResult.State) throws {
    let before = try Self.look(.failing, check: "curl -f localhost")
    let now = try Self.look(.healthy, check: check, hasBanner: true)
    #expect(try Self.result(from: before, to: now).state == state)
  }

  @Test(arguments: [
    ([200], "Still succeeds: GET /2."),
    ([], "Worked before the change, and not requested since: GET /2."),
    ([404], "Worked before the change, and not requested since: GET /2."),
    ([404, 404], "Succeeded before the change, and fails now: GET /2."),
    ([500], "Succeeded before the change, and fails now: GET /2."),
  ])
  func theResultSaysWhatWasSeenOfOtherRoutes(statuses: [Int], sentence: String) throws {
    let before = try Self.look(.failing, answers: [(2, 200), (1, 500)])
    let now = try Self.look(.healthy, answers: [(1, 200)] + statuses.map { status in (2, status) })
    #expect(try Self.result(from: before, to: now).sentences.contains(sentence))
  }

  @Test(arguments: [(3, ProofResult.State.untried), (40, .recovered)])
  func aRouteThatFailedInPartNeedsManySuccesses(count: Int, state: ProofResult.State) throws {
    let before = try Self.look(.failing, answers: (0..<40).map { (1, $0 % 4 == 0 ? 500 : 200) })
    let now = try Self.look(.healthy, answers: Array(repeating: (1, 200), count: count))
    #expect(try Self.result(from: before, to: now).state == state)
  }

  /// The requests come at the seconds 1 to 3, and the service has last started at 2.6.
  @Test(arguments: [
    ("app.py", 2.5, ProofResult.State.recovered), ("app.py", 0.5, .untried),
    ("app.py", 2.8, .untried), ("index.php", 2.8, .recovered),
  ])
  func successesOfEarlierCodeDoNotMakeAFailureIntermittent(
    path: String, second: Double, state: ProofResult.State
  ) throws {
    var before = try Self.look(.failing, answers: [(1, 500), (1, 200), (1, 500)])
    before.containers[0].state.started = Timestamp(nanoseconds: 2_600_000_000)
    let saved = Timestamp(nanoseconds: Int64(second * 1e9))
    before.savedFiles = ["app": [Workspace.File(path: path, role: .mounted, saved: saved)]]
    let now = try Self.look(.healthy, answers: [(1, 200)])
    #expect(try Self.result(from: before, to: now).state == state)
  }

  /// The same look, in which only a proxy logs the requests.
  private static func behindProxy(_ look: FixDiagnosis, isConnected: Bool) -> FixDiagnosis {
    var look = look
    var proxy = ServiceStatus(name: "proxy", state: .healthy, reason: "", since: nil)
    proxy.dependsOn = isConnected ? ["app"] : []
    look.assessment.services.append(proxy)
    look.activities = ["proxy": look.activities["app"] ?? Activity()]
    look.requests = RecentRequest.all(of: "proxy", in: look.activities["proxy"] ?? Activity())
    return look
  }

  private static func resultOfPatch(from before: FixDiagnosis, to now: FixDiagnosis) -> ProofResult
  {
    var remedy = FakeRepairSite.remedy("a")
    remedy.author = .patch
    return RepairProof(of: remedy, before: before).result(
      in: now, since: change, settled: change, after: 60, isConfirmed: true)
  }

  @Test(arguments: [true, false])
  func aRouteThatOnlyAProxyLogsIsListedAsUnchecked(isConnected: Bool) throws {
    let before = Self.behindProxy(
      try Self.look(.failing, answers: [(2, 200)]), isConnected: isConnected)
    let now = Self.behindProxy(try Self.look(.healthy), isConnected: isConnected)
    let sentences = Self.resultOfPatch(from: before, to: now).sentences
    #expect(
      sentences.contains("Worked before the change, and not requested since: GET /2.")
        == isConnected)
  }

  @Test func theRoutesOfACrashedServiceAreListedAsUnchecked() throws {
    let before = try Self.look(.failing, status: "exited", answers: [(2, 200)])
    #expect(Self.resultOfPatch(from: before, to: try Self.look(.healthy)).hasUncheckedRoutes)
  }

  @Test func aCrashInBetweenDoesNotClearTheFailedRoute() throws {
    let remedy = FakeRepairSite.remedy("a")
    var proof = RepairProof(of: remedy, before: try Self.look(.failing, answers: [(1, 500)]))
    proof.add(RepairProof(of: remedy, before: try Self.look(.failing, status: "exited")))
    let now = try Self.look(.healthy, answers: [(2, 200)])
    let result = proof.result(in: now, since: Self.change, settled: Self.change, after: 60)
    #expect(result.sentences == ["Not tried again: GET /1."])
  }

  @Test func aDeletedRouteHasNotRecovered() throws {
    let before = try Self.look(.failing, answers: [(2, 200), (1, 500), (2, 500)])
    let now = try Self.look(.healthy, answers: [(1, 200), (2, 404)])
    let result = try Self.result(from: before, to: now)
    #expect(result.state == .untried && result.sentences[0].hasSuffix("GET /2 500 → 404."))
  }

  @Test(arguments: [
    ("RUN npm ci && npm run build", false), ("RUN npm ci\nRUN npm run build", false),
    ("RUN npm ci", true), ("RUN npm ci && npm run biuld || true", true),
  ])
  func aBuildWithoutItsStepProvesNothing(after: String, skips: Bool) {
    var remedy = FakeRepairSite.remedy("").replacingActions(by: .build) { _ in true }
    let before = Array("RUN npm ci \\\n && npm run biuld".utf8)
    remedy.files = [.init(path: "Dockerfile", before: before, after: Array(after.utf8))]
    #expect(remedy.skipsBuildStep == skips)
  }

  @Test(arguments: [
    (Workspace.File.Role.built, Int64(-20), SavedEdit.State.deployed), (.built, -5, .needsBuild),
    (.mounted, -5, .deployed), (.mounted, 5, .mounted), (.settings, 5, .needsRecreation),
  ])
  func anEditIsDeployedByWhatFollowsIt(
    role: Workspace.File.Role, second: Int64, state: SavedEdit.State
  ) throws {
    var known = Workspace.Service()
    known.imageTime = Self.change.adding(seconds: -10)
    known.files = [
      Workspace.File(path: "a", role: role, saved: Self.change.adding(seconds: second))
    ]
    var workspace = Workspace(folder: "")
    workspace.services["app"] = known
    let edits = SavedEdit.all(
      since: Timestamp(nanoseconds: 0), in: workspace, try Self.look(.healthy).containers)
    #expect(edits.map(\.state) == [state])
  }
}
