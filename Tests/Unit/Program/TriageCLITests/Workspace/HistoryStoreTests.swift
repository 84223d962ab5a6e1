@testable import Collecting
import Dispatch
import Docker
import Findings
import Foundation
import TestSupport
import Testing

@Suite struct HistoryStoreTests {
  private let folder: TemporaryFolder
  private let store: HistoryStore
  private let owner: StoredHistory.Owner

  init() throws {
    folder = try TemporaryFolder()
    store = try #require(HistoryStore(["XDG_STATE_HOME": folder.path]))
    let containers = try ContainerInspection.list(
      json: Array(
        #"[{"Id":"c1","Name":"/api","State":{"Status":"running"},"Config":{"Image":"a"}}]"#.utf8))
    owner = StoredHistory.Owner(of: try #require(containers.first))
  }

  private static func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(second) * 1_000_000_000)
  }

  private static func record(at second: Int, _ headline: String = "api fails") -> IncidentRecord {
    IncidentRecord(
      root: "api", explanation: .init(id: "work/failed", headline: headline), first: time(second),
      last: time(second + 10))
  }

  @discardableResult
  private func keep(_ records: [IncidentRecord]) -> Bool {
    store.update(owner, now: records.last?.last ?? Self.time(0)) { history in
      for record in records { history.incidents.merge(record) }
    }
  }

  private var stored: [IncidentRecord] { store.read(owner)?.incidents ?? [] }

  @Test func noWriterLosesTheIncidentOfAnother() {
    DispatchQueue.concurrentPerform(iterations: 8) { [store, owner] number in
      while !store.update(
        owner, now: Self.time(0), { $0.incidents.merge(Self.record(at: 100 * number)) })
      {}
    }
    #expect(stored.count == 8)
  }

  @Test(arguments: [(5, 1), (100, 2), (29 * 86_400, 2), (31 * 86_400, 1)])
  func eachIncidentIsKeptOnceAndForAMonth(later: Int, count: Int) {
    keep([Self.record(at: 0), Self.record(at: later)])
    #expect(stored.count == count)
  }

  @Test(arguments: [(1, 50)])
  func theOldestIncidentsMakeRoom(length: Int, count: Int) {
    keep((1...60).map { Self.record(at: 100 * $0, String(repeating: "x", count: length)) })
    #expect(stored.map(\.first) == (1...60).suffix(count).map { Self.time(100 * $0) })
  }

  @Test(arguments: [true, false]) func theExplanationThatSaysMoreStays(comesFirst: Bool) {
    var explained = Self.record(at: 0, "api has a wrong password")
    explained.explanation.hasCause = true
    keep(comesFirst ? [explained, Self.record(at: 0)] : [Self.record(at: 0), explained])
    #expect(stored.map(\.explanation) == [explained.explanation])
  }

  @Test(arguments: [
    (#"{"schema":"logtriage.hist"#, true), (#"{"schema":"logtriage.history/2"}"#, false),
  ])
  func aDamagedFileIsReplacedAndALaterVersionIsNot(text: String, isReplaced: Bool) throws {
    keep([Self.record(at: 0)])
    try folder.shell("for file in logtriage/history/*.json; do echo '\(text)' > $file; done")
    #expect(keep([Self.record(at: 100)]) == isReplaced)
  }

  @Test(arguments: [(RecentChange.Kind.file, 2), (.image, 1)])
  func onlyAnotherEditMakesAnotherIncidentInOneContainer(kind: RecentChange.Kind, count: Int) {
    var (first, second) = (Self.record(at: 0), Self.record(at: 5, "api fails otherwise"))
    first.explanation.change = RecentChange(
      service: "api", kind: .file, name: "a", time: Self.time(0))
    second.explanation.change = RecentChange(
      service: "api", kind: kind, name: "a", time: Self.time(4))
    keep([first, second])
    #expect(stored.count == count)
  }

  @Test func theDraftOfAKilledWriterIsRemoved() throws {
    keep([Self.record(at: 0)])
    try folder.write("logtriage/history/.a.json.7-0.new", "{")
    keep([Self.record(at: 100)])
    #expect(stored.count == 2)
    #expect(try folder.shell("test -e logtriage/history/.a.json.7-0.new") != 0)
  }

  @Test func aRecordOfTheFirstVersionOpens() throws {
    let text = """
      {"root":"api","affected":[],"kind":"failed","failures":0,"size":[],"errors":[],
       "explanation":{"id":"work/failed","headline":"api fails","hasCause":false},
       "first":{"nanoseconds":0},"last":{"nanoseconds":10000000000},
       "isStartKnown":true,"isEndKnown":false,"activity":{"length":1,"bars":[],"traffic":[]}}
      """
    #expect(
      try JSONDecoder().decode(IncidentRecord.self, from: Data(text.utf8)) == Self.record(at: 0))
  }

  @Test(arguments: [(5, true), (Int.max, false)])
  func aCountThatCouldOverflowIsRefused(count: Int, isPlausible: Bool) {
    var record = Self.record(at: 0)
    record.failures = count
    #expect(record.isPlausible == isPlausible)
  }
}
