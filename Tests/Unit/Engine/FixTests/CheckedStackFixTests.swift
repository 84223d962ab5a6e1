@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// From the files of a bundle to the script, with the shipped causes.
struct CheckedStackFixTests {
  private static func script(_ files: [String: String]) throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    for (path, text) in files { try folder.write("stack/" + path, text) }
    let terminal = Terminal(
      environment: ["LOGTRIAGE_DOCKER": "/no/such/docker"], outputIsTerminal: false)
    return FixCommand.run(
      arguments: [folder.path + "/stack"],
      CommandContext(terminal: terminal, readFile: CommandLineProgram.readFile)
    ).output
  }

  @Test(arguments: [(3000, true), (80, false)])
  func aPublishedPortIsLedToTheSocketThatACheckSaw(listening: Int, isEdited: Bool) throws {
    let script = try Self.script([
      "compose.yaml": "services:\n  api:\n    image: api\n    ports:\n      - 8080:80\n",
      "logs/api.log": "2026-01-02T03:04:05Z hello\n",
      "inspect.json": """
      [{"Id": "a", "Name": "/shop-api-1", "RestartCount": 0,
        "State": {"Status": "running", "Running": true, "StartedAt": "2026-01-02T03:04:00Z"},
        "Config": {"Image": "api", "Labels": {"com.docker.compose.service": "api"}},
        "HostConfig": {"PortBindings": {"80/tcp": [{"HostIp": "", "HostPort": "8080"}]}},
        "NetworkSettings": {"Ports": {"80/tcp": [{"HostIp": "0.0.0.0", "HostPort": "8080"}]}}}]
      """,
      "checks.json": """
      {"schema": "logtriage.checks/1", "containers": [{"container": "shop-api-1", "paths": {},
        "uptimeSeconds": 60, "listeners": [{"scope": "all", "port": \(listening)}]}]}
      """,
    ])
    #expect(script.contains("[docker/published-port-wrong]") == isEdited, "\(script)")
    #expect(script.contains("+      - 8080:3000") == isEdited)
  }

  @Test(arguments: [(400, true), (401, false)])
  func requestsAnsweredWith400PointToTheAllowedHosts(status: Int, isEdited: Bool) throws {
    let script = try Self.script([
      "compose.yaml": """
      services:
        app: {image: app, environment: {ALLOWED_HOSTS: shop.test}}
        job: {image: job, environment: {API_URL: 'http://app:8000'}}

      """,
      "logs/app.log": (10..<40).map {
        "10.0.0.2 - - [02/Jan/2026:03:04:\($0) +0000] \"GET /a HTTP/1.1\" \(status) 143\n"
      }.joined(),
    ])
    #expect(script.contains("shop.test,app") == isEdited, "\(script)")
  }

  @Test(arguments: [("", "Permission denied", "chown"), (":ro", "Read-only file system", "+  ")])
  func onlyTheMountOfThePathDecidesTheStep(mode: String, error: String, step: String) throws {
    let script = try Self.script([
      "compose.yaml": """
      services:
        db:
          image: postgres:16
          volumes:
            - ./a.conf:/a.conf:ro
            - data:/var/lib/postgresql/data\(mode)
        other: {image: other, read_only: true}
      volumes: {data: }

      """,
      "logs/db.log": "2026-01-02 03:04:05.000 UTC [1] FATAL:  could not create directory "
        + "\"/var/lib/postgresql/data/base\": \(error)\n",
    ])
    #expect(script.contains(step) && !script.contains("root file system (/)"), "\(script)")
  }
}
