import Testing

/// Whether the errors of several services are one incident, and whose it is.
struct RelatedErrorTests {
  private static let compose = """
    services:
      broker: {image: 'rabbitmq:4'}
      mailer: {image: shop, environment: {BROKER_URL: 'amqp://broker:5672'}}
      worker: {image: shop, environment: {BROKER_URL: 'amqp://broker:5672'}}
    """

  private func incidents(_ errors: [String: String]) throws -> [[String: Any]] {
    var stack = MadeStack()
    stack.files["compose.yaml"] = Self.compose
    stack.add("broker", image: "rabbitmq:4")
    stack.log("broker", at: 5, "[info] <0.9.0> Server startup complete; 3 plugins started.")
    for client in ["mailer", "worker"] {
      stack.add(client, exit: errors[client] == nil ? nil : 1)
      stack.log(client, at: 20, errors[client] ?? "INFO ready")
    }
    return try stack.json()["incidents"] as? [[String: Any]] ?? []
  }

  private static let refusal = "amqp.exceptions.InternalError: Queue.declare: (541) INTERNAL_ERROR"

  @Test func clientsThatFailOnOneServerAreOneIncident() throws {
    let found = try incidents(["mailer": Self.refusal, "worker": Self.refusal])
    #expect(found.map { $0["server"] as? String } == ["broker"])
  }

  @Test func clientsWithErrorsOfTheirOwnAreNot() throws {
    let found = try incidents([
      "mailer": "KeyError: 'subject'", "worker": "ZeroDivisionError: division by zero",
    ])
    #expect(found.count == 2 && found.allSatisfy { $0["server"] as? String == nil })
  }

  @Test func aDatabasesRemarkDoesNotHideItsClientsCrash() throws {
    var stack = MadeStack()
    stack.files["compose.yaml"] =
      "services: {db: {image: 'postgres:17'}, api: {image: shop, depends_on: [db]}}"
    stack.add("db", image: "postgres:17")
    stack.add("api", exit: 1)
    stack.log("db", at: 2, "LOG:  database system is ready to accept connections")
    for second in 18...20 {
      stack.log("db", at: second, #"ERROR:  relation "migrations" does not exist at character 15"#)
    }
    stack.log("api", at: 21, "TypeError: unsupported operand type(s) for +: 'int' and 'str'")
    let text = try stack.report()
    #expect(
      text.prefix { $0 != "\n" }.contains("api") && !text.contains("because of db"), "\(text)")
  }

  @Test(arguments: [("mongodb://db:27017", true), ("mongodb://localhost:27017", false)])
  func localhostIsNotCorrectedWhereNoSettingHasIt(address: String, isAnnounced: Bool) throws {
    var stack = MadeStack()
    stack.files["compose.yaml"] =
      "services: {db: {image: 'mongo:8'}, api: {image: shop, environment: {DB_URL: '\(address)'}}}"
    stack.add("db", image: "mongo:8")
    stack.add("api", exit: 1)
    stack.log("api", at: 21, "Error: connect ECONNREFUSED 127.0.0.1:27017")
    let text = try stack.report()
    #expect(text.contains("[app/localhost-not-as-set]") == isAnnounced, "\(text)")
  }
}
