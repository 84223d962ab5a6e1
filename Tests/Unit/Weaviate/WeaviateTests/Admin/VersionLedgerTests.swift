import Synchronization
import TestSupport
import Testing

@testable import WeaviateCopy

/// Sources with versions of one object, each copied in a run of its own.
private final class Rounds: Sendable {
  let cluster: CopyCluster
  let parts = Mutex<[String]>([])
  let id = CopyCluster.id(1)

  init() throws { cluster = try CopyCluster() }

  /// Copies a version; the ledger is read anew, as after a kill.
  @discardableResult
  func copy(
    version: Int, title: String? = nil, isPartial: Bool = false, generation: Int? = nil,
    restarts: Int = 0
  )
    throws -> CopyTally
  {
    let source = try ObjectNode(version: "1.32.5", time: version * 1_000)
    let property: ObjectNode.Fields = ["name": "title", "dataType": ["text"]]
    source.add("Notes", ["properties": [property]])
    source.put(id, in: "Notes", ["properties": ["title": title ?? "v\(version)"]])
    let ledger = VersionLedger(
      parts: parts.withLock { $0.count }, isPartial: isPartial, generation: generation,
      restarts: ["Notes": restarts]
    ) { number in
      self.parts.withLock { $0[number - 1] }
    } store: { _, part in
      self.parts.withLock { $0.append(part) }
    }
    defer { withExtendedLifetime(source) {} }
    return cluster.run { ($0.from, $0.ledger) = ([source.base], ledger) }.total
  }

  var title: String? {
    (cluster.target.object(id, in: "Notes")?["properties"] as? ObjectNode.Fields)?["title"]
      as? String
  }
}

struct VersionLedgerTests {
  @Test(arguments: [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]])
  func theNewestVersionWinsInAnyOrder(order: [Int]) throws {
    let rounds = try Rounds()
    for version in order {
      #expect(try rounds.copy(version: version, generation: 1).undecided == 0)
    }
    #expect(rounds.title == "v3")
  }

  @Test(arguments: [(1, nil), (2, "v1")] as [(Int, String?)])
  func aCopiedObjectStaysDeletedUnlessNodesWereEmptied(generation: Int, title: String?) throws {
    let rounds = try Rounds()
    try rounds.copy(version: 1, generation: 1)
    // The run was killed before its comparison.
    rounds.parts.withLock { $0.removeLast(1) }
    rounds.cluster.target.remove(rounds.id, in: "Notes")
    let tally = try rounds.copy(version: 1, generation: generation)
    #expect(rounds.title == title && tally.isComplete && tally.deleted == 2 - generation)
  }

  @Test func aCollectionThatIsCopiedAgainGetsItsVanishedObjects() throws {
    let rounds = try Rounds()
    try rounds.copy(version: 1, generation: 1)
    rounds.cluster.target.remove(rounds.id, in: "Notes")
    #expect(try rounds.copy(version: 1, generation: 1, restarts: 1).copied == 1)
  }

  @Test(arguments: [
    ("A", 300, 1, true), ("A", 200, 1, false), ("A", 96, 3, true), ("A", 5, 3, false),
    ("Emptied", 5, 3, true), ("Emptied", 0, 3, false),
  ])
  func onlyTheLossOfAWholeShardIsAsked(name: String, vanished: Int, shards: Int, isAsked: Bool) {
    let doubt = DeletionDoubt(accepted: [], withEmptyShard: ["Emptied"])
    #expect(doubt.applies(to: name, vanished: vanished, of: 300, shards: shards) == isAsked)
  }

  @Test func anAnnouncedWriteThatNeverArrivedIsRepeated() throws {
    let rounds = try Rounds()
    try rounds.copy(version: 1, generation: 1)
    rounds.parts.withLock { $0.removeLast(2) }
    rounds.cluster.target.remove(rounds.id, in: "Notes")
    #expect(try rounds.copy(version: 1, generation: 1).copied == 1)
  }

  @Test func aVersionThatReturnsToOldContentWins() throws {
    let rounds = try Rounds()
    try rounds.copy(version: 1)
    try rounds.copy(version: 3, title: "v1")
    try rounds.copy(version: 2)
    #expect(rounds.title == "v1")
  }

  @Test func aWriteOfAClientBetweenRoundsStays() throws {
    let rounds = try Rounds()
    try rounds.copy(version: 1)
    rounds.cluster.target.put(rounds.id, in: "Notes", ["properties": ["title": "client"]])
    #expect(try rounds.copy(version: 2).undecided == 0)
    #expect(rounds.title == "client")
  }

  @Test(arguments: [(true, "v2", 0), (false, "v1", 1)])
  func aKilledRoundIsUndecidedUntilItIsRepeated(isRepeated: Bool, title: String, count: Int) throws
  {
    let rounds = try Rounds()
    try rounds.copy(version: 1)
    rounds.parts.withLock { $0.removeLast(1) }
    if isRepeated { try rounds.copy(version: 1) }
    #expect(try rounds.copy(version: 2).undecided == count)
    #expect(rounds.title == title)
  }

  @Test func theLedgerOfAnOlderReleaseStillDecides() throws {
    let rounds = try Rounds()
    try rounds.copy(version: 1)
    rounds.parts.withLock { parts in
      parts = parts.map { $0.split(separator: "\n")[1] + "\n" }
    }
    try rounds.copy(version: 3)
    #expect(try rounds.copy(version: 2).undecided == 0 && rounds.title == "v3")
  }

  @Test(arguments: [nil, "anna"])
  func aPageReadsOnlyThePartsAboutItsIDs(tenant: String?) throws {
    let parts = Mutex<[String]>([])
    let read = Mutex<[Int]>([])
    let ledger = VersionLedger(parts: 0, isPartial: false) { number in
      read.withLock { $0.append(number) }
      return parts.withLock { $0[number - 1] }
    } store: { _, part in
      parts.withLock { $0.append(part) }
    }
    func page(_ numbers: [Int], of collection: String = "Notes") -> [ObjectVersions] {
      let partition = CopyPartition(collection: collection, tenant: tenant)
      return numbers.compactMap { number in
        let text = #"{"id":"\#(CopyCluster.id(number))","lastUpdateTimeUnix":\#(number)}"#
        return StoredObject(JSONPieces(text.utf8), in: partition).flatMap {
          ObjectVersions([$0], in: partition)
        }
      }
    }
    for numbers in [[1, 2], [4, 3], [6, 7], [8, 9]] { try ledger.announce(page(numbers)) }
    try ledger.announce(page([5], of: "Other"))
    var asked = page([6, 5, 4])
    ledger.addHistories(to: &asked)
    let numbers: [Int] = read.withLock { $0 }
    #expect(asked.map(\.history.pending) == [6, 0, 4] && numbers == [2, 3])
  }

  @Test func aCopyWithoutALedgerIsUndecided() throws {
    let rounds = try Rounds()
    try rounds.copy(version: 1)
    rounds.parts.withLock { $0 = [] }
    #expect(try rounds.copy(version: 2, isPartial: true).undecided == 1)
  }
}
