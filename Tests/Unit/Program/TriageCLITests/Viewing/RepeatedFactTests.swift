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

  @Test(arguments: [(0, false), (30, true)])
  func aFurtherLineOfOneMessageIsNoOtherError(second: Int, isListed: Bool) throws {
    var log = TimedStackLog()
    log.add("web-1", at: 0, "npm error Exit handler never called!")
    log.add("web-1", at: 0, "sh: parcel: not found")
    log.add("web-1", at: second, "ERROR the manual is out of print")
    let report = try log.report()
    #expect(report.contains("out of print") == isListed, "\(report)")
  }
}
