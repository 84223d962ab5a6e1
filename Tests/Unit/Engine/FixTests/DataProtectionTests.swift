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

  // MARK: Snapshots

  @Test(arguments: [(Remedy.Author.patch, 1), (.rule, 0)])
  func outsideCodeIsWrittenOnlyAfterTheSnapshot(author: Remedy.Author, snapshots: Int) throws {
    let site = try Self.site()
    site.trials[0].author = author
    #expect(try site.repair().restores.count == snapshots)
    #expect(
      site.snapshots.map(\.text) == Array(repeating: FakeRepairSite.usersText, count: snapshots))
  }

  @Test(arguments: [(["Other": true], true), (["Take": false], false)])
  func theSnapshotIsTakenUnlessItIsDeclined(replies: [String: Bool], isTaken: Bool) throws {
    let site = try Self.site()
    site.replies = replies
    let result = try site.repair()
    #expect(result.outcome == .repaired && result.restores.isEmpty != isTaken)
  }

  @Test(arguments: [(["Take": true], true), ([:], false)])
  func onlyAPersonGetsALargeSnapshot(replies: [String: Bool], isTaken: Bool) throws {
    let site = try Self.site()
    (site.replies, site.databaseKilobytes) = (replies, 5 << 20)
    #expect(try site.repair().outcome == (isTaken ? .repaired : .failed(.notApplied)))
    #expect(site.snapshots.isEmpty != isTaken)
  }

  @Test(arguments: [[:], ["Other": true], ["Apply": true]], [false, true])
  func withoutASnapshotOnlyAPersonLetsTheChangeGoOn(replies: [String: Bool], isObstacle: Bool)
    throws
  {
    let site = try Self.site()
    site.replies = replies
    if isObstacle {
      site.survey = "obstacle\tit has replicas"
    } else {
      site.snapshotFailure = "full"
    }
    let result = try site.repair()
    let isWaived = replies["Apply"] == true
    #expect(result.outcome == (isWaived ? .repaired : .failed(.notApplied)))
    #expect(site.starts.isEmpty != isWaived && result.restores.isEmpty)
  }

  @Test(arguments: [("obstacle\tit has replicas", 0), ("answered", 0), ("pause", 1)])
  func theOptionWaivesOnlyWhatCannotBeCopied(survey: String, snapshots: Int) throws {
    let site = try Self.site()
    (site.waivesSnapshots, site.survey) = (true, survey)
    let result = try site.repair()
    #expect(result.outcome == .repaired && site.snapshots.count == snapshots)
    #expect(result.notes.joined().contains("There is no snapshot of postgres") == (snapshots == 0))
  }

  @Test(
    arguments: [
      ("pause", [:], .pause), ("answered", [:], nil), (nil, [:], nil),
      ("answered", ["Stop": true], .stop), ("answered", ["Stop": false], nil),
    ] as [(String?, [String: Bool], Snapshot.Method?)])
  func onlyAPersonLetsASnapshotStopAServer(
    survey: String?, replies: [String: Bool], method: Snapshot.Method?
  ) throws {
    let site = try Self.site()
    (site.survey, site.replies) = (survey, replies)
    let result = try site.repair()
    #expect(site.snapshots.first?.snapshot.method == method)
    #expect(result.outcome == (method == nil ? .failed(.notApplied) : .repaired))
  }

  @Test(arguments: [("/var/lib/postgresql/data", [1]), ("/var/old/wal", [])])
  func aServerIsCopiedWithoutAMountOnlyIfItsDataIsElsewhere(path: String, parts: [Int]) throws {
    let site = try Self.site()
    (site.waivesSnapshots, site.secondMount) = (true, "obstacle\tit is read-only")
    site.survey = "pause\npath\t/var/lib/postgresql/data\npath\t\(path)"
    _ = try site.repair()
    #expect(site.snapshots.map(\.snapshot.parts.count) == parts)
  }

  @Test(arguments: [
    ("12", true), ("empty", true), ("obstacle\tit is read-only", false), ("", false),
  ])
  func aMountThatIsNotKnownToBeRestorableStopsTheChange(answer: String, goesOn: Bool) throws {
    let site = try Self.site()
    site.secondMount = answer
    #expect(try site.repair().outcome == (goesOn ? .repaired : .failed(.notApplied)))
  }

  @Test(arguments: [("/var/lib/postgresql/data/base", true), ("/srv/tablespace", false)])
  func allPathsOfAServerHaveToBeOnVolumes(path: String, isTaken: Bool) throws {
    let site = try Self.site()
    site.survey = "pause\npath\t\(path)"
    _ = try site.repair()
    #expect(site.snapshots.isEmpty != isTaken)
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
    ] as [([String: Int?], String)], [[:], ["Roll": true], ["Take": false]])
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
    site.replies = ["Take": true]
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
