import Foundation
import Testing

/// The row of a fault between two starts of its service.
struct DeployedFaultTests {
  private static let error = "no connection in the pool is free"

  /// A day on which `api` does not run in some gaps, and fails its requests in a period.
  private func ticket(gaps: [Range<Int>], failing: Range<Int>, as format: String = "markdown")
    throws -> String
  {
    var log = TimedStackLog()
    for gap in gaps {
      log.add("api-1", at: gap.lowerBound, "INFO shutting down")
      log.add("api-1", at: gap.upperBound, "Server listening on port 8000")
    }
    for second in 0..<400 {
      let isDown = gaps.contains { gap in gap.contains(second) }
      let status = isDown ? 502 : failing.contains(second) ? 500 : 200
      if status == 500 { log.add("api-1", at: second, "ERROR " + Self.error) }
      if !isDown { log.request(at: second, status: status) }
      log.request(to: "proxy-1", at: second, status: status)
    }
    return try log.report("--format", format)
  }

  private func rows(of ticket: String) -> [Substring] {
    ticket.split(separator: "\n").filter { line in line.contains(/^\| [\d:]+ to\s/) }
  }

  @Test(arguments: [108, 122]) func theDeploymentsAtBothEndsBelongToIt(onset: Int) throws {
    let ticket = try ticket(gaps: [100..<108, 180..<186], failing: onset..<180)
    let row = try #require(rows(of: ticket).first)
    for words in ["00:01:40 to 00:03:05", "\(180 - onset) × 500, 14 × 502", Self.error] {
      #expect(row.contains(words), "\(ticket)")
    }
    #expect(ticket.contains("(\(194 - onset) failed requests)\n"), "\(ticket)")
  }

  @Test(arguments: [(122, 116), (170, 60)])
  func theJSONAlsoHasTheCountOfTheRow(onset: Int, count: Int) throws {
    let json = try ticket(gaps: [100..<108], failing: onset..<230, as: "json")
    let report = try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any]
    let past = try #require((report?["recovered"] as? [[String: Any]])?.first)
    let row = try #require(past["withDeployments"] as? [String: Any])
    #expect(row["failedRequests"] as? Int == count)
    #expect(past["failedRequests"] as? Int == 230 - onset)
  }

  /// The database refuses `api` for a minute, and then a service is deployed.
  private func ticketOfRefusedLogins(deploying service: String) throws -> String {
    var log = TimedStackLog()
    let refusal = #"password authentication failed for user "shop""#
    log.add("db-1", at: 0, "LOG:  database system is ready to accept connections")
    log.add(service, at: 166, "INFO shutting down")
    log.add(service, at: 174, "Server listening on port 8000")
    for second in 0..<400 {
      let status = (100..<160).contains(second) ? 500 : (166..<174).contains(second) ? 502 : 200
      if status == 500 {
        log.add("db-1", at: second, "FATAL:  " + refusal)
        log.add("api-1", at: second, "ERROR cannot connect: " + refusal)
      }
      if status != 502 { log.request(at: second, status: status) }
      log.request(to: "proxy-1", at: second, status: status)
    }
    return try log.report("--format", "markdown")
  }

  @Test(arguments: [("api-1", "00:02:53"), ("search-1", "00:02:39")])
  func refusedLoginsNameTheUserAndEndWithTheDeploymentOfTheClient(service: String, end: String)
    throws
  {
    let ticket = try ticketOfRefusedLogins(deploying: service)
    let row = try #require(rows(of: ticket).first)
    #expect(row.contains("00:01:40 to " + end) && row.contains(#"user "shop""#), "\(ticket)")
  }

  @Test(arguments: [(112, true), (170, false)])
  func onlyAStartJustBeforeIsNamed(onset: Int, isNamed: Bool) throws {
    let ticket = try ticket(gaps: [100..<108], failing: onset..<230)
    #expect(rows(of: ticket).map { $0.contains("api, since its restart: ") } == [isNamed])
    #expect(ticket.contains("also caused 1 interruption") != isNamed, "\(ticket)")
  }

  @Test(arguments: [(140, false), (175, true)])
  func aServiceWasNotRunningOnlyIfMostFailuresCameMeanwhile(start: Int, isGap: Bool) throws {
    let ticket = try ticket(gaps: [100..<start], failing: start..<200)
    #expect(rows(of: ticket).first?.contains("not running") == isGap, "\(ticket)")
  }
}
