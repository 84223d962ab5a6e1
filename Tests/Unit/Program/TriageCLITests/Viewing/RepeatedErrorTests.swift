import Testing

/// The wrappers and fragments of a quoted error are no other errors, but different errors are.
struct RepeatedErrorTests {
  private typealias Line = (second: Int, text: String)

  private static let reason = "open ledger: the auditor has sealed this month"
  private static let missingFile = "ERROR cannot read /etc/till.key: no such file or directory"
  private static let attempts = Array(stride(from: 600, to: 660, by: 10))

  /// `api` logs `error` every ten seconds; `worker` serves its requests.
  private func report(
    error: String = "ERROR cannot post: \(reason)", _ others: [Line] = [], worker: Line? = nil,
    option: String = "--no-remember"
  ) throws -> String {
    var stack = MadeStack()
    stack.add("api")
    let lines = Self.attempts.map { second in (second: second, text: error) } + others
    for line in lines.sorted(by: { left, right in left.second < right.second }) {
      stack.log("api", at: line.second, line.text)
    }
    if let worker {
      stack.add("worker")
      for second in 600..<660 {
        if [worker.second, worker.second + 4].contains(second) {
          stack.log("worker", at: second, worker.text)
        }
        stack.log("worker", at: second, #"INFO:     10.0.0.1:4000 - "GET /jobs HTTP/1.1" 200"#)
      }
    }
    return try stack.report(option)
  }

  private func otherErrors(in report: String) -> Substring {
    report.firstRange(of: "also: ").map { title in report[title.upperBound...] } ?? ""
  }

  @Test func aWrapperWithOtherLeadingWordsIsLeftOut() throws {
    let report = try report([(615, "ERROR attempt 2 failed: \(Self.reason)")])
    #expect(!report.contains("attempt 2"), "\(report)")
  }

  @Test func aTicketDoesNotFoldTheSameReasonOfAnotherTime() throws {
    let earlier = "ERROR the import failed: \(Self.reason)"
    let ticket = try report([(10, earlier)], option: "--format=markdown")
    #expect(ticket.contains("the import failed"), "\(ticket)")
    #expect(!ticket.contains("Other lines of the same error"), "\(ticket)")
  }

  @Test func aCommonEndingDoesNotMakeTwoErrorsOne() throws {
    let other = "ERROR lost the prices in /srv/prices: no such file or directory"
    let report = try report(error: Self.missingFile, [(615, other)])
    #expect(otherErrors(in: report).contains("/srv/prices"), "\(report)")
  }

  @Test func anErrorThatDiffersInAValueIsShown() throws {
    let report = try report(
      error: "ERROR ledger cash is not known to the auditor of this shop",
      [(615, "ERROR ledger bank is not known to the auditor of this shop")])
    #expect(report.contains("ledger bank") && report.contains("ledger cash"), "\(report)")
  }

  @Test func theSameErrorOfAnotherServiceIsLeftOut() throws {
    let report = try report(worker: (601, "ERROR a job was skipped: \(Self.reason)"))
    #expect(!report.contains("a job was skipped"), "\(report)")
  }

  @Test func anotherServiceWithAnotherErrorIsListed() throws {
    let report = try report(worker: (601, "ERROR a job was skipped: the price list is empty"))
    #expect(otherErrors(in: report).contains("a job was skipped"), "\(report)")
  }

  @Test func aLineNextToEachAttemptIsNoOtherError() throws {
    let lines = Self.attempts.map { second in (second + 1, "ERROR the till stays closed") }
    let report = try report(error: Self.missingFile, lines)
    #expect(otherErrors(in: report).isEmpty, "\(report)")
  }

  @Test func aLineBetweenTheAttemptsIsAnotherError() throws {
    let report = try report(error: Self.missingFile, [(615, "ERROR the till stays closed")])
    #expect(otherErrors(in: report).contains("the till stays closed"), "\(report)")
  }

  @Test func aHeadingIsNoErrorOfItsOwn() throws {
    let report = try report(error: Self.missingFile, [(615, "ERROR the details are as follows:")])
    #expect(!report.contains("as follows"), "\(report)")
  }

  @Test func aShortMessageIsNoFragment() throws {
    let report = try report(error: Self.missingFile, [(615, "ERROR ledger sealed")])
    #expect(otherErrors(in: report).contains("ledger sealed"), "\(report)")
  }

  private func failedRequests(atProxy: Int) throws -> Int {
    var stack = MadeStack()
    for (service, failures) in [("api", 2), ("proxy", atProxy)] {
      stack.add(service)
      for second in 0..<900 {
        let status = second % 100 == 50 && second / 100 < failures ? 500 : 200
        stack.log(service, at: second, #"INFO:     10.0.0.1:4000 - "GET /a HTTP/1.1" \#(status)"#)
      }
    }
    return try stack.report().ranges(of: "500 for GET /a").count
  }

  @Test func requestsThatTwoServicesLogAreListedOnce() throws {
    #expect(try failedRequests(atProxy: 2) == 1)
  }

  @Test func aProxyWithFailuresOfItsOwnIsListedToo() throws {
    #expect(try failedRequests(atProxy: 3) == 2)
  }

  @Test func aTicketFoldsAWrapper() throws {
    let wrapper = "ERROR attempt 2 failed: \(Self.reason)"
    let ticket = try report([(615, wrapper)], option: "--format=markdown")
    let parts = ticket.split(separator: "Other lines of the same error")
    #expect(parts.map { part in part.contains("attempt 2") } == [false, true], "\(ticket)")
  }

  @Test func aTicketListsADifferentError() throws {
    let ticket = try report([(615, "ERROR the price list is empty")], option: "--format=markdown")
    #expect(ticket.contains("price list") && !ticket.contains("Other lines of the"), "\(ticket)")
  }
}
