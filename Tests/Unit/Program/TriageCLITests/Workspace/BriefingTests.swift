import Analysis
import Diagnosis
import Findings
import Foundation
import Intake
import Rendering
import ReportModel
import TestSupport
import Testing

@testable import Collecting
@testable import TriageCLI

/// An error without a known cause leads to the lines that explain it, and to no secret.
struct BriefingTests {
  let project: MadeProject

  static let trace = """
    Traceback (most recent call last):
      File "/app/shop.py", line 2, in <module>
        rate = need("tariff_zone")
      File "/app/tools.py", line 2, in need
        return table[name]
    KeyError: 'tariff_zone'
    """

  init() throws {
    project = try MadeProject("services:\n  api:\n    build: ./api\n    env_file: vars")
    try project.save("api/Dockerfile", "FROM base\nWORKDIR /app\nCOPY . .\nCMD npm start\n")
    try project.save("api/shop.py", "from tools import need\nrate = need(\"tariff_zone\")\n")
    try project.save("api/tools.py", "def need(name):\n    return table[name]\n# the end\n")
    try project.save("vars", "DB_HOST=ledger\n")
  }

  func reading(_ log: String, named name: String = "out.txt") throws -> BundleReading {
    try project.save(name, log + "\n")
    let sources = SavedLogProject.sources(["\(project.path)/\(name)"], [:], in: project.path)
    return try TriageKnowledge([:], adding: [], inputs: []).analyze(
      sources, terminal: project.terminal)
  }

  func report(_ log: String) throws -> String {
    TerminalRenderer(columns: 200).render(try reading(log).outcome.report.answered())
  }

  func prompt(_ log: String = trace, adding files: [String] = [], budget: Int = 24_000)
    throws -> String
  {
    let reading = try reading(log)
    var redaction = OutputRedaction()
    redaction.learn(from: reading)
    return reading.prompt(budget: budget, adding: files, redaction: &redaction)
  }

  @Test(arguments: [(0, false), (600, true)])
  func aLineNumberIsInDoubtIfItsFileWasSavedLater(second: Int, isLater: Bool) throws {
    try project.save("api/tariffs.py", "def rate(zone):\n    return zones[zone]\n", at: second)
    let report = try report("api-1  | \(project.time(300)) FATAL no zone, see /app/tariffs.py:2")
    #expect(report.contains("tariffs.py:2"), "\(report)")
    #expect(report.contains("the file was saved later") == isLater, "\(report)")
  }

  @Test func aSmallBudgetKeepsTheErrorTheCodeAndTheBuild() throws {
    try project.save(
      "api/requirements.txt", (1...400).map { number in "package-\(number)\n" }.joined())
    let text = try prompt(budget: 2500)
    #expect(text.utf8.count <= 2500)
    #expect(
      [Self.trace, "def need(name):", "WORKDIR /app", "## Task"].allSatisfy(text.contains),
      "\(text)")
  }

  @Test(arguments: [
    ("Error response from daemon: No such container: shop-api", "Docker failed"),
    ("no such service: apix", "Compose failed"), ("FATAL the drawer is jammed", "api"),
  ])
  func aFileNamedAfterAServiceKeepsTheWriterOfItsError(log: String, writer: String) throws {
    let report = try reading(log, named: "api.log").outcome.report.answered()
    #expect(
      report.assessment.isBroken && report.answer.headline.hasPrefix(writer),
      "\(report.answer.headline)")
  }

  @Test func aLogThatOnlyLacksSignsOfTheProjectGetsNoNote() throws {
    #expect(
      try reading("FATAL the drawer is jammed", named: "../out.txt").outcome.report.notes == [])
  }

  @Test func theCallerOfAHelperIsShown() throws {
    #expect(try report(Self.trace).contains("api/shop.py:2"))
  }

  @Test func theStartCommandIsFollowed() throws {
    try project.save(
      "api/package.json", "{\"scripts\": {\n\"start\": \"sh up.sh\",\n\"lint\": \"sh lint.sh\"}}\n")
    try project.save("api/up.sh", "node boot.js\n")
    try project.save("api/lint.sh", "check style\n")
    try project.save("api/boot.js", "openShop()\n")
    let text = try prompt()
    #expect(text.contains("openShop()") && !text.contains("check style"), "\(text)")
  }

  @Test func neitherASharedWordNorALauncherIsThePlace() throws {
    try project.save("api/org/shop/App.java", "SpringApplication.run(App.class);\n")
    try project.save("api/routes.yml", "- WeekdayOnly\n")
    let text = try report(
      "java.lang.IllegalStateException: Unable to find a filter with name WeekdayOnly\n\tat org.shop.App.main(App.java:1)"
    )
    #expect(
      !text.contains("api/routes.yml:1") && !text.contains("App.java:1"), "\(text)")
  }

  @Test(arguments: [("shop/billing", false), ("srv/site", true)])
  func aNamesakeIsNotTheFileOfAFolderThatTheProjectHas(folder: String, isNamed: Bool) throws {
    try project.save("api/shop/billing/other.py", "pass\n")
    try project.save("api/shop/core/rates.py", "import json\n")
    let text = try report(
      "Traceback (most recent call last):\n  File \"/\(folder)/rates.py\", line 1, in <module>\n    zone = zones[name]\nKeyError: 'north'"
    )
    #expect(text.contains("core/rates.py") == isNamed, "\(text)")
  }

  @Test(arguments: [("require('./prices')", true), ("show('./prices')", false)])
  func theImportOfAMissingFileIsThePlace(code: String, isMarked: Bool) throws {
    try project.save("api/boot.js", code + "\n")
    let text = try report("api-1  | Error: Cannot find module './prices'")
    #expect(text.contains("api/boot.js:1") == isMarked, "\(text)")
  }

  @Test func theSourcesAreUsedUnderAnotherNameOfTheService() throws {
    let log = Self.trace.split(separator: "\n").map { line in "prod_box  | \(line)" }
    #expect(try report(log.joined(separator: "\n")).contains("api/tools.py:2"))
  }

  @Test(arguments: [("return table[name]", true), ("return somebody[other]", false)])
  func aPulledImageHasTheSourcesThatItsTraceQuotes(code: String, isOwn: Bool) throws {
    try project.save("compose.yaml", "services:\n  api:\n    image: shop\n")
    let lines = [
      "Traceback (most recent call last):", "  File \"/app/tools.py\", line 2, in need",
      "    " + code, "KeyError: 7",
    ]
    let text = try prompt(lines.map { line in "api-1  | " + line }.joined(separator: "\n"))
    #expect(text.contains("api/tools.py, lines 1-3 (the error") == isOwn, "\(text)")
  }

  @Test func theQuotedCodeDecidesBetweenTwoServicesWithOnePath() throws {
    try project.save("compose.yaml", "services:\n  api: {build: ./api}\n  web: {build: ./web}\n")
    try project.shell("cp -R api web && echo pass > api/tools.py && echo pass > api/shop.py")
    #expect(try report(Self.trace).contains("web/tools.py:2"))
  }

  @Test(arguments: [("shop.example.org", true), ("blog.example.org", false)])
  func aQuotedSettingTiesALogToTheOnlyService(value: String, isTied: Bool) throws {
    try project.save(
      "compose.yaml", "services:\n  api:\n    image: a\n    environment: {SITE: shop.example.org}\n"
    )
    let sent = try reading("FATAL \"\(value)\" is not a valid URL", named: "../out.txt")
    let text = TerminalRenderer(columns: 200).render(sent.outcome.report.answered())
    #expect(text.contains("Used the files") == isTied)
  }

  @Test func theRootCauseIsLookedUpAndNotTheErrorAroundIt() throws {
    try project.save("api/schema.sql", "create table cart_items (id int);\n")
    try project.save("api/Gate.java", "Filter ticketFilter;\n")
    let lines = [
      "org.shop.BeanException: no bean 'ticketFilter'", "\tat java.lang.Thread.run(Thread.java:1)",
      "Caused by: org.shop.SchemaException: wrong type in [cart_items]",
    ]
    let text = try prompt(lines.map { line in "api-1  | " + line }.joined(separator: "\n"))
    #expect(text.contains("defines cart_items") && !text.contains("words of the error"), "\(text)")
  }

  @Test(arguments: [("ApplicationFilterChain.doFilter", false), ("Parser.parse", true)])
  func aFilterIsTheLocationOnlyIfItDidNotPassTheRequestOn(callee: String, isNamed: Bool) throws {
    let text = try report(
      "java.lang.IllegalStateException: no\n\tat org.apache.\(callee)(A.java:1)\n\tat org.shop.Timing.doFilter(Timing.java:6)"
    )
    #expect(text.contains("Timing.java:6") == isNamed, "\(text)")
  }

  @Test func aFrameIsFollowedIntoAnEditedFile() throws {
    try project.save(
      "api/shop.py", String(repeating: "pass\n", count: 90) + "rate = need(\"tariff_zone\")\n")
    #expect(try report(Self.trace).contains("api/shop.py:91"))
  }

  @Test func aRouteThatFailsWithoutATraceLeadsToItsHandler() throws {
    for name in ["carts", "orders"] {
      try project.save(
        "api/\(name).py", "@router.post('/close')\ndef close():\n    settle_\(name)()\n")
      try project.save("api/ledger/\(name).py", "def settle_\(name)():\n    pass\n")
    }
    let text = try prompt(
      "api-1  | INFO: 10.0.0.1:5 - \"POST /api/carts/close HTTP/1.1\" 500 Internal Server Error")
    #expect(text.split(separator: "def settle_orders")[0].contains("def settle_carts"), "\(text)")
  }

  @Test func theLogOfAnotherProjectGetsAReasonAndNoFile() throws {
    let text = try prompt(
      "blog-1  | TypeError: no 'tariff_zone'\nblog-1  |     at open (/app/blog.js:1:6)")
    #expect(
      text.contains("were not used: it has no service blog") && !text.contains("need("), "\(text)")
  }

  @Test func aTicketHasNoCodeThatIsOnlySimilar() throws {
    try project.save("api/prices.py", "price = tariff * distance\n")
    try project.add("api", exit: 1, log: Self.trace)
    let texts = ["prompt", "markdown"].map { format in project.report("--format", format) }
    #expect(texts.map { text in text.contains("distance") } == [true, false])
  }

  @Test func onlyAModelGetsTheProjectOfAnUntiedLog() throws {
    var untied = try reading("ERROR no tariff", named: "../out.txt")
    let note = untied.assumeProject { nil }
    let briefings = [untied.modelBriefing(), untied.briefing()].map(\.briefing.excerpts)
    #expect(note?.contains("nothing shows") == true)
    #expect(briefings.map { excerpts in excerpts.contains(where: \.quotesFile) } == [true, false])
  }

  @Test(arguments: [true, false])
  func aContextAboveTheProjectIsSearchedOnlyWithinItsRepository(isRepository: Bool) throws {
    try project.save("compose.yaml", "services:\n  api:\n    build: ../code\n")
    try project.save("../code/prices.py", "price = voucher * distance\n")
    if isRepository { try project.shell("git init -q ..") }
    #expect(
      try prompt("api-1  | ERROR no voucher").contains("## ../code/prices.py") == isRepository)
  }

  @Test func aSearchThatWasCutShortSaysSo() throws {
    try project.shell("mkdir api/many && cd api/many && seq 1000 | xargs touch")
    #expect(try prompt().contains("only a part of its files was searched"))
  }

  @Test func aDangerIsNeverCut() throws {
    let sample = Repository.samples.appending(path: "async-replication-disabled").path
    let dangers = ["2000", "24000"].map { budget in
      AnalyzeCommand.run(
        arguments: [sample, "--format", "prompt", "--budget", budget], terminal: project.terminal
      )
      .output.split(separator: "\n").filter { line in line.hasPrefix("danger:") }
    }
    #expect(!dangers[0].isEmpty && dangers[0] == dangers[1])
  }

  @Test(arguments: [("REGION", true), ("PLAN", false)])
  func aTicketKeepsTheValueInAnErrorOnlyIfItIsHarmless(name: String, isKept: Bool) throws {
    try project.save("vars", "\(name)=northern-islands\n")
    try project.add("api", exit: 1, log: "ValueError: no plan northern-islands")
    #expect(project.report("--format", "markdown").contains("northern-islands") == isKept)
  }

  @Test(arguments: [
    ("class CartItem:\n    wanted = 1\n", "cannot price 'shop.models.CartItem'", "pass"),
    ("wanted(zone_9b)\nagain(zone_9b)\n", "cannot price zone_9b", "pass"),
    ("price = wanted\n", "cannot price", "from lib import far"),
    ("def weigh():\n    wanted()\n", "cannot price", "from lib.far import weigh"),
  ])
  func definitionsRareNamesAndImportsOutrankSimilarCode(code: String, error: String, head: String)
    throws
  {
    let words = "basket voucher invoice parcel refund ledger coupon receipt"
    for number in 1...12 {
      try project.save(
        "api/part\(number).py", String(repeating: "# \(words) price zone cart item\n", count: 30))
    }
    for number in 1...60 { try project.save("api/idle\(number).py", "rest\n") }
    try project.save("api/lib/far.py", code)
    try project.save("api/lib/other.py", "price = needless\n")
    try project.save("api/shop.py", "\(head)\nweigh()\n")
    let trace = "Traceback (most recent call last):\n  File \"/app/shop.py\", line 2, in <module>\n"
    let text = try prompt(trace + "ValueError: \(error) \(words)", budget: 8000)
    #expect(text.contains("wanted") && !text.contains("needless"), "\(text)")
  }

  @Test func theLineThatOnlyLogsAnErrorIsNotMarked() throws {
    try project.save("compose.yaml", "services:\n  api: {build: ./api}\n  web: {build: ./web}\n")
    try project.shell("cp -R api web")
    try project.save("api/till.py", "log('the till is jammed')\n")
    try project.save("web/door.py", "log('the door is stuck')\n")
    let report = try reading("api-1  | FATAL the till is jammed\nweb-1  | FATAL the door is stuck")
      .outcome.report
    #expect(report.decisive.map(\.places.count) == [0, 0])
  }

  @Test(arguments: [
    ("/bin/sh: /app/up.sh: not found", "/app/up.sh"),
    ("No such file or directory: 'rates.toml'", "rates.toml"),
    ("serving /app/public", nil), ("GET /app/a HTTP/1.1 404 Not Found", nil),
  ])
  func theEngineIsAskedForThePathOfAComplaint(line: String, path: String?) {
    #expect(WorkspaceSurvey.pathInQuestion(in: line) == path)
  }

  @Test func aTicketHasTheExcerpts() throws {
    try project.add("api", exit: 1, log: Self.trace)
    #expect(project.report("--format", "markdown").contains("3 | # the end"))
  }

  @Test(arguments: [[], ["--no-source"]])
  func aBundleHasTheExcerptsAndSaysSo(options: [String]) throws {
    try project.add("api", exit: 1, log: Self.trace)
    let bundle = project.path + "/../bundle.tar"
    let said = CollectCommand.run(
      arguments: ["-f", project.path + "/compose.yaml", "-o", bundle] + options,
      terminal: project.terminal)
    let text = AnalyzeCommand.run(
      arguments: [bundle, "--format", "prompt"], terminal: project.terminal
    ).output
    #expect(said.output.contains("quotes lines of api/tools.py") == options.isEmpty, "\(said)")
    #expect(text.contains("# the end") == options.isEmpty, "\(text)")
  }
}
