import Analysis
import Collecting
import Diagnosis
import Findings
import Intake
import Rendering
import ReportModel
import Testing

@testable import TriageCLI

/// What an error names is looked up in the project, and the step comes from there.
struct LookupTests {
  private static let built = "services:\n  api: {build: .}\n"
  private static let mounted = "services:\n  api: {build: ., volumes: ['.:/app']}\n"
  private static let dockerfile =
    "FROM python:3.12\nWORKDIR /app\nCOPY . .\nRUN pip install -r requirements.txt\nCMD python main.py\n"

  /// The report on some services that have each crashed with the same error in the first line of `main.py`.
  private func report(
    _ error: String, _ compose: String = built, _ files: [String: String],
    of services: [String] = ["api"], before: String = ""
  ) throws -> String {
    let project = try MadeProject(compose)
    let all = files.merging(["Dockerfile": Self.dockerfile, "main.py": "start()\n"]) { own, _ in own
    }
    for (name, text) in all { try project.save(name, text) }
    let trace =
      "Traceback (most recent call last):\n  File \"/app/main.py\", line 1, in <module>\n"
      + "    \(all["main.py"] ?? "")\(error)"
    let log = services.map { name in
      trace.split(separator: "\n").map { line in "\(name)-1  | \(line)\n" }.joined()
        + "\(name)-1 exited with code 1\n"
    }
    return try report(on: before + log.joined(), in: project)
  }

  private func report(on output: String, in project: MadeProject) throws -> String {
    try project.save("out.txt", output)
    let sources = SavedLogProject.sources([project.path + "/out.txt"], [:], in: project.path)
    let reading = try TriageKnowledge([:], adding: [], inputs: []).analyze(
      sources, terminal: project.terminal)
    return TerminalRenderer(columns: 200).render(reading.outcome.report.answered())
  }

  // MARK: Variables

  private static func rejection(by model: String, _ names: String...) -> String {
    "pydantic.error_wrappers.ValidationError: 2 validation errors for \(model)\n"
      + names.map { name in "\(name)\n  value is not a valid integer (type=type_error.integer)\n" }
      .joined()
  }

  @Test(arguments: [("Settings", true), ("Basket", false)])
  func everyRejectedSettingIsNamedButNoFieldOfARequest(model: String, isNamed: Bool) throws {
    let text = try report(
      Self.rejection(by: model, "seats", "floors"), "services:\n  api: {build: ., env_file: vars}",
      ["vars": "SEATS=\nFLOORS=many\n"])
    #expect(text.contains("SEATS and FLOORS in vars are invalid") == isNamed, "\(text)")
  }

  @Test func servicesWithTheSameMistakeShareOneFix() throws {
    let text = try report(
      Self.rejection(by: "Settings", "SEATS", "FLOORS"),
      "services:\n  api: {build: ., env_file: vars}\n  jobs: {build: ., env_file: vars}",
      ["vars": "SEATS=\nFLOORS=many\n"], of: ["api", "jobs"])
    #expect(text.contains("recreate api and jobs"), "\(text)")
  }

  @Test(arguments: [("SEATS", true), ("FLOORS", false)])
  func anEmptyValueLeadsToTheVariableThatItsLineReads(read: String, isNamed: Bool) throws {
    let text = try report(
      "ValueError: invalid literal for int() with base 10: ''",
      "services:\n  api:\n    build: .\n    environment: {SEATS: '${HALL_SEATS:-}', FLOORS: '2'}",
      ["main.py": "n = int(os.environ['\(read)'])\n"])
    #expect(text.contains("Set HALL_SEATS in .env") == isNamed, "\(text)")
  }

  @Test(arguments: [("os.environ", true), ("prices", false)])
  func aMissingKeyIsAVariableOnlyInTheEnvironment(table: String, isVariable: Bool) throws {
    let text = try report("KeyError: 'hall'", Self.built, ["main.py": "n = \(table)['hall']\n"])
    #expect(text.contains("hall is not set") == isVariable, "\(text)")
  }

  @Test(arguments: [("SQLAlchemy\nPyMySQL\n", "mysql+pymysql://"), ("Django\n", "=mysql://")])
  func anEmptyURLIsMadeFromTheServerAndTheClientsDriver(packages: String, scheme: String) throws {
    let text = try report(
      "sqlalchemy.exc.ArgumentError: Could not parse SQLAlchemy URL from string ''",
      """
      services:
        api: {build: ., environment: {DATABASE_URL: '${DATABASE_URL}'}}
        db:
          image: mariadb:11
          environment: {MARIADB_DATABASE: hall, MARIADB_USER: usher, MARIADB_PASSWORD: walnut93xv}
      """, ["main.py": "connect(os.getenv('DATABASE_URL'))\n", "requirements.txt": packages])
    #expect(text.contains(scheme + "usher:"), "\(text)")
  }

  // MARK: Files

  private static let missingFile =
    "FileNotFoundError: [Errno 2] No such file or directory: 'conf/hall.yaml'"

  @Test(arguments: [("hall.yaml.sample", true), ("stage.yaml.sample", false)])
  func aMissingFileIsCopiedFromItsTemplate(template: String, isCopied: Bool) throws {
    let text = try report(Self.missingFile, Self.built, ["conf/" + template: "seats: 3\n"])
    #expect(text.contains("cp -n ./conf/\(template) ./conf/hall.yaml") == isCopied, "\(text)")
  }

  @Test(arguments: [("conf/*.yaml\n", true), ("*.yaml\n!hall.yaml\n", false)])
  func aMissingFileIsSaidToBeIgnoredByGit(rules: String, isIgnored: Bool) throws {
    let text = try report(
      Self.missingFile, Self.built, ["conf/hall.yaml.sample": "seats: 3\n", ".gitignore": rules])
    #expect(text.contains("git ignores conf/hall.yaml") == isIgnored, "\(text)")
  }

  @Test(arguments: [("hall.yaml\n", true), ("stage.yaml\n", false)])
  func aFailedCopySaysThatGitIgnoresItsSource(rules: String, isIgnored: Bool) throws {
    let project = try MadeProject(Self.built)
    try project.save("Dockerfile", "FROM python:3.12\nCOPY hall.yaml /app/\n")
    try project.save("hall.yaml.sample", "seats: 3\n")
    try project.save(".gitignore", rules)
    let error = #"failed to calculate checksum of ref a1::b2: "/hall.yaml": not found"#
    let text = try report(
      on: """
        #5 [api 2/2] COPY hall.yaml /app/
        #5 ERROR: \(error)
        ------
         > [api 2/2] COPY hall.yaml /app/:
        ------
        failed to solve: failed to compute cache key: \(error)

        """, in: project)
    #expect(text.contains("cp -n ./hall.yaml.sample ./hall.yaml"), "\(text)")
    #expect(text.contains("git ignores hall.yaml") == isIgnored, "\(text)")
  }

  @Test(arguments: [("password: changeme\n", true), ("db:\n  seats: 3\n", false)])
  func aTemplateWithPlaceholdersSaysSo(template: String, hasSome: Bool) throws {
    let text = try report(Self.missingFile, Self.mounted, ["conf/hall.dist.yaml": template])
    #expect(text.contains("cp -n") && text.contains("placeholders") == hasSome, "\(text)")
  }

  @Test(arguments: [(["api", "jobs"], true), (["api"], false)])
  func aWrongCommandIsCorrectedInEachServiceThatFailsOfIt(failing: [String], hasBoth: Bool) throws {
    let compose = """
      services:
        api:
          build: .
          command: python mian.py
        jobs:
          build: .
          command: python mian.py --jobs
      """
    let text = try report(
      "python: can't open file '/app/mian.py': [Errno 2] No such file or directory", compose, [:],
      of: failing)
    #expect(text.contains("python main.py --jobs") == hasBoth, "\(text)")
  }

  // MARK: Similar names

  @Test(arguments: [
    (["halls"], true), (["halls", "hal"], false), (["halls", "hall"], false), (["hall2"], false),
  ])
  func onlyOneSimilarTaskGivesADiff(packages: [String], hasDiff: Bool) throws {
    var files = ["plan.py": "nightly = {\"task\": \"hall.jobs.air\"}\n"]
    for name in packages { files[name + "/jobs.py"] = "@task\ndef air():\n    pass\n" }
    let text = try report("celery.exceptions.NotRegistered: 'hall.jobs.air'", Self.mounted, files)
    #expect(text.contains("change this to hal") == hasDiff, "\(text)")
  }

  @Test func aMisspeltTableIsCorrectedOnlyInItsStatement() throws {
    let text = try report(
      "sqlite3.OperationalError: no such table: ticket", Self.built,
      [
        "main.py": "ticket = db.execute('SELECT * FROM ticket')\n",
        "schema.sql": "CREATE TABLE tickets (id int);\n",
      ])
    #expect(
      text.contains("\(String(repeating: " ", count: 30))^^^^^^ change this to tickets"), "\(text)")
  }

  @Test(arguments: [("hall.seets", true), ("seets", false)])
  func onlyAModuleOfAnOwnPackageIsTakenForMisspelt(module: String, hasDiff: Bool) throws {
    let text = try report(
      "ModuleNotFoundError: No module named '\(module)'", Self.built,
      ["main.py": "import \(module)\n", "hall/seats.py": "", "seats.py": ""])
    #expect(text.contains("is a misspelling of") == hasDiff, "\(text)")
  }

  @Test(arguments: [
    (["stock"], true), (["stock", "stocky"], false), (["stock", "stockk"], false),
    (["depot"], false),
  ])
  func onlyOneSimilarServiceCorrectsAHostInTheCode(services: [String], hasDiff: Bool) throws {
    let others = services.map { name in "  \(name): {image: 'shop/stock:1'}\n" }.joined()
    let text = try report(
      #"psycopg2.OperationalError: could not translate host name "stockk" to address"#,
      Self.built + others, ["main.py": "connect(user='stockk', host='stockk')\n"])
    let mark = String(repeating: " ", count: 29) + "^^^^^^ change this to stock"
    #expect(text.contains("is a misspelling of") == hasDiff, "\(text)")
    #expect(text.contains(mark) == hasDiff, "\(text)")
  }

  @Test(arguments: [
    ("SEAT_LIMIT = 3\n", true), ("SEAT_LIMIT = 3\nSEAT_LIST = 4\n", false),
    ("seat_limit = 3\n", false), ("SEAT_LIMIT = settings.SEAT_LIMT\n", false),
  ])
  func onlyOneSimilarSettingGivesADiff(settings: String, hasDiff: Bool) throws {
    let text = try report(
      "AttributeError: 'Settings' object has no attribute 'SEAT_LIMT'", Self.built,
      ["main.py": "n = settings.SEAT_LIMT\n", "settings.py": settings])
    #expect(text.contains("SEAT_LIMT is a misspelling of SEAT_LIMIT") == hasDiff, "\(text)")
  }

  @Test(arguments: [("os.environ['HALL_NAME']\n", true), ("HALL_NAME = 'Odeon'\n", false)])
  func aVariableIsCorrectedInTheCodeOnlyIfOtherCodeReadsIt(other: String, hasDiff: Bool) throws {
    let text = try report(
      "KeyError: 'HALL_NMAE'", "services:\n  api: {build: ., environment: {HALL_NAME: Odeon}}",
      ["main.py": "n = os.environ['HALL_NMAE']\n", "signs.py": other])
    #expect(text.contains("HALL_NMAE is a misspelling of HALL_NAME") == hasDiff, "\(text)")
  }

  @Test(arguments: [("HALL_NMAE: a", true), ("HALL_NMAE: a\n      HALL_NAAME: b", false)])
  func onlyOneSimilarVariableIsCorrectedInTheSettings(variables: String, hasDiff: Bool) throws {
    let text = try report(
      "KeyError: 'HALL_NAME'",
      "services:\n  api:\n    build: .\n    environment:\n      \(variables)",
      ["main.py": "n = os.environ['HALL_NAME']\n"])
    #expect(text.contains("Change HALL_NMAE to HALL_NAME in compose.yaml:5") == hasDiff, "\(text)")
  }

  // MARK: Versions

  @Test(arguments: [("till-py", true), ("till-pyx", false)])
  func aProjectMayHaveALongerNameThanItsPackage(name: String, isRaised: Bool) throws {
    let text = try report(
      "hall.VersionMismatch: The cashier requires \(name) versions 2.1.0 or later. You have 1.4.0",
      Self.built, ["requirements.txt": "till==1.4.0\ntillx==1.4.0\n"])
    #expect(text.contains("change this to 2.1.0") == isRaised, "\(text)")
  }

  @Test(arguments: [("till==1.4.0\n", true), ("till==2.3.0\n", false), ("tills==1.4.0\n", false)])
  func aNeededVersionRaisesAnOlderPin(manifest: String, isRaised: Bool) throws {
    let text = try report(
      "hall.VersionMismatch: The cashier requires till versions 2.1.0 or later. You have 1.4.0",
      Self.built, ["requirements.txt": manifest])
    #expect(text.contains("change this to 2.1.0") == isRaised, "\(text)")
  }

  // MARK: Columns

  @Test(arguments: [("name='row'", true), ("name='aisle'", false)])
  func aChangedModelNeedsAMigrationUnlessItHasOne(migration: String, isWritten: Bool) throws {
    let text = try report(
      "django.db.utils.OperationalError: no such column: hall_seat.aisle", Self.mounted,
      [
        "manage.py": "import django\n", "hall/migrations/0001_first.py": migration,
        "hall/models.py": "class Seat(Model):\n    aisle = IntegerField()\n",
      ])
    #expect(text.contains("manage.py migrate"), "\(text)")
    #expect(text.contains("manage.py makemigrations") == isWritten, "\(text)")
  }

  @Test(arguments: [("api-1 exited with code 1\n", false), ("", true)])
  func aMigrationRunsInsideOnlyAServiceThatHasNotExited(end: String, isInside: Bool) throws {
    let project = try MadeProject(Self.mounted)
    try project.save("Dockerfile", Self.dockerfile)
    try project.save("manage.py", "import django\n")
    let error = "api-1  | django.db.utils.OperationalError: no such table: hall_seat\n"
    let text = try report(on: error + end, in: project)
    #expect(text.contains("manage.py migrate") && text.contains(" exec ") == isInside, "\(text)")
  }

  private static let withDatabase = """
    services:
      api: {build: ., depends_on: [db]}
      db: {image: 'mariadb:11', volumes: ['./first.sql:/docker-entrypoint-initdb.d/first.sql']}
    """

  @Test(
    arguments: ["Table 'hall.seats' doesn't exist", "Unknown column 'aisle' in 'field list'"],
    [true, false])
  func anInitScriptIsBlamedUnlessItHasRun(error: String, hasRun: Bool) throws {
    let start = hasRun ? "running /docker-entrypoint-initdb.d/first.sql" : "ready for connections."
    let text = try report(
      "pymysql.err.ProgrammingError: (1146, \"\(error)\")", Self.withDatabase,
      ["first.sql": "CREATE TABLE seats (id int, aisle int);\n"],
      before: "db-1  | 2026-01-05 10:00:00 0 [Note] mariadbd: \(start)\n")
    #expect(text.contains("first.sql has not run") != hasRun, "\(text)")
  }
}
