import Testing

/// The row of a minute in which HAProxy has a wrong port for its server.
struct ProxyFaultTests {
  private func ticket(endingWith line: String) throws -> String {
    var log = TimedStackLog()
    let refusal = #"Layer4 connection problem, info: "Connection refused", check duration: 0ms."#
    let lines = [
      (0, "[NOTICE]   (1) : New worker (8) forked"),
      (200, "[WARNING]  (8) : Server app/api1 is DOWN, reason: " + refusal),
      (200, "[ALERT]    (8) : backend 'app' has no server available!"), (260, line),
      (260, "[NOTICE]   (1) : New worker (9) forked"),
      (261, "[WARNING]  (9) : Server app/api1 is UP, reason: Layer4 check passed."),
    ]
    for (second, text) in lines { log.add("haproxy-1", at: second, text) }
    for second in 1..<400 {
      log.request(to: "haproxy-1", at: second, status: (200..<260).contains(second) ? 503 : 200)
    }
    return try log.report("--format", "markdown")
  }

  @Test func itsRowSaysWhyTheServerIsDown() throws {
    let ticket = try ticket(endingWith: "[NOTICE]   (1) : Reloading HAProxy")
    let row = ticket.split(separator: "\n").first { line in line.contains(/^\| [\d:]+ to\s/) }
    #expect(row?.contains("app/api1 is DOWN") == true, "\(ticket)")
  }

  @Test(arguments: [("Reloading HAProxy", true), ("haproxy version is 2.6", false)])
  func aReloadIsNoStart(line: String, isReload: Bool) throws {
    let ticket = try ticket(endingWith: "[NOTICE]   (1) : " + line)
    #expect(ticket.contains("haproxy reloaded its configuration") == isReload, "\(ticket)")
    #expect(ticket.contains("haproxy started") != isReload, "\(ticket)")
  }
}
