import Testing

/// A program that goes on although it rejects a line of its files.
struct RejectedSettingTests {
  private static let error = "ERROR: parse error in /srv/site/routes.xml at line 2"

  private static func report(
    status: Int, savedAt second: Int = 0, _ option: String = "--color=never"
  ) throws -> String {
    let project = try MadeProject(
      "services: {api: {image: 'shop:1', volumes: ['./site:/srv/site:ro']}}")
    try project.save("site/routes.xml", "<routes>\n<a>1</b>\n</routes>\n", at: second)
    try project.save("site/orders.xml", "<orders/>\n")
    let request = #"10.0.0.1 - - "GET /items HTTP/1.1" \#(status) 15"#
    let log = [error, "listening on :8000"] + Array(repeating: request, count: 12)
    try project.add("api", log: log.joined(separator: "\n"))
    return project.report(option)
  }

  @Test(arguments: [(404, "FAULTY"), (200, "UNKNOWN")])
  func itIsAFaultOnlyWhileNothingIsServed(status: Int, verdict: String) throws {
    let report = try Self.report(status: status)
    #expect(report.hasPrefix(verdict) && report.contains("site/routes.xml:2"), "\(report)")
  }

  @Test func aFileThatWasSavedSinceIsNotBlamed() throws {
    #expect(try !Self.report(status: 200, savedAt: 300).contains("site/routes.xml:2"))
  }

  @Test func onlyTheFileThatTheErrorNamesIsRead() throws {
    let report = try Self.report(status: 404, "--json")
    #expect(report.contains("\"site/routes.xml\"") && !report.contains("orders.xml"))
  }

  @Test(arguments: [(208, 9), (205, 2)])
  func onlyAnErrorOfALaterReadingReplacesTheFirst(second: Int, marked: Int) throws {
    let project = try MadeProject(
      "services: {api: {image: 'shop:1', volumes: ['./a.conf:/a.conf']}}")
    try project.save("a.conf", String(repeating: "a 1\n", count: 9))
    try project.add("api", exit: 1)
    let log = [(205, 2), (second, 9)].map { second, line in
      project.time(second).replacing("Z", with: ".000000000Z")
        + " FATAL: syntax error in /a.conf at line \(line)\n"
    }
    try project.answer("log-shopapi", log.joined())
    #expect(project.report().contains("\n  a.conf:\(marked)\n"))
  }
}
