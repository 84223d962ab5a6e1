@testable import Docker
import Testing

/// What current versions of compose and the engine write.
struct CurrentEngineTests {
  @Test(
    arguments: [
      (#"service "migrate" didn't complete successfully: exit 1"#, .dependencyFailed, "migrate"),
      (
        #" Container job-migrate-1 Error service "migrate" didn't complete successfully: exit 1"#,
        .dependencyFailed, "migrate"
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
}
