import Testing

/// Rules share advice of several steps by naming a procedure.
struct ProcedureTests {
  private static func report(of line: String, image: String = "shop:1") throws -> String {
    var stack = MadeStack()
    stack.add("app", image: image, exit: 1)
    stack.log("app", at: 1, line)
    return try stack.report("--verbose")
  }

  @Test(arguments: [("database disk image is malformed", true), ("database is locked", false)])
  func onlyARuleThatNamesItHasItsCommands(message: String, hasCommands: Bool) throws {
    let report = try Self.report(of: "sqlite3.DatabaseError: " + message)
    #expect(report.contains("sqlite3 old.db .recover | sqlite3 recovered.db") == hasCommands)
  }

  @Test func theRulesOwnFixComesFirst() throws {
    let report = try Self.report(
      of: "Error creating main database: unknown reason", image: "linuxserver/radarr")
    let words = report.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("the database is malformed. Stop the container, and copy"), "\(report)")
  }
}
