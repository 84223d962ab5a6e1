import Testing

/// Every restarted PostgreSQL says that it skips its initialization, so that line proves no fault.
struct RefusedLoginTests {
  @Test(arguments: [(1, "UNKNOWN"), (5, "FAULTY")])
  func oneMistypedPasswordIsNoFault(refusals: Int, verdict: String) throws {
    var stack = MadeStack()
    stack.add("db", image: "postgres:15")
    stack.log(
      "db", at: 0,
      "PostgreSQL Database directory appears to contain a database; Skipping initialization")
    let prefix = "2026-01-01 10:00:00.000 UTC [7]"
    stack.log("db", at: 1, "\(prefix) LOG:  database system is ready to accept connections")
    for second in 100..<100 + refusals {
      stack.log("db", at: second, "\(prefix) FATAL:  password authentication failed for user \"a\"")
    }
    #expect(try stack.verdict() == verdict)
  }
}
