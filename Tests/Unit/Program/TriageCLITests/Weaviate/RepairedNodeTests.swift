@testable import TriageCLI
import TestSupport
import Testing

/// A repaired container keeps its old lines; only later ones can show that a fault is over.
struct RepairedNodeTests {
  private typealias Line = (level: String, message: String)

  private static let start: Line = ("info", #"auto schema enabled setting is set to \"true\""#)
  private static let serving: Line = ("info", "Serving weaviate at http://[::]:8080")

  private static func damaged(_ shard: String) -> Line {
    (
      "error",
      #"Unable to load shard \#(shard): init shard \"docs_\#(shard)\": create objects bucket: "#
        + "init segment /data/docs/\(shard)/lsm/objects/segment-1.db: unexpected EOF"
    )
  }

  private static func loaded(_ id: String) -> Line {
    ("info", "Completed loading shard \(id) in 5ms")
  }

  private static func report(_ lines: [Line]) throws -> String {
    let folder = try TemporaryFolder()
    let log = ([start, serving] + lines).enumerated().map { second, line in
      #"{"level":"\#(line.level)","msg":"\#(line.message)","time":"2026-01-02T03:04:\#(10 + second)Z"}"#
    }
    try folder.write("weaviate.log", log.joined(separator: "\n") + "\n")
    return withExtendedLifetime(folder) { AnalyzeCommand.run(arguments: [folder.path]).output }
  }

  private static func verdict(_ lines: Line...) throws -> Substring {
    try report(lines).prefix { $0 != " " }
  }

  @Test(arguments: [("docs_a", "RECOVERED"), ("docs_b", "FAULTY"), ("notes_a", "FAULTY")])
  func damageIsOverWhenThatShardLoads(id: String, verdict: String) throws {
    #expect(try Self.verdict(Self.damaged("a"), Self.loaded(id)) == verdict)
  }

  @Test func aLoadBeforeTheDamageEndsNothing() throws {
    let (before, other) = (Self.loaded("docs_a"), Self.loaded("docs_b"))
    #expect(try Self.verdict(before, Self.damaged("a"), other) == "FAULTY")
  }

  @Test(arguments: [("docs_b", "RECOVERED"), ("docs_c", "FAULTY")])
  func eachDamagedShardNeedsItsOwnLine(id: String, verdict: String) throws {
    let created: Line = ("info", "Created shard \(id) in 5ms")
    let found = try Self.verdict(
      Self.damaged("a"), Self.damaged("b"), Self.loaded("docs_a"), created)
    #expect(found == verdict)
  }

  @Test func damageThatNamesNoShardStays() throws {
    let unnamed: Line = ("error", "read segment file checksum: EOF")
    #expect(try Self.verdict(unnamed, Self.damaged("a"), Self.loaded("docs_a")) == "FAULTY")
  }

  @Test(arguments: [true, false])
  func aRepairedShardMayLackObjects(wasDamaged: Bool) throws {
    let report = try Self.report((wasDamaged ? [Self.damaged("a")] : []) + [Self.loaded("docs_a")])
    #expect(report.contains("risk: ") == wasDamaged)
  }

  private static let well: [Substring] = ["HEALTHY", "RECOVERED"]
  private static let failures = [
    "open /var/lib/weaviate/docs/a/indexcount: permission denied",
    "mkdir /var/lib/weaviate/raft: read-only file system",
  ]

  @Test(arguments: failures)
  func aStartThatServesEndsWhatStoppedTheLastOne(failure: String) throws {
    #expect(Self.well.contains(try Self.verdict(("fatal", failure), Self.start, Self.serving)))
  }

  @Test(arguments: failures)
  func aStartThatDoesNotServeYetEndsNothing(failure: String) throws {
    #expect(try Self.verdict(("fatal", failure), Self.start) == "FAULTY")
  }

  @Test(arguments: failures)
  func aStartDoesNotEndItsOwnErrors(failure: String) throws {
    #expect(!Self.well.contains(try Self.verdict(Self.start, ("error", failure), Self.serving)))
  }

  @Test(arguments: [true, false])
  func aLineThatASignatureEndsIsNoGeneralFailure(isEnded: Bool) throws {
    let vote: Line = (
      "error", "apply: could not find leader: leader not found, can not resolve nodes [a,b]"
    )
    let elected: Line = ("info", "entering leader state")
    let report = try Self.report(isEnded ? [vote, vote, elected] : [vote, elected, vote])
    #expect(report.contains("     | ") == !isEnded)
  }
}
