import Testing

/// The short report leaves out only what it has said already.
struct RepeatedFactTests {
  @Test(arguments: [(1, false), (2, true)])
  func aServerHasItsOwnCountOnlyIfTheProxyCountsOtherwise(tries: Int, isStated: Bool) throws {
    var log = TimedStackLog()
    for second in 0..<58 {
      let status = second < 30 ? 200 : 500
      let request = #""GET /fares HTTP/1.1" \#(status)"#
      for _ in 0..<(status == 500 ? tries : 1) {
        log.add("api-1", at: second, "INFO:     10.0.0.3:4000 - \(request)")
      }
      if status == 500 { log.add("api-1", at: second, "KeyError: 'zone'") }
      log.add("proxy-1", at: second, #"10.0.0.1 - - [01/Jan/2026:10:00:00 +0000] \#(request) 12"#)
    }
    let report = try log.report("--width", "1000")
    #expect(report.contains("api logs") == isStated, "\(report)")
  }

  @Test(arguments: [("npm error", false), ("ERROR", true)])
  func aFurtherLineOfOneMessageIsNoOtherError(lead: String, isListed: Bool) throws {
    var log = TimedStackLog()
    log.add("web-1", at: 0, "npm error Exit handler never called!")
    log.add("web-1", at: 0, "\(lead) see the manual")
    log.add("web-1", at: 0, "sh: parcel: not found")
    let report = try log.report()
    #expect(report.contains("see the manual") == isListed, "\(report)")
  }
}
