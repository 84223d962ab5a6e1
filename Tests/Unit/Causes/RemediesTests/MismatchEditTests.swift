import ComposeFile
import Diagnosis
import Findings
import StackModel
import TestSupport
import Testing

/// A wrong value is put right wherever it is written.
struct MismatchEditTests {
  /// The files after the edit for their first mismatch, which needs no log line to be a cause.
  private static func repaired(_ files: [String: String]) throws -> [String: String] {
    var stack = PlannedStack("")
    stack.files = files
    let found = stack.model.mismatches
    try #require(found.first?.certainty == .likely, "\(found.map(\.headline))")
    let remedy = stack.remedy(try #require(found[0].kind.failureClasses.first), of: "app")
    return stack.files(after: remedy)
  }

  private static let wrong: [(WiredStack.Part, String)] = [
    (.host, "localhost"), (.host, "elsewhere"), (.port, "1234"), (.user, "nobody"),
    (.password, "Old-one-6"), (.database, "sales"),
  ]

  @Test(arguments: Sweep.of(WiredStack.Server.allCases, few: 2), WiredStack.Place.allCases)
  func eachWrongValueIsPutBack(server: WiredStack.Server, place: WiredStack.Place) throws {
    let good = WiredStack(server, place)
    for (part, value) in Self.wrong where good.values[part] != nil {
      var broken = good
      broken.values[part] = value
      var wanted = good.files
      if place == .dotEnv, part == .password {
        // The password stays in the file that has it, so the client gets a line of its own.
        let address = (good.files[".env"] ?? "").dropFirst("ADDRESS=".count).dropLast()
        wanted = broken.files.mapValues { $0.replacing("${ADDRESS}", with: String(address)) }
      }
      // A mounted file cannot refer to the password, and gets no copy of it.
      if [.yaml, .ini].contains(place), part == .password { wanted = broken.files }
      #expect(try Self.repaired(broken.files) == wanted, "\(part) is \(value)")
    }
  }

  @Test(arguments: WiredStack.Server.allCases, WiredStack.Place.allCases)
  func rightValuesAreNoMismatch(server: WiredStack.Server, place: WiredStack.Place) {
    var stack = PlannedStack("")
    stack.files = WiredStack(server, place).files
    #expect(stack.model.mismatches.map(\.headline) == [])
  }

  /// The lines that the edit brings into the files.
  private static func added(_ compose: String, _ others: [String: String] = [:]) throws -> [String]
  {
    let files = others.merging(["compose.yaml": compose + "\n"]) { $1 }
    let old = files.values.flatMap { $0.split(separator: "\n") }
    return try repaired(files).values.flatMap { $0.split(separator: "\n") }
      .filter { !old.contains($0) }.map(String.init)
  }

  @Test func aVariableThatAlsoPublishesThePortIsLeftAlone() throws {
    let compose = """
      services:
        store: {image: postgres, ports: ['${PORT}:5432']}
        app:
          image: shop
          environment:
            DB_HOST: store
            DB_PORT: ${PORT}
      """
    #expect(try Self.added(compose, [".env": "PORT=5433\n"]) == ["      DB_PORT: 5432"])
  }

  @Test func aVariableThatTheServerReadsIsLeftAlone() throws {
    let compose = """
      services:
        store: {image: mysql, env_file: .env}
        app:
          image: shop
          environment:
            DB_HOST: store
            DB_USER: keeper
            DB_PASSWORD: ${MYSQL_ROOT_PASSWORD}
      """
    let variables = "MYSQL_ROOT_PASSWORD=Root-1\nMYSQL_USER=keeper\nMYSQL_PASSWORD=Own-2\n"
    let added = try Self.added(compose, [".env": variables])
    #expect(added.count == 1 && added[0].hasPrefix("      DB_PASSWORD: "))
  }

  @Test(arguments: [("--api-port 8001", 0), ("--workers 2", 1)])
  func aPortThatTheServerIsToldIsNoMismatch(option: String, count: Int) {
    let stack = PlannedStack(
      """
      store: {image: relay, command: uvicorn main:app --port 8000 \(option)}
      app: {image: shop, environment: {API_URL: 'http://store:8001'}}
      """)
    #expect(stack.model.mismatches.count == count)
  }

  @Test func aValueInAnAnchorIsMendedThere() throws {
    let compose = """
      x-settings: &settings
        REDIS_URL: redis://localhost:6379
      services:
        store: {image: redis}
        app: {image: shop, environment: *settings}
        worker: {image: shop, environment: *settings}
      """
    #expect(try Self.added(compose) == ["  REDIS_URL: redis://store:6379"])
  }

  @Test func aFileBesideThePathThatIsReadIsMountedThere() throws {
    let compose = """
      services:
        app:
          image: shop
          command: serve --config /etc/shop/site.yml
          volumes:
            - ./site.yml:/etc/site.yml
      """
    #expect(
      try Self.added(compose, ["site.yml": "a: 1\n"]) == ["      - ./site.yml:/etc/shop/site.yml"])
  }

  @Test func quotesThatReachTheProgramAreRemoved() throws {
    let compose = """
      services:
        store: {image: postgres, environment: {POSTGRES_PASSWORD: Right-one-7}}
        app:
          image: shop
          environment:
            - DB_HOST=store
            - DB_USER=postgres
            - DB_PASSWORD="Right-one-7"
      """
    #expect(try Self.added(compose) == ["      - DB_PASSWORD=Right-one-7"])
  }
}
