import Testing

/// From saved stacks to services, incidents and causes.
struct IncidentTests {
  private static let denied = #"FATAL:  password authentication failed for user "report""#

  /// A database that refuses a login each second, and an API that has crashed for another reason.
  private static func twoFaults(loginsUntil end: Int = 60) -> MadeStack {
    var stack = MadeStack()
    stack.add("db", image: "postgres:16")
    stack.add("api", exit: 1)
    stack.log("db", at: 1, "LOG:  database system is ready to accept connections")
    for second in 30...end { stack.log("db", at: second, denied) }
    for second in stride(from: end + 1, to: 60, by: 1) {
      stack.log("db", at: second, "LOG:  checkpoint starting: time")
    }
    stack.log("api", at: 60, "ModuleNotFoundError: No module named 'flask'")
    return stack
  }

  private static func causes(_ report: [String: Any]) -> [String] {
    (report["causes"] as? [[String: Any]] ?? []).map { "\($0["id"] ?? "")@\($0["service"] ?? "")" }
  }

  @Test(arguments: [(60, true), (40, false)])
  func onlyWhatGoesOnIsASecondIncident(end: Int, isNamed: Bool) throws {
    let causes = Self.causes(try Self.twoFaults(loginsUntil: end).json())
    #expect(causes == ["app/module-missing@api"] + (isNamed ? ["postgres/auth-failed@db"] : []))
  }

  @Test(arguments: [
    ("postgres/auth-failed", 1), ("postgres/auth-failed@db", 1), ("postgres/auth-failed@api", 2),
  ])
  func anIgnoredCauseIsNoIncident(ignored: String, incidents: Int) throws {
    let report = try Self.twoFaults().json("--ignore", ignored)
    #expect((report["incidents"] as? [Any])?.count == incidents)
  }

  @Test(arguments: [("failure/name-not-resolved", "HEALTHY"), ("failure/tls", "FAULTY")])
  func anIgnoredClassCoversTheSignaturesOfItsLines(id: String, verdict: String) throws {
    var stack = MadeStack()
    stack.add("stats")
    for second in 30...60 {
      stack.log("stats", at: second, "curl: (6) Could not resolve host: telemetry.invalid")
    }
    #expect(try stack.report("--ignore", id).hasPrefix(verdict))
  }

  @Test(arguments: [("container/crashes", true), ("postgres/auth-failed", false)])
  func theComposeFileMayAcceptACrash(id: String, isAccepted: Bool) throws {
    let project = try MadeProject(
      "services:\n  web: {image: 'shop:1'}\n  job: {image: 'shop:1', x-logtriage: {ignore: [\(id)]}}"
    )
    try project.add("web")
    try project.add("job", exit: 1)
    let report = project.report()
    #expect(report.hasPrefix(isAccepted ? "HEALTHY" : "FAULTY"), "\(report)")
    #expect(report.contains("Ignored on request"))
  }

  @Test func anUnknownErrorGetsNoCauseInTheAnswer() throws {
    var stack = MadeStack()
    stack.add("api", exit: 1)
    stack.log("api", at: 1, "ERROR order 17 has no tariff; refusing to ship")
    let causes = try stack.json()["causes"] as? [[String: Any]] ?? []
    #expect(causes.allSatisfy { $0["class"] as? String == "program-bug" })
    #expect(try !stack.report().contains("[failure/"))
  }

  @Test(arguments: [true, false])
  func eventsAreAskedForOnlyWhereAServiceIsDown(isDown: Bool) throws {
    var stack = MadeStack()
    if isDown { stack.add("api", exit: 137) } else { stack.add("api") }
    stack.files["compose.yaml"] = "services:\n  api: {image: shop}\n"
    for second in 30...60 { stack.log("api", at: second, "ERROR E4012 the ledger is behind") }
    #expect(try stack.report().contains("docker events") == isDown)
  }

  @Test(arguments: [(true, "haproxy/check-path-wrong"), (false, "app/upstream-port-wrong")])
  func aServerThatAnswersItsChecksIsNotOnAnotherPort(answers: Bool, cause: String) throws {
    var stack = MadeStack()
    stack.add("lb", image: "haproxy:2.6")
    stack.add("web")
    stack.files["compose.yaml"] =
      "services:\n  lb: {image: haproxy, depends_on: [web]}\n  web: {image: shop}\n"
    stack.log(
      "lb", at: 0, "[WARNING] (8) : Server shop/web is DOWN, reason: Layer4 connection problem")
    stack.log("lb", at: 0, "[ALERT] (8) : backend 'shop' has no server available!")
    for second in 1...60 {
      stack.log("lb", at: second, #"10.0.0.3 - - [01/Jan/2026 10:00:00] "GET / HTTP/1.1" 503 -"#)
      guard answers else { continue }
      stack.log("web", at: second, #"10.0.0.2 - - [01/Jan/2026 10:00:00] "GET /up HTTP/1.0" 404 -"#)
    }
    #expect(Self.causes(try stack.json()).first?.hasPrefix(cause) == true)
  }

  @Test func explainPrintsTheRowsThatDecided() throws {
    let lines = try Self.twoFaults().report("--explain", "db").split(separator: "\n")
    #expect(lines.first?.hasPrefix("db: failing [errors-go-on]") == true)
    #expect(lines.dropFirst().first?.hasPrefix("  current [failing]") == true)
  }
}
