import Testing

@testable import TriageCLI

/// The mistakes of a first day get their exact cause, and a diff or one command.
struct ClassicMistakeTests {
  private func exited(_ settings: String, log: String = "", others: String = "") throws -> String {
    let project = try MadeProject("services:\n  app:\n    image: shop:1\n\(settings)\n\(others)")
    try project.add("app", exit: 0, log: log)
    return project.report()
  }

  @Test(arguments: [
    "    healthcheck: {test: 'true'}", "    expose: [8000]", "    ports: ['8000']",
  ])
  func statusZeroIsAFaultOfAServer(settings: String) throws {
    #expect(try exited(settings).hasPrefix("FAULTY"))
  }

  @Test(arguments: [
    "    restart: on-failure", "    command: ./manage.py migrate\n    healthcheck: {test: 'true'}",
  ])
  func statusZeroCompletesAJob(settings: String) throws {
    #expect(try !exited(settings).hasPrefix("FAULTY"))
  }

  @Test func aUsageGivesTheSubcommandOfTheServer() throws {
    let report = try exited(
      "    command: till\n    ports: ['8000']", log: "usage: till [-h] {serve,migrate} ...")
    #expect(report.contains("docker/server-prints-usage") && report.contains(#""till", "serve""#))
  }

  @Test func aToolThatPrintsItsUsageIsNoFault() throws {
    #expect(
      try !exited("    command: till", log: "usage: till {serve,migrate}").hasPrefix("FAULTY"))
  }

  private func missingTable(script: String, serverLog: String = "") throws -> String {
    let project = try MadeProject(
      """
      services:
        app: {image: 'shop:1', depends_on: [db]}
        db:
          image: postgres:16
          volumes: ['./init.sql:/docker-entrypoint-initdb.d/init.sql']
      """)
    try project.save("init.sql", script)
    try project.add("app", exit: 1, log: #"ERROR: relation "birds" does not exist"#)
    try project.add(
      "db", image: "postgres:16",
      log: serverLog + "LOG:  database system is ready to accept connections")
    return project.report()
  }

  @Test func anInitScriptThatNeverRanGetsItsCommand() throws {
    let report = try missingTable(script: "CREATE TABLE IF NOT EXISTS public.birds (a int);")
    #expect(report.contains("init.sql has not run") && report.contains("-f - < init.sql"))
  }

  @Test func anInitScriptThatDeletesGetsNoCommand() throws {
    let report = try missingTable(script: "DROP TABLE fish; CREATE TABLE birds (a int);")
    #expect(report.contains("also deletes") && !report.contains("< init.sql"))
  }

  @Test(arguments: [
    ("CREATE TABLE fish (a int);", ""),
    ("CREATE TABLE birds (a int);", "running /docker-entrypoint-initdb.d/init.sql\n"),
  ])
  func aScriptThatRanOrLacksTheTableIsNotBlamed(script: String, log: String) throws {
    #expect(try !missingTable(script: script, serverLog: log).contains("init.sql has not run"))
  }

  @Test(arguments: [("oak%24tree7", true), ("elm-tree7", false)])
  func aDollarIsBlamedOnlyIfTheClientSendsIt(password: String, isBlamed: Bool) throws {
    let url = "postgresql://app:\(password)@db/app"
    let project = try MadeProject(
      """
      services:
        app: {image: 'shop:1', environment: {DATABASE_URL: '\(url)'}}
        db:
          image: postgres:16
          environment:
            POSTGRES_USER: app
            POSTGRES_PASSWORD: oak$tree7
      """)
    try project.add(
      "app", exit: 1, variables: ["DATABASE_URL=" + url],
      log: #"FATAL:  password authentication failed for user "app""#)
    try project.add(
      "db", image: "postgres:16", variables: ["POSTGRES_USER=app", "POSTGRES_PASSWORD=oak"])
    let bundle = project.path + "/../bundle.tar"
    _ = CollectCommand.run(
      arguments: ["-f", project.path + "/compose.yaml", "-o", bundle], terminal: project.terminal)
    let saved = AnalyzeCommand.run(arguments: [bundle], terminal: project.terminal).output
    for report in [project.report(), saved] {
      #expect(report.contains("docker/password-cut-at-dollar") == isBlamed, "\(report)")
    }
    #expect(try project.shell("grep -q tree7 ../bundle.tar") == 1)
  }

  @Test(arguments: [
    ("server { listen 80; }", true), ("events {}\nserver { listen 80; }\nhttp {}", false),
  ])
  func onlyASiteIsMovedAwayFromTheMainConfiguration(text: String, isMoved: Bool) throws {
    let project = try MadeProject(
      "services:\n  app:\n    image: nginx:1\n    volumes:\n      - ./a.conf:/etc/nginx/nginx.conf")
    try project.save("a.conf", text)
    try project.add(
      "app", image: "nginx:1", exit: 1,
      log: #"nginx: [emerg] "server" directive is not allowed here in /etc/nginx/nginx.conf:1"#)
    #expect(project.report().contains("/etc/nginx/conf.d/default.conf") == isMoved)
  }

  @Test(arguments: [(".", true), ("./data", false)])
  func aMountThatHidesCodeIsMovedUnlessItHoldsOtherFiles(source: String, isMoved: Bool) throws {
    let project = try MadeProject(
      "services:\n  app:\n    image: shop:1\n    build: ./api\n    volumes:\n      - \(source):/app"
    )
    try project.save(
      "api/Dockerfile", "FROM python\nWORKDIR /app\nCOPY . .\nCMD [\"python\", \"till.py\"]\n")
    try project.save("api/till.py", "print(1)\n")
    try project.save("data/sales.csv", "1\n")
    try project.add(
      "app", exit: 2,
      log: "python: can't open file '/app/till.py': [Errno 2] No such file or directory")
    #expect(project.report().contains("Mount ./api") == isMoved)
  }
}
