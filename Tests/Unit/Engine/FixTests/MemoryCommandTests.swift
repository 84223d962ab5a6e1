@testable import Fixing
import Foundation
import TestSupport
import Testing
@testable import TriageCLI

struct MemoryCommandTests {
  private let folder: TemporaryFolder
  private let journal: FixJournal

  init() throws {
    folder = try TemporaryFolder()
    journal = FixJournal(["XDG_STATE_HOME": folder.path])
  }

  private func memory(_ words: String...) -> String {
    let terminal = Terminal(environment: journal.environment, outputIsTerminal: false)
    let context = CommandContext(terminal: terminal, readFile: CommandLineProgram.readFile)
    return MemoryCommand.run(arguments: words, context).output
  }

  private func begin(_ project: String) throws -> FixJournal.Record {
    let file = FixJournal.Entry.File(path: "/\(project)/.env", before: [1], after: [2])
    _ = journal.savedFolder(of: project, project: project)
    return try journal.begin(
      .init(project: project, folder: "/" + project, files: [file], session: project))
  }

  @Test(arguments: ["logins/a.json", "notified/a.json", "good/own-edits", "undo/1.json", "later/a"])
  func anyFileIsListedAndForgotten(path: String) throws {
    try folder.write("logtriage/" + path, "x")
    #expect(memory() != "Nothing is remembered.\n")
    _ = memory("--forget")
    #expect(!FileManager.default.fileExists(atPath: "\(folder.path)/logtriage/\(path)"))
  }

  @Test(arguments: ["shop", "/shop"]) func onlyTheCopiesOfTheNamedProjectGo(name: String) throws {
    for project in ["shop", "blog"] { journal.finish(try begin(project)) }
    _ = memory("--forget", "--delete-backups", name)
    #expect(!memory().contains("shop") && memory().contains("/blog/.env"))
  }

  @Test(arguments: ["snapshots/shop-db/manifest", "undo/4f2a/17-db.sql"], [false, true])
  func aBackupIsOnlyDeletedByTheOptionThatNamesIt(path: String, isNamed: Bool) throws {
    try folder.write("logtriage/" + path, "x")
    _ = isNamed ? memory("--forget", "--delete-backups") : memory("--forget")
    #expect(FileManager.default.fileExists(atPath: "\(folder.path)/logtriage/\(path)") != isNamed)
  }

  @Test func aSnapshotStaysWhileItsRestoreIsUnfinished() throws {
    try folder.write("logtriage/snapshots/shop-db/restoring", "x")
    #expect(memory("--forget", "--delete-backups").hasPrefix("kept"))
  }

  @Test func theDumpsOfEarlierReleasesAreListed() throws {
    try folder.write("logtriage/undo/4f2a/17-db-restore.sh", "x")
    #expect(memory().contains("17-db-restore.sh"))
  }

  @Test func anUnfinishedRepairAndKnownDamageStay() throws {
    _ = try begin("shop")
    try folder.write("logtriage/good/damage/1", "x")
    let before = memory()
    #expect(
      memory("--forget").split(separator: "\n").map { $0.prefix(4) } == ["kept", "kept", "kept"])
    #expect(memory() == before)
  }
}
