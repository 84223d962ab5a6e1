import Testing

/// The ticket of a day whose last fault goes on.
struct OpenFaultTicketTests {
  private static let errors = [
    "the drawer is jammed", "no tariff fits this zone", "the ledger is sealed",
    "the scale gives no weight", "the printer has no paper", "the price list is empty",
    "the clerk has no badge", "the safe stays shut",
  ]

  /// Eight faults of a minute, and then the first one again for 40 seconds.
  private static func ticket(_ options: String = "--no-remember") throws -> String {
    var log = TimedStackLog()
    for second in 0..<1420 {
      let fails = second % 160 >= 100
      if fails { log.add("api-1", at: second, "ERROR " + errors[second / 160 % errors.count]) }
      log.request(at: second, status: fails ? 500 : 200)
    }
    return try log.report("--format", "markdown", options)
  }

  private static let short = Result { try ticket() }

  @Test func itHasNineRowsInAtMost150Lines() throws {
    let ticket = try Self.short.get()
    let lines = ticket.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(
      lines.count { line in line.hasPrefix("| ") && line.contains("requests failed") } == 9,
      "\(ticket)")
    #expect(lines.count <= 150 && ticket.contains("| Not resolved |"), "\(ticket)")
  }

  @Test func theOpenFaultPrecedesTheTable() throws {
    let parts = try Self.short.get().split(separator: "### Incidents")
    #expect(parts.first?.hasPrefix("## FAULTY") == true)
    #expect(parts.map { part in part.contains("| period |") } == [false, true])
  }

  @Test func theOpenFaultDoesNotCountTheErrorsOfAnEarlierOne() throws {
    let ticket = try Self.short.get()
    #expect(ticket.contains("40 times, last at") && !ticket.contains("100 times"), "\(ticket)")
  }

  @Test func theRestNeedsVerbose() throws {
    let (short, verbose) = try (Self.short.get(), Self.ticket("--verbose"))
    for words in ["| service | state |", "bars: failures", "| service | count |"] {
      #expect(!short.contains(words) && verbose.contains(words), "\(words)")
    }
  }
}
