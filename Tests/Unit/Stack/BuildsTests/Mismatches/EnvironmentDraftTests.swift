import StackModel
import Testing

/// An env file is filled in from the stack, and nothing that the user or a server has is replaced.
struct EnvironmentDraftTests {
  private static let mark = "${GENERATED_SECRET_1:?}"
  private static let compose = """
    services:
      api: {build: ., env_file: .env}
      db: {image: "postgres:16", environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: "${WORD}"}}
    """

  private func lines(
    _ files: [String: String] = [:], reads: [String] = [], named: [String] = [],
    hasData: Bool = false, hadValue: Bool = false
  ) -> [String] {
    var facts = SetupFacts()
    facts.templates = [".env": ".env.example"]
    facts.variables["api"] = reads.map { name in SetupFacts.Variable(name, hasDefault: false) }
    facts.servicesWithoutData = hasData ? ["api"] : ["api", "db"]
    var all = files
    all["compose.yaml"] = Self.compose
    let draft = EnvironmentDraft(
      for: WrittenProject("FROM python", files: all).stack, facts, named: named,
      hadValue: { _ in hadValue })
    return String(decoding: draft.files[".env"] ?? [], as: UTF8.self).split(separator: "\n").map(
      String.init)
  }

  @Test(arguments: [
    ("DB_HOST", "db"), ("PGPORT", "5432"), ("DB_NAME", "shop"), ("DB_PASSWORD", mark),
    ("DATABASE_URL", "postgresql://shop:\(mark)@db:5432/shop"),
    ("SECRET_KEY", "${GENERATED_SECRET_2:?}"),
  ])
  func aValueComesFromTheStack(name: String, value: String) {
    #expect(lines(reads: [name]) == ["WORD=" + Self.mark, "\(name)=\(value)"])
  }

  @Test(arguments: [
    "STRIPE_SECRET_KEY", "SECRET_ACCESS_KEY", "TEST_DATABASE_URL", "SMTP_PASSWORD", "REDIS_HOST",
  ])
  func whatLiesOutsideIsLeftToTheUser(name: String) {
    #expect(lines(reads: [name]).last == "# \(name)=")
  }

  @Test(
    arguments: [
      ("api: {build: ., env_file: .env, ports: ['80:80']}", ["PORT", "DB_USER"], "PORT=80"),
      ("api: {build: ., env_file: .env, ports: ['80:80']}", ["PORT", "USER"], "# PORT="),
      ("api: {build: ., env_file: .env, ports: ['80:80'], command: s -b :80}", ["PORT"], "# PORT="),
      ("api: {build: ., env_file: .env}\n  web: {image: a, ports: ['80:80']}", ["PORT"], "# PORT="),
    ] as [(String, [String], String)])
  func aPortIsTheServicesOwnOnlyIfItCanMeanNoOther(services: String, reads: [String], line: String)
  {
    var facts = SetupFacts()
    facts.variables["api"] = reads.map { name in SetupFacts.Variable(name, hasDefault: false) }
    let project = WrittenProject("FROM python", files: ["compose.yaml": "services:\n  \(services)"])
    let text = EnvironmentDraft(for: project.stack, facts).files[".env"] ?? []
    #expect(String(decoding: text, as: UTF8.self).hasPrefix(line + "\n"))
  }

  @Test func aServerWithDataGetsNoNewSecret() {
    #expect(
      lines(reads: ["DATABASE_URL", "SECRET_KEY"], hasData: true) == [
        "# WORD=", "# DATABASE_URL=", "# SECRET_KEY=",
      ])
  }

  @Test func aTemplateGetsTheAddressWithinTheStack() {
    let template = "# shop\nWORD=changeme\nDATABASE_URL=postgres://shop:changeme@localhost/shop\n"
    #expect(
      lines([".env.example": template]) == [
        "# shop", "WORD=" + Self.mark, "DATABASE_URL=postgres://shop:\(Self.mark)@db/shop",
      ])
  }

  @Test(arguments: [
    ("DB_HOST= # the server # or a proxy", ["# the server # or a proxy", "DB_HOST=db"]),
    ("export TITLE=\t#optional", ["#optional", "export TITLE="]),
    ("COLOUR=#ff0000", ["COLOUR=#ff0000"]), ("TITLE= '# one'", ["TITLE= '# one'"]),
  ])
  func aCommentInATemplateDoesNotBecomeAValue(line: String, expected: [String]) {
    #expect(lines([".env.example": "WORD=abc\n\(line)\n"]) == ["WORD=abc"] + expected)
  }

  @Test func aFileOfTheUserGetsOnlyWhatTheErrorMisses() {
    let files = [
      ".env": "WORD=changeme\nDB_HOST=localhost",
      ".env.example": "DEBUG=1\nTITLE='a b'\nDB_HOST=db\n",
    ]
    #expect(
      lines(files, named: ["TITLE", "DB_HOST"]) == [
        "WORD=changeme", "DB_HOST=localhost", "TITLE='a b'",
      ])
  }

  @Test func oneMarkIsOneSecretOfOneRepair() {
    let marked = [Array(Self.mark.utf8), Array(Self.mark.utf8)]
    let files = GeneratedSecret.filling(marked)
    #expect(files[0] == files[1] && files != GeneratedSecret.filling(marked))
  }

  @Test(arguments: [false, true])
  func anEmptyKeyIsGeneratedUnlessItHadAValue(hadValue: Bool) {
    let key = ["SECRET_KEY"]
    let written = lines(
      [".env": "WORD=abc\nSECRET_KEY=\n"], reads: key, named: key, hasData: true, hadValue: hadValue
    )
    #expect(written == (hadValue ? [] : ["WORD=abc", "SECRET_KEY=" + Self.mark]))
  }
}
