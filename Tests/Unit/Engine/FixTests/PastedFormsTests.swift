import Diagnosis
import Foundation
import Redaction
import TestSupport
import Testing

@testable import Fixing

/// The forms other than a plain diff in which people and models give an edit.
struct PastedFormsTests {
  private let root: TemporaryFolder
  private var tree: ProjectTree { ProjectTree(folder: root.path + "/shop") }

  private static let before = "a\nb\nc\nd\ne\nf\n"
  private static let after = "a\nB\nc\nd\ne\nf\n"
  private static let hunk = "@@ -1,2 +1,2 @@\n a\n-b\n+B\n"
  private static let block = "<<<<<<< SEARCH\na\nb\n=======\na\nB\n>>>>>>> REPLACE\n"

  init() throws {
    root = try TemporaryFolder()
    for name in ["api/app.py", "größe.py", ".env"] { try root.write("shop/" + name, Self.before) }
  }

  private func files(after answer: String) throws -> [Remedy.EditedFile] {
    let patch = tree.relocated(try ChatAnswer(Array(answer.utf8)).patch())
    return try PatchedFiles(patch, secrets: Redactor(), acceptsSaved: true, read: tree.editableFile)
      .files
  }

  private static let forms: [String] = [
    "--- a/shop/api/app.py\n+++ b/shop/api/app.py\n\(hunk)",
    "--- old/api/app.py\t2026\n+++ new/api/app.py\t2026\n\(hunk)",
    "--- api.orig/app.py\n+++ api/app.py\n\(hunk)",
    "diff --git i/api/app.py w/api/app.py\n--- i/api/app.py\n+++ w/api/app.py\n\(hunk)",
    "--- \"a/gr\\303\\266\\303\\237e.py\"\n+++ \"b/gr\\303\\266\\303\\237e.py\"\n\(hunk)",
    "api/app.py\n```python\n\(block)```", "```\napi/app.py\n\(block)```",
    "In `api/app.py`:\n\n\(block)",
    "api/app.py\n```\n------- SEARCH\nb\n=======\nB\n+++++++ REPLACE\n```",
    "**api/app.py**\n```python\n\(after)```", "Here is the fixed `api/app.py`:\n\n```\n\(after)```",
    "```python\n# api/app.py\n\(after)```", "```python title=\"api/app.py\"\n\(after)```",
  ]

  @Test(arguments: forms)
  func eachFormGivesTheSameEdit(answer: String) throws {
    #expect(try files(after: answer).map(\.after) == [Array(Self.after.utf8)])
  }

  private static let incomplete: [String] = [
    "api/app.py\n```\na\nB\n```", "api/app.py\n```\na\nB\nc\nd\n```",
    "api/app.py\n```\na\nB\nc\nf\n```",
    "api/app.py\n```\na\nB\nc\nd\ne\n# ... rest\n```", "api/app.py\n```\n\(after)",
    "```\n\(after)```", block,
    "api/app.py\n<<<<<<< SEARCH\na\n=======\n", ".env\n```\n\(after)```",
    "diff --git a/.env b/env.txt\nrename from .env\nrename to env.txt",
    "diff --git a/größe.py b/api/app.py\nrename from größe.py\nrename to api/app.py",
  ]

  @Test(arguments: incomplete)
  func anIncompleteOrUnsafeFormIsRefused(answer: String) {
    #expect(throws: PatchRefusal.self) { try files(after: answer) }
  }

  @Test(arguments: [
    ("--- SEARCH", true), ("==== FIND ====", true), ("<REPLACE>", true), ("<<<<<<< ORIGINAL", true),
    ("*** Update File: a", true), ("<old_str>", true), ("-- search", false), ("<search>", false),
    ("/// Replace", false), ("-------", false), ("    >>> find(1)", false),
  ])
  func aMarkerOfAnUnknownFormatNeverBecomesTheText(line: String, isRefused: Bool) {
    #expect(((try? files(after: "new.py\n```\n\(line)\nb\n```")) == nil) == isRefused)
  }

  @Test func aWholeFileKeepsItsHiddenValues() throws {
    try root.write("shop/s.py", "KEY = 'kq7'\nb\n")
    let edited = try files(after: "s.py\n```\nKEY = '<secret-1>'\nB\n```")
    #expect(edited.map(\.after) == [Array("KEY = 'kq7'\nB\n".utf8)])
  }

  @Test func aPackageWithTheNameOfTheProjectKeepsItsPath() throws {
    try root.write("shop/shop/api/app.py", Self.before)
    #expect(try files(after: Self.forms[0]).map(\.path) == ["shop/api/app.py"])
  }

  @Test(arguments: [(" a\n-x\n+b", true), (" a\n+b", true), (" a\n+x", false), ("-a\n+b", false)])
  func anEditThatIsAlreadySavedIsNotMadeAgain(rows: String, isSaved: Bool) throws {
    #expect(try files(after: "--- api/app.py\n+++ api/app.py\n" + rows).map(\.isSaved) == [isSaved])
  }

  @Test func aRenameIsUndoneWithItsMode() throws {
    let site = try FakeRepairSite([FakeRepairSite.remedy("")])
    let path = site.folder + "/a.conf"
    try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path)
    let answer = ChatAnswer(
      Array("diff --git a/a.conf b/c.conf\nrename from a.conf\nrename to c.conf".utf8))
    let read = ProjectTree(folder: site.folder).editableFile
    site.trials[0].files = try PatchedFiles(answer.patch(), secrets: Redactor(), read: read).files
    #expect(try site.repair().isRolledBack && site.texts == [FakeRepairSite.usersText])
    #expect(FileManager.default.isExecutableFile(atPath: path))
    #expect(!FileManager.default.fileExists(atPath: site.folder + "/c.conf"))
  }

  @Test(arguments: [("Run this:", ["make db"]), ("Do **not** run this:", [])])
  func onlyAnUnconditionalCommandIsRepeatedAsTheNextStep(sentence: String, commands: [String]) {
    #expect(
      ChatAnswer(Array("\(sentence)\n```sh\nmake db\n```".utf8)).commandsInsteadOfEdit == commands)
  }
}
