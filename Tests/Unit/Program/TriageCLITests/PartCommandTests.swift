@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// `scan`, `merge`, `templates`, `baseline` and `analyze --baseline` as they are typed.
struct PartCommandTests {
  private static let sample = Repository.samples.appending(path: "quorum-lost").path()

  private static func withFolder(_ body: (URL) throws -> Void) throws {
    let folder = try TemporaryFolder()
    try withExtendedLifetime(folder) { try body(folder.url) }
  }

  private static func report(_ command: any Command.Type, _ arguments: [String])
    -> CommandLineProgram.Outcome
  {
    command.run(arguments: arguments + ["--format", "json", "--reproducible"])
  }

  @Test func mergedPartsGiveTheReportOfOneProcess() throws {
    try Self.withFolder { folder in
      let part = folder.appending(path: "a.part").path()
      let scan = ScanCommand.run(
        arguments: [Self.sample, "--partial", part])
      #expect(scan.status == 0)
      let both = folder.appending(path: "b.part").path()
      let joined = MergeCommand.run(
        arguments: [part, part, "--partial", both])
      #expect(joined.errors.contains("are in two parts"))
      let merged = Self.report(MergeCommand.self, [both, "--saved", Self.sample])
      let whole = Self.report(AnalyzeCommand.self, [Self.sample])
      #expect(merged.output == whole.output)
      #expect(merged.status == whole.status)
    }
  }

  @Test func aPartHoldsNoSecretAndIsForItsOwner() throws {
    try Self.withFolder { folder in
      let log = folder.appending(path: "app.log")
      let part = folder.appending(path: "a.part")
      let lines = [
        "ERROR: cannot use DB_PASSWORD=hunter2Zx91q", "ERROR: login with hunter2Zx91q refused",
        "ERROR: password=dragon is refused by db",
        #"FATAL: url "postgres://a:pQ7-xyZ1@db/x" is down"#,
      ]
      let text = lines.map { "2026-01-02T03:04:05.000000000Z \($0)\n" }.joined()
      try Data(text.utf8).write(to: log)
      _ = ScanCommand.run(
        arguments: [log.path(), "--partial", part.path()])
      let written = try String(contentsOf: part, encoding: .utf8)
      let numbers = "dragon".utf8.map(String.init).joined(separator: ",")
      for secret in ["hunter2", "dragon", "pQ7-xyZ1", numbers] {
        #expect(!written.contains(secret), "\(secret)")
      }
      #expect(written.contains("DB_PASSWORD=<password>"))
      let rights = try FileManager.default.attributesOfItem(atPath: part.path())[.posixPermissions]
      #expect(rights as? Int == 0o600)
      let merged = Self.report(MergeCommand.self, [part.path()])
      #expect(merged.output.contains("cannot use DB_PASSWORD=<password>"))
    }
  }

  @Test(arguments: ["5", "a-b", "9-3", "-"])
  func aRangeThatIsNoneIsRefused(range: String) {
    let log = Self.sample + "/logs/weaviate-node1.log"
    let outcome = ScanCommand.run(
      arguments: [log, "--partial", "-", "--range", range])
    #expect(outcome.status == 2)
    #expect(outcome.errors.contains("--range"))
  }

  @Test func aRangeOfANumberedLogIsRefusedWithWhatToDo() throws {
    try Self.withFolder { folder in
      let log = folder.appending(path: "numbered.log")
      let lines = (1...4).map { "     \($0)\t2026-01-01 00:00:0\($0) ERROR no route\n" }
      try Data(lines.joined().utf8).write(to: log)
      let outcome = ScanCommand.run(
        arguments: [log.path(), "--partial", "-", "--range", "0-9"])
      #expect(outcome.status == 2)
      #expect(outcome.errors.contains("leave out --range"))
    }
  }

  @Test func aBaselineBringsOutWhatIsNew() throws {
    try Self.withFolder { folder in
      let good = folder.appending(path: "good.baseline").path()
      let healthy = Repository.samples.appending(path: "healthy-cluster").path()
      #expect(BaselineCommand.run(arguments: [healthy, "-o", good]).status == 0)
      let same = AnalyzeCommand.run(
        arguments: [healthy, "--baseline", good])
      #expect(same.output.contains("no new kind of line in"))
      let faulty = AnalyzeCommand.run(
        arguments: [Self.sample, "--baseline", good])
      #expect(faulty.output.contains("NEW SINCE THE BASELINE"))
      #expect(faulty.output.contains("failed to appendEntries to"))
      let twice = folder.appending(path: "twice.baseline").path()
      _ = BaselineCommand.run(arguments: [healthy, "--with", good, "-o", twice])
      let again = try String(contentsOfFile: twice, encoding: .utf8)
      #expect(again.contains("messages 608 "))
    }
  }

  @Test func whatIsNoBaselineIsNamedWithItsLine() throws {
    try Self.withFolder { folder in
      let file = folder.appending(path: "bad.baseline")
      try Data("logtriage-templates 2\nmessages x\n".utf8).write(to: file)
      let outcome = AnalyzeCommand.run(
        arguments: [Self.sample, "--baseline", file.path()])
      #expect(outcome.status == 2)
      #expect(outcome.errors.contains("bad.baseline:2: not as logtriage baseline writes it: needs"))
      try Data("logtriage-templates 1\nmessages 0 level 1\n".utf8).write(to: file)
      let old = AnalyzeCommand.run(
        arguments: [Self.sample, "--baseline", file.path()])
      #expect(old.errors.contains("a baseline of form 1 has to be made again"))
    }
  }

  @Test func withoutALogNoBaselineIsWritten() throws {
    try Self.withFolder { folder in
      let good = folder.appending(path: "good.baseline")
      try Data("kept".utf8).write(to: good)
      for command in [BaselineCommand.self, TemplatesCommand.self] as [any Command.Type] {
        let arguments =
          ["/no/such/log"] + (command == BaselineCommand.self ? ["-o", good.path()] : [])
        let outcome = command.run(arguments: arguments)
        #expect(outcome.status == 3)
        #expect(outcome.output.isEmpty)
        #expect(outcome.errors.contains("error: /no/such/log"))
      }
      #expect(try String(contentsOf: good, encoding: .utf8) == "kept")
    }
  }

  @Test func templatesAreListedMostFrequentFirst() {
    let healthy = Repository.samples.appending(path: "healthy-cluster").path()
    let outcome = TemplatesCommand.run(arguments: [healthy, "--limit", "3"])
    #expect(outcome.status == 0)
    let lines = outcome.output.split(separator: "\n")
    #expect(lines.count == 5)
    #expect(lines[1].contains("Created shard <*> in <*>"))
    #expect(lines[4].hasPrefix("304 records, 53 kinds"))
  }

  @Test(arguments: [("weaviate-node1", true), ("nosuch", false)])
  func templatesTakeTheFiltersOfAReport(service: String, exists: Bool) {
    let healthy = Repository.samples.appending(path: "healthy-cluster").path()
    let outcome = TemplatesCommand.run(arguments: [healthy, "--service", service])
    #expect((outcome.status == 0) == exists, "\(outcome.errors)")
    #expect(!outcome.output.contains("304 records"))
  }

  @Test func secretsAreNotInABaseline() throws {
    try Self.withFolder { folder in
      let log = folder.appending(path: "app.log")
      try Data("connecting with password=hunter2secret now\n".utf8).write(to: log)
      for outcome in [
        BaselineCommand.run(arguments: [log.path()]), TemplatesCommand.run(arguments: [log.path()]),
      ] {
        #expect(!outcome.output.contains("hunter2secret"))
        #expect(outcome.output.contains("connecting with"))
      }
    }
  }
}
