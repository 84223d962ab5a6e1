import Testing

/// A mismatch is the cause unless the lines of the failing run point elsewhere.
struct MismatchCauseTests {
  private static let mute = "Startup aborted. See the documentation for help."

  private static func stack(
    _ line: String, host: String = "localhost", password: String = "Right-one-7"
  ) -> MadeStack {
    let compose = """
      services:
        store: {image: postgres, environment: {POSTGRES_PASSWORD: Right-one-7}}
        app:
          image: shop
          environment: {DB_HOST: \(host), DB_PORT: 5432, DB_USER: postgres, DB_PASSWORD: \(password)}

      """
    return MadeStack(compose, appEndsWith: line)
  }

  @Test(arguments: [
    (Self.mute, "likely"), ("Error: connect ECONNREFUSED 127.0.0.1:5432", "confirmed"),
  ])
  func aLineOfItsClassConfirmsIt(line: String, confidence: String) throws {
    let cause = try Self.stack(line).cause()
    #expect(cause["id"] as? String == "app/connects-to-localhost")
    #expect(cause["confidence"] as? String == confidence)
  }

  @Test func rightValuesExplainNothing() throws {
    #expect(try Self.stack(Self.mute, host: "store").report().hasPrefix("FAULTY  app has crashed"))
  }

  @Test func aSilentLogStillGetsTheDiff() throws {
    #expect(try Self.stack(Self.mute).addedLines().contains { $0.contains("DB_HOST: store") })
  }

  @Test func theAddressOfTheResolverIsNoOtherPeer() throws {
    let stack = Self.stack("dial tcp: lookup base on 127.0.0.11:53: no such host", host: "base")
    #expect(try stack.addedLines().contains { $0.contains("DB_HOST: store") })
  }

  @Test func theHeadlineIsAboutThisStack() throws {
    let report = try Self.stack(Self.mute).report()
    #expect(report.hasPrefix("FAULTY  app probably cannot reach store: DB_HOST is localhost"))
  }

  @Test(arguments: [
    "  File \"/app/main.py\", line 9\nSyntaxError: expected ':'",
    "Error: EACCES: permission denied, open '/data/x'",
    "Error: connect ECONNREFUSED 127.0.0.1:11211",
  ])
  func aLineThatPointsElsewhereWins(line: String) throws {
    #expect(try Self.stack(line).addedLines().isEmpty)
  }

  @Test func aServerWithoutAPasswordDoesNotExplainAnotherCrash() throws {
    let compose = "services:\n  store: {image: postgres}\n  app: {image: shop}\n"
    #expect(try !MadeStack(compose, appEndsWith: Self.mute).report().contains("password-not-set]"))
  }

  @Test(arguments: [("SEARCH_API_KEY", true), ("MAPS_API_KEY", false)])
  func aForgottenClientGetsTheKeyThatAnotherHas(name: String, isEdited: Bool) throws {
    let compose = """
      services:
        store: {image: finder, environment: {ADMIN_SECRET: Right-one-7}}
        web: {image: shop, environment: {URL: 'http://store', SEARCH_API_KEY: Right-one-7}}
        app: {image: shop, environment: {URL: 'http://store', \(name): Old-one-6}}

      """
    let report = try MadeStack(compose, appEndsWith: "error: HTTP/1.1 401 Unauthorized").report()
    #expect(report.contains("Let app use the secret that store expects") == isEdited, "\(report)")
  }

  @Test func aSecretIsNamedByItsPlace() throws {
    let report = try Self.stack(Self.mute, host: "store", password: "Old-one-6").report()
    #expect(report.contains("DB_PASSWORD differs from POSTGRES_PASSWORD in"))
    #expect(!report.contains("-one-"))
  }

  @Test(arguments: ["DB_PW", "DB_AUTH"])
  func aPlainPasswordOfTheServerIsNeverShown(key: String) throws {
    let compose = """
      services:
        store: {image: postgres, environment: {POSTGRES_PASSWORD: Zebra}}
        app:
          image: shop
          environment: {DB_HOST: store, DB_USER: postgres, \(key): Giraffe}

      """
    #expect(try !MadeStack(compose, appEndsWith: Self.mute).report("--json").contains("Zebra"))
  }

  @Test(arguments: [("keeper", true), ("reader", false)])
  func theLogNamesAUserThatNoSettingHas(user: String, isEdited: Bool) throws {
    let compose = """
      services:
        store: {image: postgres, environment: {POSTGRES_USER: keeper, POSTGRES_PASSWORD: Right-7}}
        app: {image: shop, environment: {DB_HOST: store, DB_PASSWORD: Old-6}}

      """
    let line = "error: password authentication failed for user \"\(user)\""
    #expect(try MadeStack(compose, appEndsWith: line).addedLines().isEmpty != isEdited)
  }

  @Test func aRefusalOfOneServerChangesNoLoginOfAnother() throws {
    let compose = """
      services:
        store: {image: postgres, environment: {POSTGRES_PASSWORD: Right-one-7}}
        cache: {image: redis, command: redis-server --requirepass Cache-1}
        app:
          image: shop
          environment:
            DATABASE_URL: postgres://postgres:Right-one-7@store/postgres
            REDIS_HOST: cache
            REDIS_PASSWORD: Cache-2

      """
    let line = "error: password authentication failed for user \"postgres\""
    #expect(try MadeStack(compose, appEndsWith: line).addedLines().isEmpty)
  }

  @Test func anExpiredCertificateIsRenewedAtTheServer() throws {
    let cause = try Self.stack("Error: certificate has expired", host: "store").cause()
    #expect(cause["service"] as? String == "store")
  }

  @Test(arguments: [("port 3000", true), ("http://0.0.0.0:3000", false)])
  func onlyALoggedAddressRefutesALoopback(address: String, isEdited: Bool) throws {
    let compose = """
      services:
        store: {image: relay, environment: {HOST: 127.0.0.1}}
        app: {image: shop, environment: {API_URL: 'http://store:3000'}}

      """
    var stack = MadeStack(compose, appEndsWith: "Error: connect ECONNREFUSED 172.18.0.2:3000")
    stack.log("store", at: 2, "Server listening on \(address)")
    #expect(try stack.addedLines().contains { $0.contains("HOST: 0.0.0.0") } == isEdited)
  }

  /// A running client of port 5433, and a server that the kernel shows on 5432.
  private static func checked(serverUptime: Int = 60, peers: String = "") -> MadeStack {
    var stack = MadeStack()
    stack.files["compose.yaml"] = """
      services:
        store: {image: shop}
        app: {image: shop, command: serve --db store:5433}

      """
    for name in ["store", "app"] {
      stack.add(name)
      stack.log(name, at: 1, "Server is ready")
    }
    stack.files["checks.json"] = """
      {"schema":"logtriage.checks/1","containers":[
      {"container":"shop-store-1","uptimeSeconds":\(serverUptime),"paths":{},
       "listeners":[{"scope":"all","port":5432}]},
      {"container":"shop-app-1","uptimeSeconds":60,"paths":{},"listeners":[],"peers":[\(peers)]}]}
      """
    return stack
  }

  @Test func aClosedPortIsSaidWithoutAComplaint() throws {
    #expect(try Self.checked().report().hasPrefix("FAULTY  app cannot reach store"))
  }

  @Test func anEstablishedConnectionRefutesIt() throws {
    #expect(try Self.checked(peers: #"{"scope":"single","port":5432}"#).verdict() == "HEALTHY")
  }

  @Test func aServerThatStillStartsHasNoWrongPort() throws {
    #expect(try Self.checked(serverUptime: 2).verdict() == "HEALTHY")
  }

  @Test(arguments: [("-a Old-one-6", "-a differs from"), ("", "has no password")])
  func thePasswordOptionOfAClientCounts(option: String, statement: String) throws {
    let compose = """
      services:
        store: {image: redis, command: redis-server --requirepass Right-one-7}
        app: {image: shop, command: redis-cli -h store \(option) ping}

      """
    let report = try MadeStack(compose, appEndsWith: "NOAUTH Authentication required.").report()
    #expect(report.contains(statement) && !report.contains("-one-"), "\(report)")
  }
}

extension MadeStack {
  /// A stack whose service `app` has ended with some lines, while `store` runs.
  fileprivate init(_ compose: String, appEndsWith lines: String) {
    self.init()
    files["compose.yaml"] = compose
    log("store", at: 1, "Server is ready")
    files["compose-logs.txt"] =
      lines.split(separator: "\n").map { "app-1  | \(Self.time(9)) \($0)\n" }.joined()
      + "app-1 exited with code 1\n"
  }

  /// The first cause of the JSON report.
  fileprivate func cause() throws -> [String: Any] {
    (try json()["causes"] as? [[String: Any]])?.first ?? [:]
  }

  /// The lines that the first remedy adds to the files.
  fileprivate func addedLines() throws -> [String] {
    let remedy = (try json("--no-redact")["remedies"] as? [[String: Any]])?.first
    return (remedy?["patch"] as? String ?? "").split(separator: "\n")
      .filter { $0.hasPrefix("+") && !$0.hasPrefix("+++") }.map { String($0.dropFirst()) }
  }
}
