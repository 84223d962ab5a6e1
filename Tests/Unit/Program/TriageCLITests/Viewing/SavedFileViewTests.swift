@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// `view` drops and rewords no line.
struct SavedFileViewTests {
  private static func viewed(_ text: String, _ options: String...) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("saved.log", text)
    return withExtendedLifetime(folder) {
      ViewCommand.run(arguments: [folder.path + "/saved.log"] + options).output
    }
  }

  private static let build = "#1 [web 1/2] RUN make\n#1 DONE 0.1s\n Container a-web-1  Started\n"

  @Test(arguments: [
    build, "logger=db level=info msg=one\nlogger=db level=info msg=two\n",
    "Nov  3 09:00:01 box cron[7]: one\nNov  3 09:00:02 box sudo: two\nNov  3 09:00:03 box cron[7]: three\n",
    "shop:443 10.0.0.1 - - [26/Jul/2026:00:01:26 +0000] \"GET / HTTP/1.1\" 200 5\n",
  ])
  func rawLinesAreTheFile(text: String) throws {
    #expect(try Self.viewed(text, "--raw") == text)
  }

  @Test func buildAndComposeAreSourcesOfTheirOwn() throws {
    let lines = try Self.viewed(Self.build + "web-1  | ready\n").split(separator: "\n")
    #expect(lines.map { String($0.prefix { $0 != " " }) } == ["build", "build", "compose", "web"])
  }

  @Test(arguments: [([], 2), (["--no-redact"], 1)])
  func aLogOfAStackIsAskedForAgainOnlyToFindItsSecrets(options: [String], passes: Int) throws {
    let line = "\(MadeStack.time(1)) first\n"
    let engine = try FakeEngine(["web": line, "db": line])
    defer { try? FileManager.default.removeItem(at: engine.folder) }
    let terminal = Terminal(environment: engine.environment, outputIsTerminal: false)
    _ = ViewCommand.run(arguments: ["web", "db"] + options, terminal: terminal)
    let asked = try String(contentsOf: engine.folder.appending(path: "asked"), encoding: .utf8)
    #expect(asked.ranges(of: "logs --timestamps").count == 2 * passes, "\(asked)")
  }

  @Test func anErasedLineKeepsItsService() throws {
    #expect(
      try Self.viewed("\u{1b}[2Kweb-1  | one\n\u{1b}[2Kdb-1   | two\n") == "web | one\ndb  | two\n")
  }

  @Test func aContainersLogIsAskedForWholeAndNoImageIs() throws {
    let engine = try FakeEngine(["web": "\(MadeStack.time(1)) first\n"])
    defer { try? FileManager.default.removeItem(at: engine.folder) }
    let terminal = Terminal(environment: engine.environment, outputIsTerminal: false)
    #expect(ViewCommand.run(arguments: ["web", "--raw"], terminal: terminal).output == "first\n")
    let asked = try String(contentsOf: engine.folder.appending(path: "asked"), encoding: .utf8)
    #expect(!asked.contains("--tail") && !asked.contains("image"), "\(asked)")
  }
}
