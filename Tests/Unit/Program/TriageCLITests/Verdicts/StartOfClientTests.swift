import Testing

/// The start of a client may end the errors of its server, but is no restart of that server.
struct StartOfClientTests {
  @Test(arguments: ["app", "db"])
  func `A report names the service that was started`(started: String) throws {
    var stack = MadeStack()
    for service in ["app", "db"] {
      let second: Int = service == started ? 70 : 0
      stack.add(service, created: service == "app" ? second : 0, started: second)
    }
    stack.log("db", at: 1, "INFO Listening on 0.0.0.0:80")
    for second in stride(from: 10, through: 60, by: 2) {
      stack.log("db", at: second, "ERROR the drawer is jammed")
      stack.log("db", at: second, #"INFO: 10.0.0.1:4000 - "POST /v1/objects HTTP/1.1" 500"#)
    }
    stack.log("app", at: 72, "INFO reading the settings")
    let report: String = try stack.report()
    #expect(report.contains("db restarted") == (started == "db"), "\(report)")
    #expect(report.contains("since app started") == (started == "app"), "\(report)")
  }
}
