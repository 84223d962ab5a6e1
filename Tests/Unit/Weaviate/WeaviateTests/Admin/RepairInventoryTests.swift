import JSON
import StackModel
import Testing
import Weaviate

@testable import WeaviateAdmin

private func json(_ text: String) -> JSONValue { JSONValue(text.utf8) ?? .null }

private func copy(_ service: String, _ shard: String, bytes: Int = 1) -> ShardCopy {
  ShardCopy(service: service, folder: "docs", shard: shard, bytes: bytes)
}

struct RepairInventoryTests {
  @Test func theFilesOfAShardAddUp() {
    let lines = ["3 ./docs/a/lsm/objects/1.db", "4 ./docs/a/lsm/objects/2.wal"]
    #expect(ShardCopy.all(in: lines, of: "n1") == [copy("n1", "a", bytes: 7)])
  }

  @Test(arguments: [
    "3 ./docs.lost/a/lsm/objects/1.db", "3 ./before-repair/docs/a/lsm/objects/1.db",
    "0 ./docs/a/lsm/objects/1.wal", "3 ./docs/a/lsm/property_x/1.db", "x ./docs/a/lsm/objects/1",
  ])
  func otherFilesAreNoShard(line: String) { #expect(ShardCopy.all(in: [line], of: "n1") == []) }

  @Test(arguments: [("Docs", 0), ("Other", 1)])
  func aKeptShardNeedsAKeptSchema(collection: String, orphans: Int) {
    let schemas = [
      "n1": [json(#"{"class":"\#(collection)"}"#)], "n2": [json(#"{"class":"Docs"}"#)],
    ]
    let inventory = Inventory(schemas: schemas, shards: [copy("n1", "a"), copy("n2", "b")])
    #expect(inventory.orphans(outside: ["n2"]).count == orphans)
  }

  @Test(arguments: [
    (["n2"], [:], false), (["n2", "n3"], [:], true),
    (["n1", "n3"], ["n1": "a", "n2": "b", "n3": "a"], false),
    (["n1", "n3"], ["n1": "a", "n2": "b", "n3": "c"], true),
  ])
  func onlyANameOfSeveralSidesIsMerged(aside: [String], leaders: [String: String], isMerged: Bool) {
    let names = ["n1": "Docs", "n2": "Stray", "n3": "Docs"]
    let inventory = Inventory(schemas: names.mapValues { [json(#"{"class":"\#($0)"}"#)] })
    let nodes = aside.map { RepairNode(service: $0, config: .null) }
    #expect(
      inventory.warnings(aside: nodes, leaders: leaders).joined().contains("(Docs)") == isMerged)
  }

  @Test(arguments: [
    ("store", "/new", "/new/db", true), ("store", "/old", "/old/db", true),
    ("store", "/new", "/new", false), ("other", "/new", "/new/db", false),
  ])
  func aVolumeKeepsItsDataAtAnyPath(volume: String, target: String, path: String, isKept: Bool) {
    let container = json(
      #"{"Config":{"Env":["PERSISTENCE_DATA_PATH=/old/db"]},"#
        + #""Mounts":[{"Type":"volume","Name":"store","Destination":"/old"}]}"#)
    let mount = #"{"type":"volume","source":"\#(volume)","target":"\#(target)"}"#
    let config = json(#"{"services":{"n1":{"volumes":[\#(mount)]}}}"#)
    let node = RepairNode(service: "n1", config: .null).withDataPath(path)
    let fate = DataPlace(container: container).fate(in: DataPlace(of: node, in: config))
    #expect(fate == (isKept ? .kept : .leftBehind))
  }

  @Test func aJournalIsReadAsItWasWritten() {
    var journal = RepairJournal()
    journal.expectInPlace([copy("n1", "a", bytes: 1 << 40)], [json(#"{"class":"Docs"}"#)], on: "n1")
    (journal.read, journal.clients, journal.notedLosses) = (["n1/docs/a"], ["1f": "app"], ["some"])
    #expect(RepairJournal(journal.text) == journal)
  }

  @Test(arguments: ["", "{}", #"{"format":1,"stage":"moved","shards":[["n1","..","a",1]]}"#])
  func aDamagedJournalIsRefused(text: String) { #expect(RepairJournal(text) == nil) }

  @Test(arguments: [(["field"], 1), (["field", "word"], 0), ([], 0)])
  func aCollectionMustHaveOneOfItsOldSettings(old: [String], differences: Int) {
    func settings(_ tokenization: String) -> JSONValue {
      json(#"{"class":"Docs","properties":[{"name":"a","tokenization":"\#(tokenization)"}]}"#)
    }
    let found = Inventory.differences(of: settings("word"), from: old.map(settings), nodes: 3)
    #expect(found.count == differences)
  }
}

struct ShardGatheringTests {
  private func gathering(
    held: [ShardCopy] = [], _ candidates: [ShardCopy], anySlot: Bool = false, tenants: Bool = false
  ) -> ShardGathering {
    ShardGathering(
      slots: ["docs": .init(names: ["a", "b"], hasTenants: tenants)], held: held,
      candidates: candidates, usesAnySlot: anySlot)
  }

  @Test func theLargestReplicaComesFirst() {
    let moves = gathering([copy("n1", "a"), copy("n3", "a", bytes: 9)]).moves
    #expect(moves.map(\.copy.service) == ["n3"])
  }

  @Test func anUnreadShardKeepsItsSlot() {
    let plan = gathering(held: [copy("n2", "a")], [copy("n1", "a"), copy("n1", "b")])
    #expect(plan.moves.map(\.slot) + plan.cleared == ["docs/b", "docs/b"])
  }

  @Test(arguments: [(true, false, 1), (false, false, 0), (true, true, 0)])
  func aForeignShardTakesAnySlotWithoutTenants(anySlot: Bool, tenants: Bool, moves: Int) {
    let plan = gathering([copy("n1", "x"), copy("n1", "y")], anySlot: anySlot, tenants: tenants)
    #expect(plan.moves.count == moves)
  }
}
