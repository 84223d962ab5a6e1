import Testing

/// An exit with status 0 completes only a job, and only without a fatal error.
struct LastRunTests {
  private static let fatal = "CRITICAL the ledger has an unknown layout"

  private func report(
    _ lines: [(second: Int, text: String)], started: Int = 0, compose: String? = nil,
    name: String = "tally", restart: String = "no"
  ) throws -> String {
    var stack = MadeStack()
    stack.add("cache")
    stack.log("cache", at: 90, "Listening on port 6379")
    stack.add(name, started: started, exit: 0, restart: restart, ended: started + 30)
    for (second, text) in lines { stack.log(name, at: second, text) }
    stack.files["compose.yaml"] = compose.map { keys in
      "name: shop\nservices:\n  cache: {image: shop}\n  \(name): {image: shop, \(keys)}\n"
    }
    return try stack.report()
  }

  @Test func aFatalErrorBeforeTheExitIsACrash() throws {
    let report = try report([(1, "INFO tally 2.1"), (29, Self.fatal)])
    #expect(report.hasPrefix("FAULTY") && report.contains("unknown layout"), "\(report)")
  }

  @Test func aJobThatWentOnAfterItIsComplete() throws {
    let report = try report([(1, Self.fatal), (29, "INFO converted the ledger")])
    #expect(!report.hasPrefix("FAULTY"), "\(report)")
  }

  @Test func theFatalErrorOfAnEarlierRunIsNoCrash() throws {
    let report = try report([(1, Self.fatal)], started: 50)
    #expect(!report.hasPrefix("FAULTY"), "\(report)")
  }

  @Test(arguments: [("celery -A shop worker", true), ("celery -A shop purge", false)])
  func aWorkerIsNoJob(command: String, isFault: Bool) throws {
    let report = try report([(1, "INFO tally 2.1")], compose: "command: \(command)")
    #expect(report.hasPrefix("FAULTY") == isFault, "\(report)")
  }

  @Test(arguments: [("tally", true), ("createbuckets", false)])
  func aRestartPolicyMarksAServerUnlessItsNameIsThatOfAJob(name: String, isFault: Bool) throws {
    let report = try report(
      [(1, "INFO tally 2.1")], compose: "restart: on-failure", name: name, restart: "on-failure")
    #expect(report.hasPrefix("FAULTY") == isFault, "\(report)")
  }
}
