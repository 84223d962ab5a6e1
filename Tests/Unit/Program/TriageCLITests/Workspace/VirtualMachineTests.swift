@testable import Remedies
@testable import TriageCLI
import Testing

/// Reports on Docker Desktop, OrbStack, Colima and WSL, from recorded answers in a made project.
struct VirtualMachineTests {
  typealias Engine = RecordedAnswers.Engine

  private static func project(
    _ engine: Engine, _ setting: String = "init: true", image: String = "shop:1"
  ) throws -> MadeProject {
    let project = try MadeProject("services:\n  api:\n    image: \(image)\n    \(setting)")
    try project.answer("info", engine.info)
    return project
  }

  /// A project whose only service mounts `./source`, and has failed.
  private static func failed(
    on engine: Engine, target: String, isFile: Bool, image: String = "shop:1", error: String = "",
    log: String = ""
  ) throws -> MadeProject {
    let project = try project(engine, "volumes: [./source:\(target)]", image: image)
    if isFile { try project.save("source", "a=1\n") }
    try project.add(
      "api", image: image, exit: 1, error: error,
      mount:
        #"{"Type":"bind","Source":"\#(project.path)/source","Destination":"\#(target)","RW":true}"#,
      log: log)
    return project
  }

  private static func causes(_ project: MadeProject) throws -> [String] {
    try project.json("causes").compactMap { $0["id"] as? String }
  }

  @Test func `What OrbStack puts into a container is no data`() {
    let changes = ContainerChanges(RecordedAnswers.orbStackDiff)
    #expect(changes.possibleData(beside: []) == ["/root/test.txt"])
  }

  @Test(arguments: Engine.allCases)
  func `The host's name is a risk only where it is not defined`(engine: Engine) throws {
    let project = try Self.project(engine, "environment: [DB_HOST=host.docker.internal]")
    try project.add("api", variables: ["DB_HOST=host.docker.internal"])
    #expect(project.report("--json").contains("compose/host-docker-internal") == (engine == .linux))
  }

  @Test(arguments: Engine.allCases)
  func `Only a virtual machine has a disk of its own`(engine: Engine) throws {
    let project = try Self.project(engine)
    try project.add("api", exit: 1, log: "OSError: [Errno 28] No space left on device")
    #expect(project.report().contains("disk of the virtual machine") == (engine != .linux))
  }

  @Test(
    arguments: [
      (.desktop, ["its settings"]), (.orbStack, ["its settings"]), (.desktopOnWSL, [".wslconfig"]),
      (.colima, ["colima start --edit"]), (.linux, []),
    ] as [(Engine, [String])])
  func `The report says where the machine's memory is set`(engine: Engine, places: [String]) throws
  {
    let project = try Self.project(engine)
    try project.add("api", exit: 1, log: "fatal error: runtime: out of memory")
    let report = project.report()
    #expect(
      ["its settings", ".wslconfig", "colima start --edit"].filter(report.contains) == places)
  }

  // MARK: Mounts

  private static let advice = ["File sharing", "Files and Folders", "mounts the file again"]
  static let failedStarts: [(Engine, String, [String])] = [
    (.desktop, RecordedAnswers.notShared, ["File sharing"]),
    (.desktop, RecordedAnswers.privacyOnDesktop, ["Files and Folders"]),
    (.orbStack, RecordedAnswers.privacyOnOrbStack, ["Files and Folders"]),
    (.desktopOnWSL, RecordedAnswers.replacedFile, ["mounts the file again"]),
    (.desktop, RecordedAnswers.deniedOnWindows, []),
  ]

  @Test(arguments: failedStarts)
  func `A failed mount has its own repair`(engine: Engine, error: String, advice: [String]) throws {
    let project = try Self.project(engine)
    try project.add("api", error: error, log: "")
    let report = project.report()
    #expect(Self.advice.filter(report.contains) == advice, "\(report)")
  }

  @Test(arguments: failedStarts, [" Container shop-api-1  Starting\n", "docker: "])
  func `The output of a failed start gives that repair once`(
    start: (Engine, String, [String]), before: String
  )
    throws
  {
    let (_, error, advice) = start
    var stack = MadeStack()
    stack.files["up.txt"] =
      "\(before)Error response from daemon: \(error)\n"
    let report = try stack.report()
    #expect(report.ranges(of: "FAULTY").count == 1, "\(report)")
    #expect(Self.advice.filter(report.contains) == advice, "\(report)")
  }

  @Test(
    arguments: [
      (.desktopOnWSL, true, "docker/mount-stale"), (.desktopOnWSL, false, nil),
      (.colima, true, "docker/mount-not-shared"), (.colima, false, nil),
      (.linux, true, nil),
    ] as [(Engine, Bool, String?)], [true, false])
  func `A file that only the machine takes for a folder is not missing`(
    site: (engine: Engine, isFile: Bool, cause: String?), starts: Bool
  ) throws {
    let target = starts ? "/tmp/test" : "/etc/ssl/certs/local.crt"
    let source = site.engine == .desktopOnWSL ? RecordedAnswers.stagedSource : "/srv/shop/source"
    let project = try Self.failed(
      on: site.engine, target: target, isFile: site.isFile,
      error: starts ? "" : RecordedAnswers.notADirectory(source, at: target),
      log: starts ? RecordedAnswers.folderForFile : "")
    let missing = starts ? "failure/file-missing" : "docker/bind-source-missing"
    #expect(try Self.causes(project).first == site.cause ?? missing, "\(project.report())")
  }

  @Test(
    arguments: [
      (.colima, "main.py", 0, true), (.colima, "other.py", 0, false),
      (.colima, "main.py", 300, false), (.desktop, "main.py", 0, false),
      (.linux, "main.py", 0, false),
    ] as [(Engine, String, Int, Bool)],
    [("/code", "docker/mounted-file-missing"), ("/app", "docker/mount-hides-files")])
  func `A folder is not shared if the program missed a file that was in it`(
    site: (Engine, String, Int, Bool), mount: (target: String, causeIfShared: String)
  ) throws {
    let (engine, file, saved, isUnshared) = site
    let project = try Self.failed(
      on: engine, target: mount.target, isFile: false,
      log: "python3: can't open file '\(mount.target)/main.py': [Errno 2] No such file or directory"
    )
    try project.save("source/" + file, "print(1)\n", at: saved)
    for number in 1...10 { try project.save("source/newer\(number).py", "pass\n", at: 50) }
    let cause = isUnshared ? "docker/mount-not-shared" : mount.causeIfShared
    #expect(try Self.causes(project).first == cause, "\(project.report())")
  }

  /// From moby/moby#41824.
  @Test func `A file over a folder of the image is no fault of the machine`() throws {
    let target = "/usr/local/apache2/htdocs"
    let project = try Self.failed(
      on: .desktopOnWSL, target: target, isFile: true,
      error: RecordedAnswers.notADirectory(RecordedAnswers.stagedSource, at: target))
    #expect(try Self.causes(project) == ["docker/bind-source-missing"])
  }

  @Test(arguments: [Engine.colima, .linux], RecordedAnswers.failedChowns)
  func `Root's failed chown is not repeated in a shared folder`(
    engine: Engine, failure: (image: String, target: String, log: String)
  ) throws {
    let report = try Self.failed(
      on: engine, target: failure.target, isFile: false, image: failure.image, log: failure.log
    ).report()
    #expect(report.contains("into a named volume") == (engine == .colima), "\(report)")
  }

  @Test func `A read-only file system needs no named volume`() throws {
    let report = try Self.failed(
      on: .colima, target: "/data", isFile: false, image: "redis:7",
      log: "chown: changing ownership of '/data': Read-only file system"
    ).report()
    #expect(!report.contains("into a named volume"), "\(report)")
  }
}
