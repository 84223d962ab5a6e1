@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What cannot be read is told with its reason, and the answer then counts as incomplete.
struct LeftOutTests {
  private static let quiet = "2026-11-23 00:00:01.000 UTC [1] LOG:  checkpoint starting: time\n"

  /// Analyses a folder with one quiet log and what `prepare` puts beside it.
  private static func analyze(
    _ prepare: (URL) throws -> Void
  ) throws -> CommandLineProgram.Outcome {
    let folder = FileManager.default.temporaryDirectory.appending(path: "left-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    try write(quiet, to: folder.appending(path: "logs/web.log"))
    try prepare(folder)
    return AnalyzeCommand.run(arguments: [folder.path()])
  }

  private static func write(_ text: String, to file: URL) throws {
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
  }

  private static func link(_ target: String, at path: String, in folder: URL) throws {
    try FileManager.default.createSymbolicLink(
      atPath: folder.appending(path: path).path(), withDestinationPath: target)
  }

  @Test func aQuietLogAloneIsComplete() throws {
    #expect(try Self.analyze { _ in }.status == 0)
  }

  @Test func aLogThatLiesTooDeepIsAProblem() throws {
    let outcome = try Self.analyze { folder in
      let deep = String(repeating: "d/", count: 20) + "db.log"
      try Self.write(Self.quiet, to: folder.appending(path: deep))
    }
    #expect(outcome.status == 3)
    #expect(outcome.errors.contains("nested too deep"))
  }

  @Test func aLinkToALogElsewhereIsAProblem() throws {
    let outcome = try Self.analyze { try Self.link("/srv/db/db.log", at: "logs/db.log", in: $0) }
    #expect(outcome.status == 3)
    #expect(outcome.errors.contains("logs/db.log: not read (symbolic link, not followed)"))
  }

  @Test(arguments: ["web.log", "../logs/web.log", "../logs"])
  func aLinkToWhatIsReadAnywayIsNone(_ target: String) throws {
    #expect(try Self.analyze { try Self.link(target, at: "logs/current.log", in: $0) }.status == 0)
  }

  @Test func linksOfLibrariesAreNone() throws {
    let outcome = try Self.analyze { folder in
      try Self.write("", to: folder.appending(path: "node_modules/.bin/a"))
      try Self.link("/x/tsc", at: "node_modules/.bin/tsc", in: folder)
      try Self.link("/x/lib.so.1", at: "logs/lib.so", in: folder)
    }
    #expect(outcome.status == 0)
  }

  @Test func manyFilesOfOneReasonAreCounted() throws {
    let outcome = try Self.analyze { folder in
      for number in 1...7 { try Self.link("/x/\(number)", at: "logs/db\(number).log", in: folder) }
    }
    #expect(outcome.errors.contains("7 files or folders were not read"))
    #expect(outcome.errors.contains("logs/db5.log and 2 more"))
  }

  @Test func aDamagedArchiveIsNoEmptyFolder() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "left-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let archive = folder.appending(path: "bundle.zip")
    try Self.write("PK\u{3}\u{4}" + String(repeating: "x", count: 100), to: archive)
    let outcome = AnalyzeCommand.run(arguments: [archive.path()])
    #expect(outcome.status == 3)
    #expect(outcome.errors.contains("damaged or cut off"))
    #expect(!outcome.errors.contains("folder is empty"))
  }

  @Test func anOwnReportIsNoLog() throws {
    let outcome = try Self.analyze { folder in
      let report = #"{"schema": "logtriage.report/1", "verdict": "faulty", "summary": "FATAL: x"}"#
      try Self.write(report, to: folder.appending(path: "logs/report.json"))
      try Self.write(report, to: folder.appending(path: "report.log"))
    }
    #expect(outcome.status == 0)
    #expect(!outcome.output.contains("FATAL"))
  }

  @Test func anEmptyLogTellsHowToSaveBothStreams() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "left-\(UUID())")
    defer { try? FileManager.default.removeItem(at: folder) }
    let log = folder.appending(path: "db.log")
    try Self.write("", to: log)
    let outcome = AnalyzeCommand.run(arguments: [log.path()])
    #expect(outcome.status == 3)
    #expect(outcome.errors.contains("2>&1"))
  }
}
