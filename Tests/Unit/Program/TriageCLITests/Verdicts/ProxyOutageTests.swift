import Testing

/// What the log of a proxy says about the outages of its servers.
struct ProxyOutageTests {
  /// nginx passes `/cart` on to `api` and `/price` to `rates`, once a second each.
  private func traffic(_ status: (_ route: String, _ second: Int) -> Int) -> TimedStackLog {
    var log = TimedStackLog()
    for server in ["api-1", "rates-1"] { log.add(server, at: 0, "Server listening on port 8000") }
    for second in 1..<300 {
      for (route, server) in [("/cart", "api"), ("/price", "rates")] {
        let status = status(route, second)
        if status == 502 {
          log.add(
            "nginx-1", at: second,
            "2026/03/09 00:00:00 [error] 7#7: *1 connect() failed (111: Connection refused) while "
              + #"connecting to upstream, upstream: "http://\#(server):8000\#(route)""#)
        } else if status != 503 {
          log.request(route, to: server + "-1", at: second, status: status)
        }
        log.request(route, to: "nginx-1", at: second, status: status)
      }
    }
    return log
  }

  private func rows(of log: TimedStackLog) throws -> [Substring] {
    let lines = try log.report("--format", "markdown").split(separator: "\n")
    return lines.filter { line in line.hasPrefix("| 00:") && line.contains("failed, as logged") }
  }

  @Test(arguments: [(100..<125, true), (200..<225, false)])
  func aServerThatIsAwayAndTheClientThatFailsWithItAreOneOutage(
    clientFails: Range<Int>, isOne: Bool
  ) throws {
    var log = traffic { route, second in
      route == "/price"
        ? (100..<125).contains(second) ? 502 : 200 : clientFails.contains(second) ? 500 : 200
    }
    log.add("rates-1", at: 125, "Server listening on port 8000")
    #expect(try rows(of: log).contains { row in row.contains("(25 × 500, 25 × 502)") } == isOne)
  }

  @Test(arguments: [("timeout of 3000ms exceeded", "rates"), ("the cart has no owner", "api")])
  func aClientThatTimesOutFollowsTheServerThatTheProxyMisses(error: String, root: String) throws {
    let fault = 100..<160
    var log = traffic { route, second in
      fault.contains(second) ? route == "/price" ? 502 : 500 : 200
    }
    for second in fault { log.add("api-1", at: second, "ERROR " + error) }
    #expect(try log.told() == ["\(root) was failed"])
  }

  @Test func aProxyThatLogsItsFailuresBetweenTwoReloadsWasRunning() throws {
    let fault = 100..<130
    var log = traffic { _, second in fault.contains(second) ? 503 : 200 }
    for second in [fault.lowerBound - 5, fault.upperBound] {
      log.add("nginx-1", at: second, "2026/03/09 00:00:00 [notice] 1#1: start worker processes")
      log.add("nginx-1", at: second + 1, "2026/03/09 00:00:00 [notice] 8#8: exiting")
    }
    for second in fault {
      let error = #"limiting requests, excess: 10.\#(second) by zone "perip", client: 10.0.0.9"#
      log.add("nginx-1", at: second, "2026/03/09 00:00:00 [error] 7#7: *\(second) " + error)
    }
    let rows = try rows(of: log)
    #expect(
      rows.count == 1 && rows[0].contains("nginx, since its restart: limiting requests"), "\(rows)")
  }

  @Test(arguments: [(24, ["api was failed"]), (8, [])])
  func aReleaseThatAnswersWithErrorsUntilItsRollbackIsNoInterruption(seconds: Int, told: [String])
    throws
  {
    let release = 103..<103 + seconds
    let deployments = [100..<103, release.upperBound..<release.upperBound + 3]
    var log = traffic { route, second in
      route != "/cart"
        ? 200 : deployments.joined().contains(second) ? 502 : release.contains(second) ? 500 : 200
    }
    for gap in deployments { log.add("api-1", at: gap.upperBound, "Server listening on port 8000") }
    #expect(try log.told() == told)
  }

  @Test(arguments: [("http://labels:8080/render", "labels"), ("the printer", "api")])
  func anErrorCanNameAServerThatNoSettingDoes(target: String, root: String) throws {
    var stack = MadeStack()
    for service in ["api", "db", "labels"] { stack.add(service) }
    stack.files["compose.yaml"] =
      "services:\n  api: {image: shop, depends_on: [db]}\n  db: {image: shop}\n  labels: {image: shop}\n"
    for second in 0..<300 {
      let isBroken = (100..<130).contains(second)
      stack.log(
        "labels", at: second, isBroken ? "ERROR the font is unreadable" : "rendered a label")
      if isBroken { stack.log("api", at: second, "ERROR the request to \(target) failed") }
      stack.log(
        "api", at: second, #"10.0.0.1 - - "GET /label HTTP/1.1" \#(isBroken ? 500 : 200) 1"#)
    }
    let recovered = try stack.json()["recovered"] as? [[String: Any]]
    let outage = recovered?.first { incident in incident["failedRequests"] as? Int == 30 }
    #expect(outage?["root"] as? String == root)
  }
}
