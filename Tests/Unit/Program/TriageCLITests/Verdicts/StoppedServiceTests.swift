import Testing

/// A stack with a stopped service is not healthy, although nothing crashed and nobody complains.
struct StoppedServiceTests {
  private static func stack(web: String = "") -> MadeStack {
    var stack = MadeStack()
    stack.add("api")
    stack.files["compose.yaml"] =
      "services:\n  api:\n    image: shop\n  web:\n    image: shop\n" + web
    return stack
  }

  @Test(arguments: [("always", "FAULTY"), ("no", "HEALTHY")])
  func aStoppedServiceIsAFaultAndAFinishedJobIsNone(restart: String, verdict: String) throws {
    var stack = Self.stack()
    stack.add("web", exit: 0, restart: restart)
    #expect(try stack.verdict() == verdict)
    #expect(
      try stack.report("--verbose").contains("docker compose -p shop start web")
        == (verdict == "FAULTY"))
  }

  @Test(arguments: [true, false]) func theEndOfAnEarlierRunDoesNotDateAPause(isPaused: Bool) throws
  {
    var stack = Self.stack()
    stack.add(
      "web", started: isPaused ? 60 : 0, exit: isPaused ? nil : 143, restart: "always", ended: 50,
      isPaused: isPaused)
    let report = try stack.report()
    #expect(report.contains(":00:50") != isPaused, "\(report)")
  }

  @Test(arguments: [("Listening on http://0.0.0.0:8000", "FAULTY"), ("3 rows copied", "HEALTHY")])
  func aServerThatExitedWithZeroIsAFault(line: String, verdict: String) throws {
    var stack = Self.stack()
    stack.add("web", exit: 0)
    stack.log("web", at: 1, line)
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [(10, "KeyError"), (60, "not running")])
  func stoppingTheWholeStackKeepsAnEarlierFault(firstError: Int, headline: String) throws {
    var stack = MadeStack()
    stack.files = Self.stack(web: "    depends_on: [api]\n").files
    for service in ["api", "web"] {
      stack.add(service, exit: 143, restart: "always", ended: 60)
      stack.log(service, at: 1, "Listening on http://0.0.0.0:8000")
    }
    for second in firstError...60 { stack.log("web", at: second, "KeyError: 'price'") }
    let firstLine = try stack.report().prefix { character in character != "\n" }
    #expect(firstLine.hasPrefix("FAULTY") && firstLine.contains(headline), "\(firstLine)")
  }

  @Test func aServiceOfAProfileMayBeStopped() throws {
    var stack = Self.stack(web: "    profiles: [debug]\n")
    stack.add("web", exit: 0, restart: "always")
    #expect(try stack.verdict() == "HEALTHY")
  }

  @Test(arguments: [("shop", "FAULTY"), ("old", "HEALTHY")])
  func withoutAFileOnlyAProjectThatRunsCounts(project: String, verdict: String) throws {
    var stack = MadeStack()
    stack.add("api")
    stack.add("web", exit: 0, restart: "always", project: project)
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [(false, "FAULTY"), (true, "HEALTHY")])
  func aRemovedServiceIsAFaultUnlessItWasReplaced(isReplaced: Bool, verdict: String) throws {
    var stack = Self.stack()
    if isReplaced { stack.event("create", "web", id: "new", at: 9) }
    stack.event("destroy", "web", id: "old", at: 10)
    #expect(try stack.verdict() == verdict)
  }

  @Test func aServiceThatWasLeftOutOfTheStartIsNoFault() throws {
    var stack = Self.stack()
    stack.event("destroy", "web", id: "old", at: -10)
    #expect(try stack.verdict() == "HEALTHY")
  }

  @Test func whatAKilledServerSaidAtItsStartIsNotTheCause() throws {
    var stack = MadeStack()
    stack.add("cache", image: "redis:7", exit: 137)
    for line in [
      "# Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=1, just started",
      "# Server initialized",
      "# WARNING Memory overcommit must be enabled! Without it, a save may fail",
      "* Ready to accept connections",
    ] {
      stack.log("cache", at: 1, "1:M 01 Jan 2026 10:00:01.000 " + line)
    }
    #expect(try stack.verdict() == "FAULTY")
    #expect(try !stack.report().contains("[failure/"))
  }

  @Test(arguments: [(50, false), (600, true)])
  func withoutEventsAKillIsAStopOnlyBesideAnother(killed: Int, isCrash: Bool) throws {
    var stack = MadeStack()
    let containers: [String] = [("web", 143, 40), ("api", 137, killed)].map { name, code, end in
      """
      {"Id":"\(name)","Name":"/shop-\(name)-1","HostConfig":{},"Config":{"Image":"shop","Labels":
      {"com.docker.compose.service":"\(name)","com.docker.compose.project":"shop"}},
      "State":{"Status":"exited","ExitCode":\(code),"FinishedAt":"\(MadeStack.time(end))"}}
      """
    }
    stack.files["inspect.json"] = "[\(containers.joined(separator: ","))]"
    #expect(try stack.report("--explain", "api").contains("has crashed") == isCrash)
  }
}
