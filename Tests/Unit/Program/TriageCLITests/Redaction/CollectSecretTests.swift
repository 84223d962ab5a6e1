@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// A bundle for a ticket: mounted password files and arguments of commands are hidden in it.
struct CollectSecretTests {
  private static let inspection = """
    [{"Id":"idcache","Name":"/stack-cache-1","RestartCount":0,
      "Path":"redis-server","Args":["--requirepass","Args-Pw4411"],
      "State":{"Status":"running","Running":true,"ExitCode":0,"StartedAt":"2026-01-02T03:04:00Z"},
      "Config":{"Image":"redis:7","Env":["A=1"],
        "Cmd":["redis-server",
          "--requirepass",
          "Args-Pw4411"],
        "Healthcheck":{"Test":["CMD",
          "redis-cli",
          "-a",
          "He4lth-Pw55",
          "ping"]},
        "Labels":{"com.docker.compose.service":"cache","com.docker.compose.project":"stack",
          "com.docker.compose.project.working_dir":"HERE",
          "com.docker.compose.project.config_files":"HERE/compose.yml",
          "proxy.users":"admin:$apr1$H6uskkkW$IgXLP6ewTrSuBkTrqE8wj/"}},
      "HostConfig":{"RestartPolicy":{"Name":"no"}},"Mounts":[],
      "NetworkSettings":{"Networks":{},"Ports":{}}}]
    """

  private static let compose = """
    services:
      cache:
        image: redis:7
        environment: {POSTGRES_PASSWORD_FILE: /etc/word, MODE: fast}
        volumes: ["./secrets/db.txt:/run/secrets/db:ro", "./plain/word:/etc/word", "./app.conf:/app.conf"]
    """

  /// The archive, which is not packed, as one text.
  private static func bundle(_ options: [String] = []) throws -> String {
    let engine = try FakeEngine(["cache": "ready\ntried Fi1e-Pw-in-a-file once\n"])
    defer { engine.remove() }
    let folder = engine.folder
    let files = [
      "inspect": inspection.replacing("HERE", with: folder.path()), "compose.yml": compose,
      "secrets/db.txt": "Fi1e-Pw-in-a-file\n", "plain/word": "0ther-F1le-Pw\n",
      "app.conf": "workers = 4\n",
    ]
    for (name, text) in files {
      let file = folder.appending(path: name)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
    let bundle = folder.appending(path: "b.tar").path()
    let outcome = CollectCommand.run(
      arguments: ["-o", bundle] + options,
      terminal: Terminal(environment: engine.environment, outputIsTerminal: false))
    #expect(outcome.output.contains("b.tar"), "\(outcome)")
    return String(decoding: try Data(contentsOf: URL(filePath: bundle)), as: UTF8.self)
  }

  @Test func noSecretIsInTheBundle() throws {
    let text = try Self.bundle()
    for secret in ["Args-Pw", "He4lth", "IgXLP6ew", "Fi1e-Pw", "0ther-F1le"] {
      #expect(!text.contains(secret), "\(secret)")
    }
  }

  @Test func whatIsNoSecretStays() throws {
    let text = try Self.bundle()
    for word in ["workers = 4", "redis-server", "redis-cli", "MODE: fast", "ready\n"] {
      #expect(text.contains(word), "\(word)")
    }
  }

  @Test func withoutRedactionTheyAreThere() throws {
    let text = try Self.bundle(["--no-redact"])
    #expect(text.contains("He4lth-Pw55") && text.contains("Fi1e-Pw-in-a-file"))
  }
}
