import Basics
import Dispatch
import Docker
import Findings
import Foundation
import Intake
import TestSupport
import Testing

@testable import Collecting

struct HistoryStoreTests {
  private let folder: TemporaryFolder
  private let store: HistoryStore
  private let owner: HistoryIndex.Owner

  init() throws {
    folder = try TemporaryFolder()
    owner = HistoryIndex.Owner(of: try Self.container(in: "/srv/shop"))
    store = try #require(HistoryStore(of: owner, ["XDG_STATE_HOME": folder.path]))
  }

  private static func labels(in folder: String) -> String {
    #"{"com.docker.compose.project":"shop","com.docker.compose.project.working_dir":"\#(folder)"}"#
  }

  private static func container(in folder: String) throws -> ContainerInspection {
    let json =
      #"[{"Id":"c1","Name":"/api","State":{"Status":"running"},"Config":{"Labels":\#(labels(in: folder))}}]"#
    return try #require(try ContainerInspection.list(json: Array(json.utf8)).first)
  }

  private static func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(second) * 1_000_000_000)
  }

  private static func file(_ id: String, at second: Int) -> [HistoryStore.LogFile] {
    let log = KeptLog(id: id, name: "api", service: "api", seen: time(second), activity: Activity())
    return [HistoryStore.LogFile(log) { json in json }].compactMap(\.self)
  }

  @discardableResult
  private func keep(_ id: String, at second: Int = 0) -> Bool {
    store.update(adding: Self.file(id, at: second), now: Self.time(second)) { _ in }
  }

  private func spoil(_ name: String, with text: String = "{") throws {
    try folder.shell("for file in logtriage/history/*/\(name); do echo '\(text)' > $file; done")
  }

  private var items: [StateItem] { StateFolder.items(["XDG_STATE_HOME": folder.path], repairs: []) }

  @Test func noWriterLosesTheLogOfAnother() {
    DispatchQueue.concurrentPerform(iterations: 8) { [store] number in
      while !store.update(adding: Self.file("c\(number)", at: 0), now: Self.time(0), { _ in }) {}
    }
    #expect(store.index()?.logs.count == 8)
  }

  @Test(arguments: [(29, true), (31, false)]) func aLogIsKeptForAMonth(days: Int, isKept: Bool) {
    keep("c1")
    keep("c2", at: days * 86_400)
    #expect((store.log("c1") != nil) == isKept)
  }

  @Test(arguments: [[5, 9], [9, 5]]) func theLaterLookAtAContainerStays(seconds: [Int]) {
    for second in seconds { keep("c1", at: second) }
    #expect(store.log("c1")?.seen == Self.time(9))
  }

  @Test func logsWithoutTroubleMakeRoomBeforeTheOldest() {
    var index = HistoryIndex(owner: owner)
    index.logs = (0..<4).map { number in
      HistoryIndex.Entry(
        id: "c\(number)", service: "api", start: Self.time(0), seen: Self.time(number),
        bytes: HistoryIndex.maxLogBytes / 2, hasTrouble: number < 3)
    }
    index.makeRoom(at: Self.time(9))
    #expect(index.logs.map(\.id) == ["c2", "c1"])
  }

  @Test(arguments: ["index.json", "log-c1.json"]) func aDamagedFileIsSetAside(name: String) throws {
    keep("c1")
    try spoil(name)
    #expect(keep("c2") && store.log("c1") == nil)
    #expect(store.damagedPaths.map(\.lastPathPart) == [name + ".damaged"])
  }

  @Test func aLaterVersionStaysAsItIs() throws {
    keep("c1")
    try spoil("index.json", with: #"{"schema":"logtriage.history/3"}"#)
    #expect(!keep("c2") && store.damagedPaths.isEmpty)
  }

  @Test func aDamagedHistoryStillBelongsToItsProject() throws {
    keep("c1")
    try spoil("index.json")
    #expect(items.map(\.owners) == [["shop"]])
  }

  @Test func aHistoryIsListedWithItsFolder() {
    keep("c1")
    #expect(items.map(\.title) == ["the history of shop in /srv/shop"])
  }

  @Test(arguments: [("/srv/shop", true), ("/home/shop", false)])
  func theEventsOfAnotherFolderAreLeftOut(origin: String, isKept: Bool) throws {
    let event =
      #"{"Type":"container","Action":"die","Actor":{"ID":"c0","Attributes":\#(Self.labels(in: origin))}}"#
    let kept = EngineMembers.events(
      Array(event.utf8), inFoldersOf: [try Self.container(in: "/srv/shop")])
    #expect(kept.isEmpty != isKept)
  }

  @Test func theDraftOfAKilledWriterIsRemoved() throws {
    keep("c1")
    try folder.shell("cd logtriage/history/*-shop && touch .a.new")
    keep("c2")
    #expect(try folder.shell("test -e logtriage/history/*-shop/.a.new") != 0)
  }

  private static func firstVersion(count: Int) -> String {
    let place = #"{"record":1,"line":1,"successes":0,"time":{"nanoseconds":0}}"#
    return """
      {"schema":"logtriage.history/1","owner":{"name":"shop"},"events":{},"incidents":[
       {"root":"api","affected":[],"kind":"failed","failures":\(count),"size":[],"ending":"api started again",
        "errors":[{"id":"e12ab","error":{"message":"no stock","outer":[]},"work":[],
          "sample":{"source":"logs/api.log","text":"no stock"},"extent":{"first":\(place),"last":\(place),"count":\(count)}}],
        "explanation":{"id":"work/failed","headline":"api fails","hasCause":false},
        "first":{"nanoseconds":0},"last":{"nanoseconds":10000000000},
        "isStartKnown":true,"isEndKnown":false,"activity":{"length":1,"bars":[],"traffic":[]}}]}
      """
  }

  @Test(arguments: [(5, true), (Int.max, false)])
  func theFirstVersionIsConvertedUnlessItsCountsCouldOverflow(count: Int, isConverted: Bool) throws
  {
    keep("c1")
    try folder.write("former.json", Self.firstVersion(count: count))
    try folder.shell(
      "for own in logtriage/history/*-shop; do rm -r $own; mv former.json ${own%-shop}.json; done")
    let index = try #require(store.index())
    let errors = index.logs.compactMap { entry in store.log(entry.id) }.flatMap(
      \.activity.errors.all)
    #expect(index.sightings.map(\.fact?.text) == (isConverted ? ["api fails"] : []))
    #expect(errors.map(\.key.id) == (isConverted ? ["e12ab"] : []))
  }

  @Test func aLaterLookAddsTheCauseThatTheFirstOneLacked() {
    func time(_ second: Int64) -> Timestamp { Timestamp(nanoseconds: second * 1_000_000_000) }
    var index = HistoryIndex(owner: owner)
    var later = Sighting(of: "db", first: time(110), last: time(110))
    later.loggedCause = Sighting.Fact(id: "docker/dependency-down", text: "db was not running")
    index.add(Sighting(of: "db", first: time(101), last: time(101)))
    index.add(later)
    #expect(index.sightings.map(\.loggedCause) == [later.loggedCause])
  }
}
