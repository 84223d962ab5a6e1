@testable import Docker
import Findings
import Testing

/// What current versions of compose and the engine write.
struct CurrentEngineTests {
  @Test(
    arguments: [
      (
        #"service "migrate" didn't complete successfully: exit 1"#,
        StartFailure(name: "start-dependency-failed"), "migrate"
      ),
      (
        #" Container job-migrate-1 Error service "migrate" didn't complete successfully: exit 1"#,
        StartFailure(name: "start-dependency-failed"), "migrate"
      ),
      (
        #"service "api" pre_start[0] exited with code 3"#, StartFailure(name: "start-hook-failed"),
        "api"
      ),
      ("api hook exited with status 1", StartFailure(name: "start-hook-failed"), "api"),
      (
        #"environment variable "KEY" required by secret "shop_key" is not set"#,
        StartFailure(name: "start-secret-unset"), ""
      ),
      (#"external volume "data" not found"#, .volumeMissing, ""),
      (
        #"Error response from daemon: failed to resolve reference "docker.io/library/nginx:x": "#
          + "docker.io/library/nginx:x: not found", .imageMissing, ""
      ),
      (
        #"Error response from daemon: failed to resolve reference "r.test/a:1": failed to do "#
          + "request: dial tcp: lookup r.test: no such host", .other, ""
      ),
    ] as [(String, StartFailure, String)])
  func `An error of compose is a start failure`(line: String, failure: StartFailure, name: String) {
    let message = EngineMessage.list(output: Array(line.utf8)).first
    #expect(message?.meaning == .failure(failure))
    #expect(message?.name == name)
  }

  @Test(arguments: [
    #"optional dependency "migrate" didn't complete successfully: exit 1"#,
    #"app-1  | service "mail" didn't complete successfully: exit 1"#, " Image nginx Pulling",
  ])
  func `A line that stops no start is none`(line: String) {
    #expect(EngineMessage.list(output: Array(line.utf8)).isEmpty)
  }

  @Test(arguments: ["/srv/shop", "/srv/a,b", "/srv/Smith, Jones/x=1"])
  func `A project folder may have commas`(folder: String) {
    let labels =
      "com.docker.compose.project.working_dir=\(folder),desktop.docker.io/binds/0/Source=/x,"
      + "com.docker.compose.project=shop"
    let listed = ListedContainer.list(Array(#"{"ID":"a1","Names":"a","Labels":"\#(labels)"}"#.utf8))
    #expect(listed.first?.folder == folder && listed.first?.project == "shop")
  }

  @Test(arguments: [
    (#"{"8080/tcp":[{"HostIp":"0.0.0.0","HostPort":"49153"}]}"#, "", ["49153"]),
    ("{}", "8081", ["8081"]), ("{}", "8081-8090", []), ("{}", "0", []),
  ])
  func `The port that the engine bound goes before the one that was configured for`(
    bound: String, configured: String, ports: [String]
  ) throws {
    let json = """
      {"Id":"a1","State":{"Running":true},"NetworkSettings":{"Ports":\(bound)},
       "HostConfig":{"PortBindings":{"8080/tcp":[{"HostIp":"","HostPort":"\(configured)"}]}}}
      """
    let container = try ContainerInspection.list(json: Array(json.utf8)).first
    #expect(container?.reachablePorts.map(\.hostPort) == ports)
  }

  @Test func `Podman has its own words for a failed start`() {
    let taken = "pasta failed with exit code 1: Failed to bind port 8080 (Address already in use)"
    #expect(StartFailure(taken).values(in: taken) == ["port": ["8080"]])
    #expect(
      StartFailure("crun: executable file `serve` not found in $PATH")
        == StartFailure(name: "start-command-missing"))
  }

  @Test(arguments: [
    ("a/db:1.39.0", "r.test/b/db:1.27.27", ImageChange.older), ("db:pg16", "db:pg15", .older),
    ("db", "db:15", .possiblyOlder), ("db:1.9", "db:1.10", .other), ("db:15", "db:latest", .other),
    ("db:16.4", "db:16-alpine3.20", .other), ("db:9", "cache:7", .other),
  ])
  func `Tags tell an older image`(old: String, new: String, change: ImageChange) {
    #expect(ImageChange(from: old, to: new) == change)
  }

  @Test func `A failed hook is no replica but the reason of a failed start`() throws {
    let json = """
      [{"Name":"/x","State":{"Status":"exited","ExitCode":3},"Config":{"Labels":
         {"com.docker.compose.service":"api","com.docker.compose.hook":"pre_start"}}},
       {"Name":"/api","State":{"Status":"created"},"Config":{"Labels":{"com.docker.compose.service":"api"}}}]
      """
    let own = try ContainerInspection.list(json: Array(json.utf8)).filter { !$0.isOneOff }
    #expect(own.map { StartFailure($0.state.error) } == [StartFailure(name: "start-hook-failed")])
  }

  @Test(arguments: [("2026-01-01T00:05:00Z", true), ("2026-01-09T00:00:00Z", false)])
  func `A memory kill is a fault only while it is recent`(now: String, isFault: Bool) throws {
    let json =
      #"{"Name":"/a","State":{"Running":true,"OOMKilled":true,"StartedAt":"2026-01-01T00:00:00Z"}}"#
    var records = EngineRecords(
      inspections: .init(try ContainerInspection.list(json: Array(json.utf8))))
    records.lastLogTime = Timestamp(rfc3339: now)
    #expect(records.findings().contains { $0.severity == .error } == isFault)
  }
}
