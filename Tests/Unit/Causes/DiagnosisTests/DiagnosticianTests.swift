import Findings
import Health
import Incidents
import Testing

@testable import Diagnosis

struct DiagnosticianTests {
  private static func cause(_ id: String, _ text: String) throws -> Cause {
    try CauseFile.read(Array(("title: \(id)\n" + text).utf8), id: id, path: "\(id).yaml")
  }

  private static func finding(
    _ id: String, _ kind: Finding.Kind = .log, _ severity: Severity = .error,
    service: String = "a", at second: Int64? = nil
  ) -> Finding {
    let time = second.map { Timestamp(nanoseconds: $0 * 1_000_000_000) }
    return Finding(
      id: id, kind: kind, severity: severity, title: id, subject: .service(service),
      samples: [Evidence(source: "\(service).log", line: 1, time: time, text: id)])
  }

  private static func assess(
    _ causes: [Cause], _ findings: [Finding], inputs: Set<String> = ["logs"],
    products: [String: [SoftwareVersion]] = [:], endings: [String: [String]] = [:],
    health: StackHealth = StackHealth()
  ) -> Assessment {
    var base = EvidenceBase(findings: FindingSet(findings), products: products, inputs: inputs)
    base.ended = FindingSet(findings.filter(ResolutionRules(findings, rules: endings).isOver))
    base.health = health
    return Diagnostician(CauseLibrary(causes)).assess(base)
  }

  private static func disk() throws -> Cause {
    try cause(
      "disk/full",
      """
      evidence:
        - {finding: log/no-space, strength: always, leak: specific}
        - {finding: container/volume-full, strength: always, leak: specific}
      leads-to: [db/down]
      """)
  }

  private static func down() throws -> Cause {
    try cause(
      "db/down",
      """
      evidence:
        - {finding: app/refused, strength: always, leak: uncommon}
        - {finding: container/not-running, strength: usually, leak: specific}
      """)
  }

  /// Services whose containers have ended with a status, or run where it is nil.
  private static func health(_ statuses: [String: Int?]) -> StackHealth {
    let timelines = statuses.map { name, status in
      var timeline = ServiceTimeline(name)
      timeline.container = ContainerTimeline(status == nil ? .running : .exited)
      timeline.container?.exitCode = status ?? 0
      return timeline
    }
    return StackHealth(of: timelines, now: nil)
  }

  private static func weak() throws -> Cause {
    try cause("x", "evidence: [{finding: f, expected: true}]")
  }

  @Test func aFaultWhoseCauseIsOnlyPossibleIsNotNamedAsIfItWereSure() throws {
    let result = Self.assess([try Self.weak()], [Self.finding("f")], health: Self.health(["a": 1]))
    #expect(result.verdict == .faulty)
    #expect(
      result.summary == "a has crashed: exit status 1. No known cause explains this evidence.")
  }

  @Test(arguments: [("a", Confidence.confirmed), ("b", .likely)])
  func theEvidenceOfTwoIncidentsDoesNotAddUp(full: String, confidence: Confidence) throws {
    let findings = [
      Self.finding("log/no-space"),
      Self.finding("container/volume-full", .container, service: full),
    ]
    let result = Self.assess([try Self.disk()], findings, health: Self.health(["a": 1, "b": 1]))
    #expect(result.causes.first?.confidence == confidence)
    #expect(result.causes.first?.service == "a")
  }

  @Test(arguments: [(Finding.Kind.compose, Assessment.Verdict.healthy), (.api, .faulty)])
  func aSettingAloneProvesNoFaultOfARunningService(kind: Finding.Kind, verdict: Assessment.Verdict)
    throws
  {
    let cause = try Self.cause("x", "evidence: [{finding: f, strength: always, leak: specific}]")
    let result = Self.assess([cause], [Self.finding("f", kind)], health: Self.health(["a": nil]))
    #expect(result.verdict == verdict)
  }

  // MARK: Counting

  @Test(arguments: [(["f"], Confidence.possible), (["f", "f"], .possible), (["f", "g"], .likely)])
  func twoDifferentFindingsMakeACauseLikely(ids: [String], confidence: Confidence) throws {
    let cause = try Self.cause("x", "evidence: [{finding: f, expected: true}, g]")
    let findings = ids.enumerated().map { Self.finding($1, service: "s\($0)") }
    #expect(Self.assess([cause], findings).causes.map(\.confidence) == [confidence])
  }

  @Test func absenceCountsOnlyWhereItWouldHaveBeenSeen() throws {
    let findings = [Self.finding("log/no-space")]
    let logsOnly = Self.assess([try Self.disk()], findings, inputs: ["logs"])
    let inspected = Self.assess([try Self.disk()], findings, inputs: ["logs", "inspect"])
    #expect(logsOnly.causes.map(\.confidence) == [.likely])
    #expect(inspected.causes.map(\.confidence) == [.possible])
    #expect(inspected.causes.first?.absent == ["container/volume-full"])
  }

  @Test func aSettingCountsOnceThoughFileAndEngineStateIt() throws {
    let cause = try Self.cause(
      "x", "evidence: [{finding: f, counts: 0, expected: true}, compose/user, container/user-set]")
    let findings = [
      Self.finding("f"), Self.finding("compose/user", .compose),
      Self.finding("container/user-set", .container),
    ]
    #expect(Self.assess([cause], findings).causes.map(\.confidence) == [.possible])
  }

  @Test(arguments: [true, false])
  func aRiskIsTheCauseOfACrashOnlyWithALineOfItsKind(isLogged: Bool) throws {
    let cause = try Self.cause(
      "x", "evidence: [{finding: compose/x, decisive: true}, container/crashes, f]")
    let findings =
      [Self.finding("compose/x", .compose), Self.finding("container/crashes", .container)]
      + (isLogged ? [Self.finding("f")] : [])
    let result = Self.assess([cause], findings, health: Self.health(["a": 1]))
    #expect(result.causes.map(\.id) == (isLogged ? ["x"] : []))
  }

  @Test(arguments: [
    ("check/data-not-writable", Assessment.Verdict.faulty), ("container/shared-volume", .healthy),
    ("container/stop-timeout", .healthy),
  ])
  func onlyAProofOpensAnIncident(id: String, verdict: Assessment.Verdict) throws {
    let cause = try Self.cause("x", "evidence: [{finding: \(id), decisive: true}]")
    let findings = [Self.finding(id, .container, .warning)]
    #expect(Self.assess([cause], findings, health: Self.health(["a": nil])).verdict == verdict)
  }

  @Test func weakEvidenceLeavesTheCauseUnknown() throws {
    let cause = try Self.cause(
      "x", "prior: rare\nevidence: [{finding: f, strength: sometimes, leak: common}]")
    let result = Self.assess([cause], [Self.finding("f")])
    #expect(result.causes.isEmpty)
    #expect(result.verdict == .unknown)
  }

  // MARK: Bands

  @Test(
    arguments: [
      (["log/no-space"], Confidence.likely),
      (["log/no-space", "container/volume-full"], .confirmed),
    ])
  func confirmedNeedsTwoKindsOfEvidence(ids: [String], confidence: Confidence) throws {
    let findings = ids.map { Self.finding($0, $0.hasPrefix("container") ? .container : .log) }
    let result = Self.assess([try Self.disk()], findings)
    #expect(result.causes.first?.confidence == confidence)
  }

  @Test func aDecisiveFindingMakesItLikely() throws {
    let cause = try Self.cause(
      "x",
      """
      prior: rare
      evidence:
        - {finding: f, strength: sometimes, decisive: true, leak: common}
      """)
    #expect(Self.assess([cause], [Self.finding("f")]).causes.first?.confidence == .likely)
  }

  // MARK: Several causes

  @Test func twoIndependentFaultsAreBothNamed() throws {
    let auth = try Self.cause(
      "db/auth", "evidence: [{finding: log/password, strength: always, leak: specific}]")
    let findings = [Self.finding("log/no-space"), Self.finding("log/password", service: "b")]
    let result = Self.assess([try Self.disk(), auth], findings)
    #expect(Set(result.causes.map(\.id)) == ["disk/full", "db/auth"])
  }

  @Test func aConsequenceIsNotNamedBesideItsCause() throws {
    let findings = [
      Self.finding("log/no-space"), Self.finding("app/refused", service: "b"),
      Self.finding("container/not-running", .container),
    ]
    let result = Self.assess([try Self.disk(), try Self.down()], findings)
    #expect(result.causes.map(\.id) == ["disk/full"])
    #expect(result.causes.first?.leadsTo == ["db/down"])
  }

  @Test func theConsequenceIsTheAnswerWhereItsCauseShowsNothing() throws {
    let findings = [
      Self.finding("app/refused", service: "b"), Self.finding("container/not-running", .container),
    ]
    #expect(
      Self.assess([try Self.disk(), try Self.down()], findings).causes.map(\.id) == ["db/down"])
  }

  @Test func aLastResortGivesWayToAnyOtherCause() throws {
    let unknown = try Self.cause(
      "app/error",
      "last-resort: true\nevidence: [{finding: log/crash, strength: always, leak: specific}]")
    let crash = Self.finding("log/crash", service: "b")
    #expect(Self.assess([try Self.disk(), unknown], [crash]).causes.map(\.id) == ["app/error"])
    let both = Self.assess([try Self.disk(), unknown], [crash, Self.finding("log/no-space")])
    #expect(both.causes.map(\.id) == ["disk/full"])
  }

  // MARK: What excludes and what ends

  @Test func aRefutedCauseIsRuledOutWithTheReason() throws {
    let cause = try Self.cause(
      "x",
      """
      evidence: [{finding: f, strength: always, leak: specific}]
      refuted-by: [{finding: g, because: the leader is there}]
      """)
    let result = Self.assess([cause], [Self.finding("f"), Self.finding("g", .api, .info)])
    #expect(result.causes.isEmpty)
    #expect(result.ruledOut.map(\.because) == ["the leader is there"])
  }

  @Test func everyGroupOfRequirementsMustBeMet() throws {
    let cause = try Self.cause(
      "x", "evidence: [{finding: f, strength: always, leak: specific}]\nrequires: [[f], [g, h]]")
    #expect(Self.assess([cause], [Self.finding("f")]).causes.isEmpty)
    let met = Self.assess([cause], [Self.finding("f"), Self.finding("h", .log, .neutral)])
    #expect(met.causes.map(\.id) == ["x"])
  }

  @Test(arguments: [(10, 20, Assessment.Verdict.recovered), (20, 10, .faulty)])
  func aLaterLineOfTheSameServiceEndsAFault(
    fault: Int64, recovery: Int64, verdict: Assessment.Verdict
  ) throws {
    let result = Self.assess(
      [try Self.disk()],
      [
        Self.finding("log/no-space", at: fault),
        Self.finding("log/ready", .log, .info, at: recovery),
      ],
      endings: ["log/ready": ["log/no-space"]])
    #expect(result.verdict == verdict)
    #expect(result.recovered.map(\.cause.id) == (verdict == .recovered ? ["disk/full"] : []))
  }

  @Test func aLineOfAnotherServiceEndsNothing() throws {
    let result = Self.assess(
      [try Self.disk()],
      [
        Self.finding("log/no-space", at: 10),
        Self.finding("log/ready", .log, .info, service: "b", at: 20),
      ], endings: ["log/ready": ["log/no-space"]])
    #expect(result.verdict == .faulty)
  }

  @Test func aWrongSettingWithoutAFailureIsARisk() throws {
    let cause = try Self.cause(
      "x",
      """
      evidence: [{finding: log/f, strength: always, leak: specific}]
      requires: [log/f]
      risk-when: [{finding: compose/x, explanation: it is fragile}]
      """)
    let result = Self.assess(
      [cause], [Self.finding("compose/x", .compose, .warning)], health: Self.health(["a": nil]))
    #expect(result.verdict == .healthy)
    #expect(result.risks.map(\.explanation) == ["it is fragile"])
  }

  @Test func nothingFoundIsHealthyAndNothingReadIsUnknown() {
    #expect(Self.assess([], [], health: Self.health(["a": nil])).verdict == .healthy)
    #expect(Self.assess([], [], inputs: []).verdict == .unknown)
  }

  // MARK: Versions

  @Test(arguments: [("1.31.0", 1), ("1.36.0", 0)])
  func aLinkOfOtherVersionsDoesNotCount(version: String, causes: Int) throws {
    let cause = try Self.cause(
      "x", "evidence: [{finding: db/f, strength: always, leak: specific, versions: \"<1.32\"}]")
    let result = Self.assess(
      [cause], [Self.finding("db/f")],
      products: ["db": [SoftwareVersion(version)].compactMap { $0 }])
    #expect(result.causes.count == causes)
  }
}
