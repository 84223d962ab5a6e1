import Redaction
@testable import TriageCLI
import TestSupport
import Testing

/// A report keeps to the files, volumes and versions that it is about.
@Suite struct OwnStackTests {
  private static func report(_ files: [String: String], _ options: String...) throws -> String {
    let folder = try TemporaryFolder()
    for (name, text) in files { try folder.write(name, text + "\n") }
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path] + options).output
    }
  }

  private static func inspect(_ project: String) -> String {
    """
    [{"Id":"\(project)","Name":"/\(project)-web-1","HostConfig":{},"Config":{"Image":"web",
    "Labels":{"com.docker.compose.project":"\(project)","com.docker.compose.service":"web"}},
    "State":{"Status":"running","Running":true}}]
    """
  }

  @Test(arguments: [("blog", "shop"), ("shop", "blog")])
  func bundlesSideBySideKeepTheirLogs(broken: String, well: String) throws {
    let report = try Self.report([
      "\(broken)/inspect.json": Self.inspect(broken), "\(well)/inspect.json": Self.inspect(well),
      "\(broken)/logs/web.log": "FATAL: zork blorb", "\(well)/logs/web.log": "Server is ready",
    ])
    #expect(report.contains("\(broken)/logs/web.log:1") && !report.contains("\(well)/logs"))
  }

  @Test(arguments: [("{driver_opts: {type: tmpfs, device: tmpfs}}", true), ("{}", false)])
  func aVolumeInMemoryIsWarnedOf(volume: String, isWarned: Bool) throws {
    let compose = """
      services:
        db:
          image: postgres:16
          environment: {POSTGRES_PASSWORD: x}
          volumes: ["data:/var/lib/postgresql/data"]
      volumes:
        data: \(volume)
      """
    let log = "2026-01-01 10:00:00.000 UTC [7] FATAL:  sorry, too many clients already"
    let report = try Self.report(["compose.yaml": compose, "db.log": log], "--json")
    #expect(report.contains("db is on a tmpfs") == isWarned)
  }

  @Test(arguments: [("proxy", true), ("db", false)])
  func aVolumeInMemoryIsNoDangerOfAFixThatLeavesItsServiceAlone(owner: String, isWarned: Bool)
    throws
  {
    let data = { (name: String) in name == owner ? "'data:/var/lib/postgresql/data', " : "" }
    let compose = """
      services:
        proxy:
          image: nginx:1.27
          volumes: [\(data("proxy"))'./site.conf:/etc/nginx/conf.d/default.conf']
        db:
          image: postgres:16
          environment: {POSTGRES_PASSWORD: x}
          volumes: [\(data("db"))'./init:/docker-entrypoint-initdb.d']
      volumes:
        data: {driver_opts: {type: tmpfs, device: tmpfs}}
      """
    let site = "server {\n  location / {\n    proxy_read_timeout 5s;\n  }\n}"
    let line =
      "2026/01/01 10:00:00 [error] 8#8: *17 upstream timed out (110: Connection timed out) while "
      + "reading response header from upstream, client: 10.0.0.1, server: _\n"
    let report = try Self.report(
      ["compose.yaml": compose, "site.conf": site, "proxy.log": line + line + line], "--json")
    #expect(report.contains("Raise proxy_read_timeout"))
    #expect(report.contains("\(owner) is on a tmpfs: a stop") == isWarned)
  }

  @Test func aShortGracePeriodIsQuotedAsWritten() throws {
    let compose = "services:\n  cache: {image: 'redis:7', stop_grace_period: 3s}"
    let report = try Self.report(["compose.yaml": compose], "--json")
    #expect(report.contains("stop_grace_period: 3s"))
  }

  @Test(arguments: [("/srv/store/", true), ("Zq9v/store/", false)])
  func aLongPathIsNoKey(front: String, isShown: Bool) {
    let name = front + "vector73f8bf64node/fKGmqw3I7WTZ/segments/objects/length"
    var redactor = Redactor()
    #expect((redactor.redact(name) == name) == isShown)
  }

  @Test(arguments: [("./a.log", Int32(2)), ("report.txt", 0)])
  func theReportDoesNotOverwriteItsInput(output: String, status: Int32) throws {
    let folder = try TemporaryFolder()
    try folder.write("a.log", "hello\n")
    let (input, output) = (folder.path + "/a.log", folder.path + "/" + output)
    try withExtendedLifetime(folder) {
      #expect(AnalyzeCommand.run(arguments: [input, "-o", output]).status == status)
      let kept = try CommandLineProgram.readFile(input)
      #expect(kept == Array("hello\n".utf8))
    }
  }
}
