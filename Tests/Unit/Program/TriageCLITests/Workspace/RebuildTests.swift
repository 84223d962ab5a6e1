import Testing

/// `api` was built at second 20, and again at 90 with other versions.
struct RebuildTests {
  private let project: MadeProject

  private static let compose = "services:\n  api:\n    build: .\n    image: shop:1\n"
  private static let served = #"10.0.0.1 - - "GET /items HTTP/1.1" 200 15"#
  private static let old = "Successfully installed till-1.4.0 coin-3.0 web-2.0"
  private static let new = "Successfully installed till-2.0.0 coin-3.1 web-2.1"

  init() throws {
    project = try MadeProject(Self.compose)
    try project.save(
      "Dockerfile", "FROM python:3-slim\nCOPY . /app\nRUN pip install -r requirements.txt\n")
    try project.save("requirements.txt", "web\ntill\nbank\n")
    try project.save("app.py", "import till\n")
    try project.answer("buildx-inspect--inspect", "Name: default\nStatus: running\n")
    try run(image: 1)
  }

  private struct Recorded {
    var second: Int
    /// Nil for a step from the cache.
    var output: String?
    var python = "3.11.9"
    var hasFailed = false
  }

  private static func digest(_ number: Int) -> String {
    "sha256:" + String(repeating: "\(number)", count: 64)
  }

  private func run(image number: Int) throws {
    project.imageID = Self.digest(number)
    try project.answer("images", "shop:1 \(project.imageID)\n")
    try project.answer("image", "\(project.imageID) \"\(project.time(100))\" {}\n")
    project.removeContainers()
  }

  /// The newest first; that one has made the image 1.
  private func record(_ builds: Recorded...) throws {
    var rows = ""
    for (number, build) in zip(1..., builds) {
      rows += """
        {"ref":"a/a/b\(number)","name":"shop","status":"\(build.hasFailed ? "Error" : "Completed")",\
        "created_at":"\(project.time(build.second))"}

        """
      let error =
        #"process \"/bin/sh -c pip install -r requirements.txt\" did not complete successfully: exit code: 1"#
      try project.answer(
        "buildx-history-inspect-b\(number)",
        """
        {"Status":"\(build.hasFailed ? "failed" : "completed")","Context":"\(project.path)",
        "Dockerfile":"Dockerfile","Error":{"Message":"\(error)"},
        "Labels":[{"Name":"com.docker.compose.project","Value":"shop"},
        {"Name":"com.docker.compose.service","Value":"api"}]}
        """)
      let lines = build.output?.split(separator: "\n").map { line in "#5 0.1 \(line)\n" }
      let ending =
        build.hasFailed
        ? "#5 ERROR: \(error.replacing("\\", with: ""))"
        : "#6 writing image \(Self.digest(number)) done"
      try project.answer(
        "buildx-history-logs-b\(number)",
        "#5 [3/3] RUN pip install -r requirements.txt\n\(lines?.joined() ?? "#5 CACHED\n")\(ending)\n"
      )
      try project.answer(
        "buildx-history-inspect-\(Self.digest(number))",
        #"{"config":{"Env":["PYTHON_VERSION=\#(build.python)"]}}"#)
    }
    try project.answer("buildx-history-ls-json", rows)
  }

  private func rebuild(_ output: String = Self.new) throws {
    try record(Recorded(second: 90, output: output), Recorded(second: 20, output: Self.old))
  }

  /// The trace passes through `web`, the application, and then through some packages.
  private func crash(in packages: String..., error: String = "TypeError: no such argument") throws {
    let frames = packages.map { name in
      "  File \"/usr/local/lib/python3.11/site-packages/\(name)/a.py\", line 2, in f\n    f()\n"
    }
    try project.add(
      "api", exit: 1, variables: ["PYTHON_VERSION=3.11.9"],
      log: """
        Traceback (most recent call last):
          File "/usr/local/lib/python3.11/site-packages/web/a.py", line 2, in f
            f()
          File "/app/app.py", line 1, in <module>
            import till
        \(frames.joined())\(error)
        """)
  }

  private var title: String { (try? project.json("causes").first?["title"] as? String) ?? "" }

  @Test func theSuspectIsNamedWithBothVersionsAndPinned() throws {
    try rebuild()
    try crash(in: "till")
    #expect(title.hasPrefix("api has crashed since the rebuild"), "\(title)")
    #expect(title.hasSuffix("which updated till from 1.4.0 to 2.0.0"))
    #expect(project.report("--format", "markdown").contains("+till==1.4.0"))
  }

  @Test(arguments: ["markdown", "html", "prompt"]) func everyFormHasTheVersions(format: String)
    throws
  {
    try rebuild()
    try crash(in: "till", "coin")
    #expect(project.report("--format", format).contains("till from 1.4.0 to 2.0.0"))
  }

  @Test func ofSeveralSuspectsNoneIsClaimed() throws {
    try rebuild()
    try crash(in: "till", "coin")
    #expect(title.hasPrefix("One of 2 updates") && !title.contains("till"), "\(title)")
  }

  @Test func whatANamedPackageNeedsIsSuspectedOnlyIfNoNamedOneChanged() throws {
    try rebuild("Collecting coin>=3 (from bank->-r requirements.txt (line 3))\n" + Self.new)
    try crash(in: "bank")
    #expect(title == "The update of coin from 3.0 to 3.1 broke it")
    project.removeContainers()
    try crash(in: "bank", "till")
    #expect(title.hasSuffix("till from 1.4.0 to 2.0.0"))
  }

  @Test func aPlainWordOfTheMessageNamesNoPackage() throws {
    try rebuild()
    try crash(error: "ValueError: the till has no coin left")
    #expect(!title.contains("update"), "\(title)")
  }

  @Test func aStepFromTheCacheHasTheVersionsOfItsLastRun() throws {
    try record(
      Recorded(second: 90), Recorded(second: 80, output: Self.new), Recorded(second: 30),
      Recorded(second: 20, output: Self.old))
    try crash(in: "till")
    #expect(title.hasSuffix("till from 1.4.0 to 2.0.0"), "\(title)")
  }

  @Test(arguments: [("3.12.1", true), ("3.11.10", false)])
  func onlyARuntimeOfAnotherSeriesIsASuspect(python: String, isBlamed: Bool) throws {
    try record(
      Recorded(second: 90, output: Self.old, python: python), Recorded(second: 20, output: Self.old)
    )
    try crash(error: "ModuleNotFoundError: No module named 'distutils'")
    #expect(title.contains("Python from 3.11.9 to \(python)") == isBlamed, "\(title)")
  }

  @Test func theUsersOwnEditComesFirst() throws {
    try rebuild()
    try project.save("app.py", "import till\n", at: 50)
    try crash(in: "till")
    #expect(!title.contains("till"), "\(title)")
    #expect(project.report().contains("Check your edit of app.py first"))
  }

  @Test func aServerThatIsDownComesFirst() throws {
    try project.save(
      "compose.yaml", Self.compose + "    depends_on: [db]\n  db: {image: 'shop:1'}\n")
    try rebuild()
    try crash(in: "till")
    try project.add("db", exit: 143)
    #expect(!project.report().contains("1.4.0"))
  }

  @Test func anErrorFromBeforeTheRebuildIsNotBlamedOnIt() throws {
    project.remembers = true
    project.advance(by: -1000)
    try run(image: 2)
    try crash(in: "till")
    _ = project.report()
    project.advance(by: 1000)
    try run(image: 1)
    try rebuild()
    try crash(in: "till")
    #expect(!title.contains("till from"), "\(title)")
  }

  @Test func aServiceThatWorksHasNoWordOnUpdates() throws {
    try rebuild()
    try project.add("api", log: Self.served)
    #expect(!project.report().contains("till"))
  }

  @Test(arguments: [(422, true), (404, false)])
  func aRouteThatIsAlwaysRefusedGetsANoteWithoutAVerdict(status: Int, isNoted: Bool) throws {
    try rebuild()
    let refused = String(repeating: "10.0.0.1 - - \"GET /me HTTP/1.1\" \(status) 9\n", count: 6)
    try project.add("api", log: refused + Self.served)
    let report = project.report()
    #expect(report.hasPrefix("HEALTHY") && report.contains("till from") == isNoted, "\(report)")
  }

  @Test(arguments: [
    ("ERROR: Please use till<2.0", true), ("ERROR: 'till' cannot reach its index", false),
  ])
  func aBuildThatFailsSinceAnUpdateCounts(error: String, isBlamed: Bool) throws {
    try record(
      Recorded(second: 9000, output: Self.new + "\n" + error, hasFailed: true),
      Recorded(second: 20, output: Self.old))
    try project.add("api")
    let lead = "api cannot be built since the update of till from 1.4.0 to 2.0.0"
    #expect(title.hasPrefix(lead) == isBlamed && title.hasPrefix("api cannot be built"), "\(title)")
  }

  // MARK: Without versions in the output

  private func install(till version: String) throws {
    let folder = "site-packages/till-\(version).dist-info"
    try project.shell(
      """
      cd ../engine && rm -rf site-packages && mkdir -p \(folder) &&
      printf 'Name: till\\nVersion: \(version)\\n' > \(folder)/METADATA && tar -cf archive site-packages
      """)
  }

  @Test(arguments: [true, false]) func aGoodStateKeepsThePackagesOfAQuietInstaller(wasSeen: Bool)
    throws
  {
    project.remembers = wasSeen
    try run(image: 2)
    try install(till: "1.4.0")
    try project.add("api", variables: ["PYTHON_VERSION=3.11.9"], log: Self.served)
    _ = project.report()
    try run(image: 1)
    try install(till: "2.0.0")
    try crash(
      error: "ImportError: cannot import name 'Drawer' from 'till' (/lib/site-packages/till/a.py)")
    let report = project.report()
    #expect(title.contains("till from 1.4.0 to 2.0.0") == wasSeen, "\(report)")
    #expect(report.contains("Only the present version is known") != wasSeen, "\(report)")
  }
}
