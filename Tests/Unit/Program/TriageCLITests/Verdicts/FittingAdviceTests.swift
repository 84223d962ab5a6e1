import Testing

/// A stack whose service `app` has crashed with some lines; `keys` are further lines of its block.
private func crashed(_ lines: String..., image: String = "shop:1", keys: String = "") -> MadeStack {
  var stack = MadeStack()
  stack.files["compose.yaml"] = "services:\n  app:\n    image: \(image)\n    \(keys)\n"
  stack.add("app", image: image, exit: 1)
  for line in lines { stack.log("app", at: 1, line) }
  return stack
}

struct FittingAdviceTests {
  private let noDriver = "RuntimeError: Found no NVIDIA driver on your system."
  private let noFile = "FATAL open /etc/shop/rules.conf: no such file or directory"

  @Test func aDeviceThatIsPassedGetsACheckAndNoFix() throws {
    let report = try crashed(noDriver, keys: "gpus: all").report()
    #expect(
      report.contains("compose.yaml:4") && report.contains("check:") && !report.contains("fix:"))
  }

  @Test func aDeviceThatIsNotPassedGetsTheFix() throws {
    #expect(try crashed(noDriver).report().contains("gpus: all"))
  }

  @Test func aRefusalElsewhereIsNotBlamedOnLocalhost() throws {
    let report = try crashed("FATAL dial tcp 203.0.113.9:5432: connection refused").report()
    #expect(report.contains("check:") && !report.contains("localhost"))
  }

  @Test(arguments: [("choose a smaller batch size", true), ("delete the data folder", false)])
  func harmlessAdviceOfTheProgramIsPassedOn(advice: String, isShown: Bool) throws {
    let report = try crashed("FATAL flag provided but not defined: -shelves. Please \(advice).")
      .report()
    #expect(report.contains("fix: The message says: Please \(advice)") == isShown)
  }

  @Test(arguments: [("rules.conf", true), ("other.conf", false)])
  func anUnmountedNamesakeIsALostMount(file: String, isLost: Bool) throws {
    var stack = crashed(noFile)
    stack.files[file] = "shelves 4\n"
    #expect(try stack.report().contains("Add ./\(file):/etc/shop/rules.conf:ro") == isLost)
  }

  @Test func aMountStaysWhereTheSettingIsMisspelt() throws {
    var stack = crashed(
      "FATAL open /etc/pantrry/a.conf: no such file or directory",
      keys: "command: -c /etc/pantrry/a.conf\n    volumes: ['./pantry:/etc/pantry']")
    stack.files["pantry/a.conf"] = "shelves 4\n"
    #expect(try !stack.report("--json").contains("./pantry:/etc/pantrry"))
  }

  @Test(arguments: [(81, true), (82, false)])
  func onlyThePortOfTheErrorIsMarked(port: Int, isMarked: Bool) throws {
    let stack = crashed(
      "FATAL listen tcp 0.0.0.0:81: bind: permission denied", keys: "ports: ['\(port):90']")
    #expect(try stack.report().contains("compose.yaml:4") == isMarked)
  }

  @Test(arguments: [
    ("exec /app/shop: exec format error", "platform: linux/arm64"),
    ("FATAL could not resize shared memory segment: No space left on device", "shm_size: 8m"),
    ("FATAL RTNETLINK answers: Operation not permitted", "cap_add: [CHOWN]"),
    (
      "FATAL proxyconnect tcp: dial tcp 10.0.0.9:3128: i/o timeout",
      "environment: {HTTPS_PROXY: 'http://gate.test'}"
    ),
  ])
  func aKeyIsMarkedForItsOwnClassOnly(error: String, key: String) throws {
    #expect(try crashed(error, keys: key).report().contains("compose.yaml:4"))
    #expect(try !crashed(noFile, keys: key).report().contains("compose.yaml:4"))
  }

  @Test func oneRefusalOfTheEngineIsOneIncidentWithoutAFix() throws {
    var stack = MadeStack()
    stack.files["compose-up.txt"] = ["app", "db"].map {
      "ERROR: for \($0)  Cannot start service \($0): no log sink: dial tcp 127.0.0.1:24224: "
        + "connect: connection refused\n"
    }.joined()
    let report = try stack.report()
    #expect(report.contains("Also affected") && !report.contains("fix:"))
  }

  @Test func aTraceOfAnEarlierMistakeIsNotQuoted() throws {
    var stack = crashed()
    for (second, line) in [(1, 9), (60, 3)] {
      stack.log("app", at: second, "Traceback (most recent call last):")
      stack.log("app", at: second, #"  File "/usr/lib/loader.py", line 111, in load"#)
      stack.log("app", at: second, "SyntaxError: unterminated string (detected at line \(line))")
    }
    let report = try stack.report()
    #expect(report.contains("at line 3") && !report.contains("at line 9"))
  }

  @Test(arguments: [true, false])
  func aFileWithARejectedLineIsNotMissing(isRejected: Bool) throws {
    var stack = crashed(
      "Failed to read config file: /etc/shop/a.conf", keys: "volumes: ['./conf:/etc/shop']")
    if isRejected {
      stack.files["conf/a.conf"] = "shelves = 4\nname = \"corner\n"
      for line in [
        "Traceback (most recent call last):", #"  File "/etc/shop/a.conf", line 2"#,
        "SyntaxError: unterminated string literal (detected at line 2)",
      ] {
        stack.log("app", at: 1, line)
      }
    }
    let report = try stack.report("--json")
    #expect(report.contains("setting-invalid") == isRejected && !report.contains("file-missing"))
  }

  @Test(arguments: [("exec format error", false), ("no such file or directory", true)])
  func lineEndingsAreNoAdviceForAnotherCPU(error: String, isAdvised: Bool) throws {
    let report = try crashed("exec /app/start.sh: \(error)").report()
    #expect(report.contains("line end") == isAdvised && (isAdvised || report.contains("platform")))
  }

  @Test func aPathIsNoHost() throws {
    let line = "FATAL GET /orders failed: getaddrinfo: nodename nor servname provided, or not known"
    let report = try crashed(line).report("--json")
    #expect(report.contains("does not resolve") && !report.contains("resolve: /orders"))
  }

  @Test(arguments: [("203.0.113.9", 1), ("203.0.113.10", 2)])
  func clientsOfOneOutsideServerAreOneIncident(address: String, count: Int) throws {
    var stack = MadeStack()
    for (name, host) in [("app", "203.0.113.9"), ("worker", address)] {
      stack.add(name, exit: 1)
      stack.log(name, at: 1, "FATAL dial tcp \(host):5432: connection refused")
    }
    #expect(try (stack.json()["incidents"] as? [Any])?.count == count)
  }

  @Test(arguments: [(80, true), (8080, false)])
  func aHealthCheckIsComparedWithTheLoggedPort(port: Int, isWrong: Bool) throws {
    var stack = MadeStack()
    stack.files["compose.yaml"] =
      "services:\n  web:\n    image: shop:1\n    healthcheck: {test: 'curl localhost:\(port)'}\n"
    stack.log("web", at: 1, "Listening on http://0.0.0.0:8080")
    stack.log("guard", at: 9, "ERROR shop-web-1 was found unhealthy")
    #expect(try stack.report().contains("web listens on 8080") == isWrong)
  }

  @Test(arguments: [("tariffs", true), ("coupons", false)])
  func whatFailedBeforeThePeerWasReadyNeedsARestart(part: String, isEarly: Bool) throws {
    var stack = MadeStack()
    stack.add("app")
    stack.add("rates")
    stack.log("app", at: 1, "ERROR tariffs: dial tcp rates:8000: connect: connection refused")
    stack.log("rates", at: 5, "listening on :8000")
    for second in 100..<120 { stack.log("app", at: second * 2, "ERROR nobody handles '\(part)'") }
    #expect(try stack.report().contains("gave up before rates was ready") == isEarly)
  }
}

struct UpgradeReportTests {
  private static let error = "FATAL unknown option 'shelf_count'"

  @Test(arguments: [
    (["Starting shop v1.4.0", "Starting shop v2.0.1"], true),
    (["Starting shop v1.4.0", error, "Starting shop v2.0.1"], false),
    (["shop 1.4.0 is available", "shop 2.0.1 is available"], false),
    (["Starting shop v2.0.1", "Starting shop v2.0.1"], false),
  ])
  func anotherBannerBeforeANewErrorIsAnUpgrade(lines: [String], isUpgrade: Bool) throws {
    var stack = MadeStack()
    for (second, line) in (lines + [Self.error]).enumerated() {
      stack.log("shop", at: second, line)
    }
    #expect(try stack.report().contains("from 1.4.0 to 2.0.1") == isUpgrade)
  }

  @Test(arguments: [("shop", true), ("shop:stable", true), ("shop:1.4", false)])
  func aFloatingTagIsMarkedBesideAnUnknownOption(image: String, isMarked: Bool) throws {
    #expect(try crashed(Self.error, image: image).report().contains("compose.yaml:3") == isMarked)
  }

  @Test(arguments: [(10, 0, true), (150, 0, false), (10, 150, false)])
  func olderDataShowsAnUpgradeUnlessTheFilesAreNewer(data: Int, saved: Int, isUpgrade: Bool) throws
  {
    let compose = "services:\n  app:\n    image: shop:1\n    volumes: [/data]\n"
    let project = try MadeProject(compose)
    try project.save("compose.yaml", compose, at: saved)
    try project.answer("image", #"[{"Id":"sha256:aa","Created":"\#(project.time(100))"}]"#)
    try project.answer("volume", project.time(data))
    let mount = #"{"Type":"volume","Name":"v","Destination":"/data","RW":true}"#
    try project.add("app", exit: 1, mount: mount, log: Self.error)
    #expect(project.report().contains("compose/image-upgraded") == isUpgrade)
  }
}
