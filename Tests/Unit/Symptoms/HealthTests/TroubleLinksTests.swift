import Findings
import Testing

@testable import Health

/// The incidents of a stack at second 130, each written as `root < affected affected`.
struct TroubleLinksTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let services: [MadeTimeline]
    let incidents: [String]

    init(_ claim: String, _ services: MadeTimeline..., gives incidents: String...) {
      (testDescription, self.services, self.incidents) = (claim, services, incidents)
    }
  }

  private static func crashed(_ name: String, _ entry: MadeTimeline.Entry = .fatal) -> MadeTimeline
  {
    MadeTimeline.container(name, .exited) { $0.exitCode = 1 }.logs(entry, at: [99])
  }

  private static func stopped(_ name: String) -> MadeTimeline {
    .container(name, .exited) { $0.exitCode = 143 }
  }

  private static func failing(_ name: String, _ entry: MadeTimeline.Entry, from: Double = 100)
    -> MadeTimeline
  {
    MadeTimeline.running(name).logs(.ready, at: [0]).logs(entry, every: 1, from...130)
  }

  private static func pair(_ text: String, _ failureClass: FailureClass) -> (
    MadeTimeline, MadeTimeline
  ) {
    (
      failing("api", .bad("query failed: " + text, .error, failureClass)).needs("db"),
      failing("db", .bad(text, .error, failureClass))
    )
  }

  private static let unhealthy = MadeTimeline.container("api", .running) { $0.probe = .failing }
  private static let login = pair("password authentication failed", .wrongCredentials)
  private static let table = pair("relation items does not exist", .databaseNotPrepared)
  private static let noKey = MadeTimeline.Entry.bad("KeyError", .fatal, .settingMissing)
  private static let noFile = MadeTimeline.Entry.bad(
    "a: no such file or directory", .fatal, .fileMissing)
  private static let noOther = MadeTimeline.Entry.bad(
    "b: no such file or directory", .fatal, .fileMissing)

  static let cases: [Case] = [
    Case(
      "a client follows the service that it names", failing("api", .refused(by: "db")),
      crashed("db"), gives: "db < api"),
    Case(
      "but not another one", failing("api", .refused(by: "cache")), .running("cache"),
      crashed("db"), gives: "db", "api"),
    Case(
      "a chain has one root", failing("web", .requests(.failedRequests)).needs("api"),
      failing("api", .refused(by: "db")), crashed("db"), gives: "db < api web"),
    Case(
      "a health check fails for a stopped dependency", unhealthy.needs("store"), stopped("store"),
      gives: "store < api"),
    Case("and not for a running one", unhealthy.needs("store"), .running("store"), gives: "api"),
    Case(
      "a crash with its own reason is its own root", crashed("api", noKey).needs("db"),
      stopped("db"), gives: "api", "db"),
    Case(
      "a container that waits is blocked", MadeTimeline.container("web", .created).needs("api"),
      unhealthy, gives: "api < web"),
    Case("a refused login is the client's", login.0, login.1, gives: "api"),
    Case("a missing table is the server's", table.0, table.1, gives: "db < api"),
    Case(
      "two crashes in the same words are two", crashed("a", noFile), crashed("b", noOther),
      gives: "a", "b"),
    Case(
      "of two that blame each other the earlier", failing("a", .refused(by: "b"), from: 110),
      failing("b", .refused(by: "a")), gives: "b < a"),
    Case(
      "an address that nothing maps", failing("api", .refused()), crashed("db"), gives: "db < api"
    ),
    Case(
      "but not behind a service that only logs errors", failing("api", .refused()),
      failing("search", .error, from: 110), gives: "search", "api"),
    Case(
      "unless it logs one for each attempt", failing("api", .refused()), failing("db", .error),
      gives: "db < api"),
    Case(
      "nor behind one of two that have died", failing("api", .refused()), crashed("db"),
      crashed("cache", noKey), gives: "cache", "db", "api"),
    Case(
      "a service that died follows nobody by a guess", crashed("api", .refused()),
      failing("search", .error), gives: "api", "search"),
    Case(
      "but follows the one that it names", crashed("api", .refused(by: "db")), crashed("db"),
      gives: "db < api"),
    Case(
      "refusals that only begin with the errors of another service", failing("api", .error),
      failing("model", .requests(.refusedRequests)), gives: "model", "api"),
    Case(
      "a server that calls nobody follows nobody", failing("api", .refused()),
      failing("proxy", .refused(by: "api")), crashed("db"), gives: "db", "api < proxy"),
    Case("stopped services are one incident", stopped("a"), stopped("b"), gives: "a < b"),
    Case(
      "so are the nodes of a cluster", crashed("a", noKey).with { $0.cluster = "c" },
      failing("b", .error).with { $0.cluster = "c" }, gives: "a < b"),
    Case(
      "a crash goes before old errors", failing("a", .error, from: 1), crashed("b", noKey),
      gives: "b", "a"),
    Case(
      "and before a noisy pair", table.0, table.1, crashed("b", noKey), gives: "b", "db < api"),
    Case(
      "failing requests go before newer noise", failing("a", .error, from: 120),
      failing("b", .requests(.failedRequests)).needs("db"), gives: "b", "a"),
  ]

  @Test(arguments: [("172.25.0.3", 1), ("localhost", 2), ("127.0.0.1", 2)])
  func anErrorAboutTheOwnLoopbackFollowsNoOtherService(host: String, incidents: Int) {
    let refused = MadeTimeline.Entry.bad("dial \(host):6379: refused", .error, .connectionRefused)
    let client = MadeTimeline.running().logs(refused, every: 1, 100...130)
    let other = Self.crashed("ledger")
    #expect(MadeTimeline.health([client, other], at: 130).incidents.count == incidents)
  }

  @Test(arguments: [(["db"], "because of db"), ([], "while db fails")])
  func onlyADependencyIsABecause(peers: [String], words: String) {
    let client = Self.failing("api", .refused()).with { $0.dependencies = Set(peers) }
    let health = MadeTimeline.health([client, Self.crashed("db")], at: 130)
    #expect(health.services["api"]?.status.reason.hasSuffix(words) == true)
  }

  @Test(arguments: cases)
  func rootsAreFound(_ row: Case) {
    let incidents = MadeTimeline.health(row.services, at: 130).incidents.map { incident in
      incident.root
        + (incident.affected.isEmpty ? "" : " < " + incident.affected.joined(separator: " "))
    }
    #expect(incidents == row.incidents)
  }

  @Test(arguments: cases)
  func theOrderOfTheServicesDoesNotMatter(_ row: Case) {
    #expect(
      MadeTimeline.health(row.services, at: 130)
        == MadeTimeline.health(row.services.reversed(), at: 130))
  }

  @Test(arguments: [
    ([login.0, login.1], "api"), ([table.0, table.1], "db"), ([failing("api", .error)], "api"),
  ])
  private func aPeriodHasOneRootWhetherItIsOverOrNot(behind: [MadeTimeline], root: String) {
    let proxy = MadeTimeline.running("proxy").needs("api")
    let open = MadeTimeline.health(behind + [proxy.fails(100...130, .ongoing)], at: 130)
    let over = MadeTimeline.health(behind + [proxy.fails(100...130, .over)], at: 900)
    #expect(open.incidents.map(\.root) == [root] && over.past.map(\.root) == [root])
  }

  @Test(arguments: [(FailureClass.wrongCredentials, "api"), (.diskFull, "db")])
  func onlyARefusedLoginIsTheFaultOfAClientThatLogsNoReason(error: FailureClass, root: String) {
    let client = MadeTimeline.running("api", since: 131).needs("db")
    let proxy = MadeTimeline.running("proxy").needs("api").fails(100...130, .over)
    let server = Self.failing("db", .bad("refused", .error, error))
    #expect(MadeTimeline.health([proxy, client, server], at: 900).past.first?.root == root)
  }

  @Test func aServerThatRefusesAFailingClientIsHealthyAndPartOfItsIncident() {
    let server = MadeTimeline.health([Self.login.0, Self.login.1], at: 130).services["db"]
    #expect(server?.status.state == .healthy && server?.incident == "api")
  }

  @Test(arguments: [(3 * 86_400.0, "api"), (600, "reports")])
  func aRouteThatHasFailedForDaysRanksBelowANewFault(age: Double, first: String) {
    let reports = MadeTimeline.running("reports", since: -age - 10).logs(.ready, at: [-age - 10])
      .logs(.requests(.failedRequests), at: [-age] + (100...130).map(Double.init))
    let health = MadeTimeline.health([reports, Self.failing("api", .error)], at: 130)
    #expect(health.incidents.first?.root == first)
  }
}
