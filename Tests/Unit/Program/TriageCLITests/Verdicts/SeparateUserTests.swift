import Testing

/// A database user with its own password is never offered the login of the database's owner.
struct SeparateUserTests {
  private static let job = #"{"level":"info","msg":"job completed","job":"export","duration_ms":9}"#

  private static func report(
    user: String, jobsBefore: Int = 0, isRefused: Bool = true, line: String = job
  ) throws
    -> String
  {
    var stack = MadeStack()
    stack.files[".env"] = "OWNER_PASSWORD=Right-one-7\nEXPORT_PASSWORD=Old-one-6\n"
    stack.files["compose.yaml"] = """
      services:
        db:
          image: postgres:15
          environment: {POSTGRES_USER: keeper, POSTGRES_PASSWORD: '${OWNER_PASSWORD}'}
        export:
          image: shop
          environment:
            DATABASE_URL: postgres://\(user):${EXPORT_PASSWORD}@db/keeper

      """
    stack.add("db", image: "postgres:15")
    stack.add("export")
    stack.log("db", at: 1, "LOG:  database system is ready to accept connections")
    for second in 2..<2 + jobsBefore {
      stack.log(
        "export", at: second,
        line)
    }
    for second in stride(from: 40, to: 70, by: 3) where isRefused {
      stack.log("export", at: second, "ERROR password authentication failed for user \"\(user)\"")
    }
    return try stack.report()
  }

  @Test(arguments: [("reader", false), ("postgres", true), ("keepre", true)])
  func onlyADefaultOrMisspelledUserIsReplaced(user: String, isReplaced: Bool) throws {
    let report = try Self.report(user: user)
    #expect(report.contains("log in as the user") == isReplaced, "\(report)")
  }

  @Test func aUserThatHasWorkedHasARejectedPassword() throws {
    let report = try Self.report(user: "reader", jobsBefore: 30)
    #expect(
      report.contains("the password in DATABASE_URL is rejected") && report.contains(".env:2"),
      "\(report)")
  }

  @Test(arguments: [("INFO Task export succeeded in 0.02s", true), ("INFO waiting for db", false)])
  func onlyResultsShowThatAUserHasWorked(line: String, hasWorked: Bool) throws {
    let report = try Self.report(user: "reader", jobsBefore: 4, line: line)
    #expect(report.contains("worked earlier") == hasWorked, "\(report)")
  }

  @Test func aUserThatHasNeverWorkedMayBeMissing() throws {
    let report = try Self.report(user: "reader")
    #expect(report.contains("the user reader is missing or has another password"), "\(report)")
    #expect(report.contains("without the user reader. Create it"))
  }

  @Test func aUserThatWorksIsNoRisk() throws {
    #expect(
      try !Self.report(user: "reader", jobsBefore: 30, isRefused: false).contains("auth-failed"))
  }
}
