@testable import Fixing
import Foundation
import TestSupport
import Testing

struct FixJournalTests {
  private let folder: TemporaryFolder
  private let journal: FixJournal
  private var path: String { folder.url.appending(path: "a.conf").path() }
  private var text: String? { try? String(contentsOfFile: path, encoding: .utf8) }

  init() throws {
    folder = try TemporaryFolder()
    journal = FixJournal(["XDG_STATE_HOME": folder.url.path()])
  }

  private func edit(_ old: String, _ new: String, session: String? = nil, isFinal: Bool = false)
    throws
  {
    try folder.write("a.conf", old)
    let files = [FixJournal.Entry.File(path: path, before: Array(old.utf8), after: Array(new.utf8))]
    journal.finish(
      try journal.begin(
        .init(project: "shop", folder: "/shop", files: files, session: session, isFinal: isFinal)))
    try journal.write(files)
  }

  @Test(arguments: [
    ("a\nB\nc\n", "a\nbbb\nc\n"), ("a\nB\nc\n# note\n", "a\nbbb\nc\n# note\n"),
    ("A\nB\nC\n", "A\nbbb\nC\n"), ("B\nc\n", "bbb\nc\n"), ("a\nbbb\nc\nd\n", "a\nbbb\nc\nd\n"),
    ("a\nB\nc\n\n\n", "a\nbbb\nc\n"),
  ])
  func undoKeepsLaterEditsOfOtherLines(now: String, then: String) throws {
    try edit("a\nbbb\nc\n", "a\nB\nc\n")
    try folder.write("a.conf", now)
    _ = try journal.undo("shop")
    #expect(text == then)
  }

  @Test(arguments: [("newer", false), ("new", true)])
  func whatCannotBeUndoneIsSavedAsPlainText(now: String, concernsCluster: Bool) throws {
    try edit("old", "new", isFinal: concernsCluster)
    try folder.write("a.conf", now)
    let failure = #expect(throws: FixFailure.self) { try journal.undo("shop") }
    let copy = try #require(failure?.reason.split(separator: " ").last)
    #expect(try String(contentsOfFile: String(copy), encoding: .utf8) == "old")
    #expect(text == now)
  }

  private func create(_ name: String, _ text: String) throws -> String {
    let path = folder.url.appending(path: name).path()
    try journal.edit([.init(path: path, before: nil, after: Array(text.utf8))], in: "shop")
    return path
  }

  @Test func undoRemovesANewFileWithItsFolders() throws {
    _ = try create("pkg/sub/__init__.py", "")
    _ = try journal.undo("shop")
    #expect(!FileManager.default.fileExists(atPath: folder.url.appending(path: "pkg").path()))
  }

  @Test func undoKeepsWhatTheUserAddedToANewFile() throws {
    _ = try create("a.conf", "new\n")
    try folder.write("a.conf", "new\nmine\n")
    _ = try journal.undo("shop")
    #expect(text == "mine\n")
  }

  @Test func aNewEnvFileIsPrivateAndUndoKeepsACopy() throws {
    let path = try create(".env", "KEY=1\n")
    #expect(
      try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int == 0o600)
    let copy = try #require(journal.undo("shop").last?.split(separator: " ").last)
    #expect(try String(contentsOfFile: String(copy), encoding: .utf8) == "KEY=1\n")
  }

  @Test func aNewFileNeverReplacesOneThatExists() throws {
    try folder.write("a.conf", "")
    #expect(throws: FixFailure.self) { try create("a.conf", "new") }
  }

  @Test func undoRestoresAllRepairsOfOneCommand() throws {
    for (number, session) in ["earlier", "last", "last"].enumerated() {
      try edit("\(number)", "\(number + 1)", session: session)
    }
    _ = try journal.undo("shop")
    #expect(text == "1")
  }

  @Test func aRepairWithoutEditsShieldsTheOneBefore() throws {
    try edit("old", "new")
    journal.finish(try journal.begin(.init(project: "shop", folder: "/shop", files: [])))
    #expect(throws: FixFailure.self) { try journal.undo("shop") }
    #expect(text == "new")
  }

  @Test(arguments: [true, false])
  func aRecordOfAnEarlierReleaseIsUndoneIfTheUserAgreesToItsDate(agrees: Bool) throws {
    try folder.write("a.conf", "new")
    try folder.write(
      "logtriage/undo/1700000000000000.json",
      """
      {"project": "shop", "folder": "/shop", "commands": [],
       "files": [{"path": "\(path)", "before": "b2xk", "after": "bmV3"}]}
      """)
    _ = try? journal.undo("shop") { agrees && $0 == "\"Edit a.conf\" of 2023-11-14 22:13 UTC" }
    #expect(text == (agrees ? "old" : "new"))
  }

  @Test(arguments: [("", true), (#", "targets": []"#, false)])
  func aRecordWithoutTargetsGetsThemFromItsCommands(targets: String, isRecreated: Bool) throws {
    try folder.write(
      "logtriage/undo/1700000000000000.json",
      """
      {"project": "shop", "folder": "/shop", "files": [],
       "commands": ["docker compose up -d db"]\(targets)}
      """)
    let found = try #require(journal.records(of: "shop").first?.entry.targets)
    #expect(found.contains { $0.service == "db" && $0.isRecreated } == isRecreated)
  }

  @Test func noUndoRunsBesideARepair() throws {
    try edit("old", "new")
    withExtendedLifetime(try journal.lock("/shop")) { _ = try? journal.undo("shop") }
    #expect(text == "new")
  }
}
