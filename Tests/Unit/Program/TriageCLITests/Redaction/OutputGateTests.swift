@testable import TriageCLI
import Testing

/// What leaves the process has no secret of the files that were read, and obeys no terminal.
@Suite struct OutputGateTests {
  private static let compose = """
    services:
      db: {image: "postgres:16.2", environment: {POSTGRES_PASSWORD: Wr0ng-Pw55}}
      app:
        image: "shop:1.0"
        environment: {DATABASE_URL: "postgres://app:Wr0ng-Pw55@dbx:5432/shop"}
    """

  private static func run(
    _ words: [String], _ files: [String: String]
  ) -> CommandLineProgram.Outcome {
    CommandLineProgram.dispatch(
      words, terminal: Terminal(environment: [:], outputIsTerminal: false),
      readFile: { path in
        guard let text = files[path] else { throw UsageError("no file") }
        return Array(text.utf8)
      })
  }

  @Test(arguments: [
    ["compose", "check", "c.yml"], ["compose", "check", "c.yml", "--format", "json", "--all"],
    ["compose", "show", "c.yml"], ["compose", "show", "c.yml", "--format", "json"],
    ["yaml", "c.yml"],
    [
      "compose", "fix", "c.yml", "--set", "app.DATABASE_URL=postgres://app:Wr0ng-Pw55@db:5432/shop",
    ],
    ["compose", "fix", "c.yml", "--set", "db.POSTGRES_PASSWORD=other"],
  ])
  func noPasswordIsPrinted(words: [String]) {
    let outcome = Self.run(words, ["c.yml": Self.compose])
    #expect(!(outcome.output + outcome.errors).contains("Wr0ng"), "\(outcome)")
    #expect(!(outcome.output + outcome.errors).contains("to other"))
  }

  @Test(arguments: [
    ["compose", "show", "c.yml"], ["yaml", "c.yml"],
    ["compose", "fix", "c.yml", "--set", "db.POSTGRES_PASSWORD=other"],
  ])
  func itIsPrintedWhereThatIsWanted(words: [String]) {
    let outcome = Self.run(words + ["--no-redact"], ["c.yml": Self.compose])
    #expect(outcome.output.contains("Wr0ng-Pw55"))
  }

  @Test func itIsReportedWhereAHiddenValueStands() {
    let outcome = Self.run(["compose", "show", "c.yml"], ["c.yml": Self.compose])
    #expect(outcome.errors.contains("note: <password-1> comes from c.yml:2\n"))
  }

  @Test func aDiffThatTouchesNoSecretIsPrintedAndApplies() {
    let text = """
      services:
        db:
          image: postgres:16
          environment:
            POSTGRES_PASSWORD: Wr0ng-Pw55
          restart: always
      """
    let outcome = Self.run(
      ["compose", "fix", "c.yml", "--set", "db.mem_limit=1g"], ["c.yml": text])
    #expect(outcome.output.contains("+    mem_limit: 1g"))
    #expect(!outcome.output.contains("Wr0ng"))
    #expect(outcome.status == 0)
  }

  @Test func aKeyWithoutQuotesInAnEnvFileIsNotPrinted() {
    let key = (0..<4).map { "EWcKzymZVXNPsZNNySPhrRvDKhop73OOzGyVQcTI8ojVxmpQVKqvlot/eBePMj\($0)0" }
    let file =
      "TLS_KEY=-----BEGIN RSA PRIVATE KEY-----\n" + key.joined(separator: "\n")
      + "\n-----END RSA PRIVATE KEY-----\nTAG=1\n"
    let outcome = Self.run(
      ["compose", "check", "c.yml"],
      ["c.yml": "services: {a: {image: 'x:${TAG}', env_file: .env}}", ".env": file])
    #expect(outcome.output.contains(".env:2"))
    #expect(!(outcome.output + outcome.errors).contains("EWcKzymZ"))
  }

  @Test(arguments: [
    ["compose", "check", "c.yml"], ["compose", "check", "c.yml", "--format", "json"],
    ["compose", "show", "c.yml"], ["compose", "show", "c.yml", "--format", "json"],
  ])
  func noEscapeOrDirectionMarkIsPrinted(words: [String]) {
    let text = #"""
      services:
        a: {image: "x:\e[2J\u202epwned\a", ports: ["80:80"]}
        "b\e[31m": {image: "y:1", ports: ["80:80"]}
      """#
    let outcome = Self.run(words, ["c.yml": text])
    let shown = outcome.output + outcome.errors
    #expect(!shown.isEmpty)
    #expect(!shown.unicodeScalars.contains { $0 == "\u{1b}" || $0 == "\u{202e}" || $0 == "\u{7}" })
  }

  @Test func aPathThatWasTypedStaysReadable() {
    let outcome = Self.run(["yaml", "/home/janedoe/x.yaml"], [:])
    #expect(outcome.errors.contains("/home/janedoe/x.yaml"))
  }
}
