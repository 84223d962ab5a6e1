import Testing

/// What clients and operators do to a working service, each beside the fault that looks like it.
struct EverydayTrafficTests {
  private func access(_ path: String, _ status: Int, from client: Int = 1) -> String {
    #"10.0.0.\#(client) - - "GET \#(path) HTTP/1.1" \#(status) 31"#
  }

  @Test(arguments: [(0.003, []), (10.0, ["api was failed"])])
  func aClientThatLeavesAtOnceHasNotWaited(seconds: Double, told: [String]) throws {
    var log = TimedStackLog()
    for second in 0..<200 {
      let leaves = (100..<140).contains(second)
      log.request(at: second, took: leaves ? seconds : 0.05, status: leaves ? 499 : 200)
    }
    #expect(try log.told() == told)
  }

  @Test(arguments: [(600, []), (2, ["api was failed"])])
  func withoutDurationsOnlyADenseSeriesIsAHang(gap: Int, told: [String]) throws {
    var log = TimedStackLog()
    for visit in 0..<60 {
      log.add("api-1", at: visit * gap, access("/page", 200))
      log.add("api-1", at: visit * gap, access("/login", (20..<40).contains(visit) ? 499 : 200))
    }
    #expect(try log.told() == told)
  }

  @Test(arguments: [(true, true), (true, false), (false, true)])
  func aScanIsOneClientOnManyUnknownPaths(isOneClient: Bool, hasManyPaths: Bool) throws {
    var log = TimedStackLog()
    for second in 0..<90 { log.add("api-1", at: second, access("/cart", 200, from: second % 5)) }
    for (index, letter) in "ghijklmnopqrstuvwxyz".enumerated() {
      let path = hasManyPaths ? "/old/\(letter)x" : "/old"
      log.add("api-1", at: 30 + index, access(path, 500, from: isOneClient ? 99 : index))
    }
    #expect(try log.told().isEmpty == (isOneClient && hasManyPaths))
  }

  @Test(arguments: [(3, true), (1, false)])
  func anErrorAboutARefusalIsNoFaultWhileOthersSucceed(every: Int, isHealthy: Bool) throws {
    var log = TimedStackLog()
    for second in 0...120 {
      let isDeclined = second >= 90 && second.isMultiple(of: every)
      if isDeclined { log.add("api-1", at: second, "ERROR payment failed: the voucher is used up") }
      log.request("/pay", at: second, status: isDeclined ? 402 : 200)
    }
    #expect(try log.report().hasPrefix("HEALTHY") == isHealthy)
  }

  @Test(arguments: [(10, true), (2, false)])
  func theRateOfAnErrorIsOfAllItsRequests(every: Int, isRare: Bool) throws {
    var log = TimedStackLog()
    for request in 0...2000 {
      if request.isMultiple(of: every) { log.add("api-1", at: request / 100, "ERROR no thumbnail") }
      log.request(at: request / 100)
    }
    #expect(try log.report().hasPrefix("UNKNOWN  api serves requests") == isRare)
  }

  @Test(arguments: [false, true])
  func mostlyOrderlyStopsAreALoopOnlyIfTheyHaveCeased(haveCeased: Bool) throws {
    var log = TimedStackLog()
    for run in 0..<20 {
      let start = run * 97 + run % 3
      log.add("api-1", at: start, "Starting till version 2")
      log.add("api-1", at: start + 1, "loaded the prices")
      let isOrderly = haveCeased ? run < 14 : run % 4 != 1
      if isOrderly { log.add("api-1", at: start + 50, "received SIGTERM") }
    }
    #expect(try log.report().contains("keeps starting again") == haveCeased)
  }

  @Test func aReadOnlyDatabaseIsNoSplitCluster() throws {
    var log = TimedStackLog()
    for second in 0..<5 {
      log.add("db-1", at: second, "ERROR:  cannot execute INSERT in a read-only transaction")
    }
    #expect(try log.report("--width", "300").contains("pg_is_in_recovery"))
  }
}
