import Testing

/// The line that an error is about reaches every form of the report.
struct PlaceReportTests {
  private static let compose = """
    services:
      app:
        image: shop:1
        volumes: ['./conf:/etc/shop']

    """
  private static let rules = "shelves 4\ncolur green\npassword = Tr0ub4dor-and-3\n"

  private static func stack(_ line: String, exit: Int? = 1) -> MadeStack {
    var stack = MadeStack()
    stack.files = ["compose.yaml": compose, "conf/shop.conf": rules]
    stack.add("app", image: "shop:1", exit: exit)
    stack.log("app", at: 1, line)
    if exit == nil { stack.log("app", at: 2, "listening on :8000") }
    return stack
  }

  @Test(arguments: [
    ("markdown", "conf/shop.conf:2"), ("html", "conf/shop.conf:2"),
    ("json", "\"marked\": \"colur\""),
    ("sarif", "\"uri\": \"conf/shop.conf\""), ("github", "file=conf/shop.conf,line=2"),
  ])
  func eachFormHasThePlace(format: String, text: String) throws {
    #expect(try Self.stack("FATAL unknown word 'colur'").report("--format", format).contains(text))
  }

  @Test func withoutACertainTextTheFixNamesTheLine() throws {
    let report = try Self.stack("FATAL unknown word 'colur'").report()
    #expect(report.contains("fix: Correct conf/shop.conf:2; then restart app"))
  }

  @Test func aSuggestionBecomesAnEdit() throws {
    let stack = Self.stack("FATAL unknown word 'colur', choose from: colour, size")
    #expect(try stack.report("--json").contains("+colour green"))
  }

  @Test func anErrorAboutSomethingElseCitesNoFile() throws {
    #expect(try !Self.stack("FATAL the shelves have collapsed").report().contains("shop.conf"))
  }

  @Test func aMarkedLineKeepsItsSecret() throws {
    let report = try Self.stack("FATAL syntax error in /etc/shop/shop.conf:3").report("--json")
    #expect(report.contains("\"marked\"") && !report.contains("Tr0ub4dor"))
  }

  @Test func aWarningOfAWorkingProgramIsOnlyARisk() throws {
    let report = try Self.stack("WARNING: unknown word 'colur' (ignored)", exit: nil).report()
    #expect(report.hasPrefix("HEALTHY") && report.contains("conf/shop.conf:2"))
  }

  @Test(arguments: [("shop.rules", true), ("users", false)])
  func aLiveRunReadsSettingsOfAnyNameButNoAccounts(name: String, isRead: Bool) throws {
    let project = try MadeProject(Self.compose)
    try project.save("conf/" + name, Self.rules)
    try project.add("app", exit: 1, log: "FATAL unknown word 'colur'")
    #expect(project.report("--json").contains("colur green") == isRead)
  }
}
