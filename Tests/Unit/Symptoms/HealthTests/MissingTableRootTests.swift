import Findings
import Testing

@testable import Health

/// A table that a database misses is the fault of the one client that fails with it.
struct MissingTableRootTests {
  private static let logged = MadeTimeline.Entry.bad(
    #"query failed: relation "birds" does not exist"#, .error, .databaseNotPrepared)

  private func client(_ name: String, _ entry: MadeTimeline.Entry, of server: String = "db")
    -> MadeTimeline
  {
    MadeTimeline.running(name).logs(.ready, at: [0]).logs(entry, every: 1, 100...130).needs(server)
  }

  private func roots(_ clients: MadeTimeline...) -> [String] {
    let text = #"relation "birds" does not exist at character 15"#
    let database = MadeTimeline.running("db").logs(.ready, at: [0])
      .logs(.bad(text, .error, .databaseNotPrepared), every: 1, 100...130)
    return MadeTimeline.health(clients + [database], at: 130).incidents.map(\.root)
  }

  @Test func aClientThatLogsTheErrorIsTheRoot() {
    #expect(roots(client("api", Self.logged)) == ["api"])
  }

  @Test func aClientThatOnlyFailsRequestsIsTheRoot() {
    #expect(roots(client("api", .requests(.failedRequests))) == ["api"])
  }

  @Test func theCallerOfThatClientIsNoRoot() {
    let caller = client("web", .requests(.failedRequests), of: "api")
    #expect(roots(client("api", Self.logged), caller) == ["api"])
  }

  @Test func twoClientsLeaveTheFaultWithTheirDatabase() {
    #expect(roots(client("api", Self.logged), client("worker", Self.logged)) == ["db"])
  }
}
