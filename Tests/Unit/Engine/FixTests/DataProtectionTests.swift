import Diagnosis
import Findings
import Foundation
import Testing

@testable import Collecting
@testable import Docker
@testable import Fixing

/// How `fix --apply` protects the databases from outside code.
struct DataProtectionTests {
  private static func counts(_ rows: [String: Int?]) -> String {
    let counted = rows.compactMap { name, count in count.map { count in "rows\t\(name)\t\(count)" }
    }
    return (rows.keys.map { name in "table\t\(name)" } + ["listed"] + counted).joined(
      separator: "\n")
  }

  /// A patch repairs the route of a stack whose table has 437 rows.
  private static func site(rowsAfter: [String: Int?] = ["plots": 437]) throws -> FakeRepairSite {
    let site = try FakeRepairSite([FakeRepairSite.remedy("right\n")])
    site.trials[0].author = .patch
    site.answers = ([1: 500], [1: 200])
    site.secondsPerLook = 2
    site.hasDatabase = true
    site.rowCounts = (counts(["plots": 437]), counts(rowsAfter))
    return site
  }

  // MARK: Backups

  @Test(arguments: [(Remedy.Author.patch, 1), (.rule, 0)])
  func outsideCodeIsWrittenOnlyAfterTheBackup(author: Remedy.Author, backups: Int) throws {
    let site = try Self.site()
    site.trials[0].author = author
    #expect(try site.repair().restores.count == backups)
    #expect(site.dumps == Array(repeating: FakeRepairSite.usersText, count: 2 * backups))
  }

  @Test(arguments: [(["Other": true], true), (["Back": false], false)])
  func theBackupIsMadeUnlessItIsDeclined(replies: [String: Bool], isMade: Bool) throws {
    let site = try Self.site()
    site.replies = replies
    #expect(try site.repair().restores.isEmpty != isMade)
  }

  @Test(arguments: [(["Back": true], true), ([:], false)])
  func onlyAPersonGetsALargeDump(replies: [String: Bool], isMade: Bool) throws {
    let site = try Self.site()
    site.replies = replies
    site.survey = "bytes\t\(5 << 30)"
    #expect(try site.repair().restores.isEmpty != isMade)
    #expect(site.output.contains("pg_dumpall") != isMade)
  }

  @Test(arguments: [(["Back": true], RepairResult.Outcome.failed(.notApplied)), ([:], .repaired)])
  func aFailedDumpStopsTheRepairOfWhoeverAskedForIt(
    replies: [String: Bool], outcome: RepairResult.Outcome
  ) throws {
    let site = try Self.site()
    site.replies = replies
    site.refusedWords = ["postgres"]
    #expect(try site.repair().outcome == outcome)
    #expect(site.starts.isEmpty == (outcome != .repaired))
  }

  @Test(arguments: [(false, RepairResult.Outcome.failed(.notApplied)), (true, .repaired)])
  func aDumpThatCannotBeRestoredIsNotCalledABackup(continues: Bool, outcome: RepairResult.Outcome)
    throws
  {
    let site = try Self.site()
    site.replies = ["Apply": continues]
    site.survey = "bytes\t1\nobstacle\tthe account shop is no superuser"
    let result = try site.repair()
    #expect(result.outcome == outcome && result.restores.isEmpty)
    #expect(site.output.contains("no superuser") && !site.output.contains("saved a backup"))
  }

  @Test func theRestoreScriptIsPrivate() throws {
    let site = try Self.site()
    let command = try #require(try site.repair().restores.first?.command)
    let attributes = try FileManager.default.attributesOfItem(
      atPath: String(command.dropFirst("sh ".count)))
    #expect(attributes[.posixPermissions] as? Int == 0o600)
  }

  @Test(arguments: ["postgres", "mariadb", "mysql", "mongo"])
  func eachBackupCommandCanBePrinted(image: String) throws {
    let json =
      #"[{"Id": "a", "Name": "/db", "State": {"Status": "running"}, "Config": {"Image": "\#(image)"}}]"#
    let container = try #require(try ContainerInspection.list(json: Array(json.utf8)).first)
    #expect(DataStore(container)?.manualDump.flatMap(ShellWord.line) != nil)
  }

  // MARK: Rows

  @Test(
    arguments: [
      (["plots": 0], "In postgres, plots fell from 437 rows to 0."),
      ([:], "In postgres, plots is gone with its 437 rows."),
    ] as [([String: Int?], String)], [[:], ["Roll": true], ["Back": false]])
  func lostRowsRollTheEditBack(loss: ([String: Int?], String), replies: [String: Bool]) throws {
    let site = try Self.site(rowsAfter: loss.0)
    site.replies = replies
    let result = try site.repair()
    #expect(result.outcome == .notRepaired && result.isRolledBack && result.hasLostRows)
    #expect(result.sentences.contains(loss.1))
  }

  @Test(arguments: [(0, 0), (437, 1)])
  func codeThatDeletesRowsIsNotRecordedAsGood(rows: Int, goodStates: Int) throws {
    let site = try Self.site(rowsAfter: ["plots": rows])
    _ = try site.repair()
    #expect(site.goodStates == goodStates)
  }

  @Test func theUserMayAcceptThatAQueueHasShrunk() throws {
    let site = try Self.site(rowsAfter: ["plots": 12])
    site.replies = ["Roll": false]
    let result = try site.repair()
    #expect(
      result.outcome == .repaired && result.sentences.contains("You accepted a loss of rows."))
  }

  @Test func moreRowsAndNewTablesNeedNoAnswer() throws {
    let site = try Self.site(rowsAfter: ["plots": 440, "seeds": 0])
    site.replies = ["Back": true]
    #expect(try site.repair().outcome == .repaired && site.questions.count == 1)
  }

  @Test func anEditThatHasNotHelpedStillNamesTheRowsThatItDeleted() throws {
    let site = try Self.site(rowsAfter: ["plots": 0])
    site.answers.after = [1: 500, 2: 500]
    #expect(try site.repair().sentences.contains("Rows were lost after the change."))
  }

  @Test(
    arguments: [
      (counts(["plots": nil]), "Could not be counted in postgres, and may have lost rows: plots."),
      ("table\tother", "Not checked: whether postgres has lost rows."),
      (nil, "Not checked: whether postgres has lost rows."),
    ] as [(String?, String)])
  func whatCouldNotBeCountedIsNamedAndIsNoLoss(after: String?, sentence: String) throws {
    let site = try Self.site()
    site.rowCounts.after = after
    let result = try site.repair()
    #expect(result.outcome == .repaired && result.sentences.contains(sentence))
    #expect(!result.sentences.joined().contains("No table"))
  }
}
