@testable import TriageCLI
import Testing

@Suite struct ComposeCheckCommandTests {
  private struct Missing: Error {}

  private func run(
    _ arguments: [String], files: [String: String]
  ) -> (output: String, errors: String, status: Int32) {
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    return CommandLineProgram.dispatch(["compose"] + arguments, terminal: terminal) { path in
      guard let text = files[path] else { throw Missing() }
      return Array(text.utf8)
    }
  }

  private static let faulty = """
    services:
      db:
        image: postgres:15
        environment: {POSTGRES_USER: u, POSTGRES_PASSWORD: right-one, POSTGRES_DB: d}
      app:
        build: .
        environment: {DB_HOST: db, DB_USER: u, DB_PASSWORD: wrong-one}
    """

  @Test func aFaultIsShownWithItsLocationAndFixAndEndsWithOne() {
    let outcome = run(["check", "stack/compose.yaml"], files: ["stack/compose.yaml": Self.faulty])
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("compose.yaml:7: error: "))
    #expect(outcome.output.contains("    compose/credentials-differ\n"))
    let fix =
      "set app.environment.DB_PASSWORD to that of db.environment.POSTGRES_PASSWORD, in compose.yaml:4"
    #expect(outcome.output.contains("    \(fix)\n"))
  }

  @Test(arguments: [["--format", "json"], ["--format=text", "--all"]])
  func secretsAreNotPrinted(_ options: [String]) {
    let outcome = run(["check", "c.yaml"] + options, files: ["c.yaml": Self.faulty])
    #expect(outcome.status == 1)
    #expect(!outcome.output.contains("right-one") && !outcome.output.contains("wrong-one"))
  }

  @Test func filesBesideTheComposeFileAreRead() {
    let text = "services: {app: {image: 'x:1', environment: {KEY: '${KEY:?}'}}}"
    let files = ["a/c.yaml": text, "a/.env": "KEY=1"]
    #expect(run(["check", "a/c.yaml"], files: files).status == 0)
    #expect(run(["check", "a/c.yaml"], files: ["a/c.yaml": text]).status == 1)
  }

  @Test func nothingAtWarningEndsWithZero() {
    let outcome = run(["check", "c.yaml"], files: ["c.yaml": "services: {a: {image: 'x:1'}}"])
    #expect(outcome.status == 0)
    #expect(outcome.output.hasPrefix("nothing to report\n"))
  }

  @Test(arguments: [
    [], ["check"], ["look", "c.yaml"], ["check", "a", "b"], ["check", "a", "--format", "xml"],
    ["check", "a", "--formats"], ["check", "a", "--format"],
  ])
  func wrongCallsEndWithTwo(_ arguments: [String]) {
    let outcome = run(arguments, files: ["a": "services: {}", "c.yaml": "services: {}"])
    #expect(outcome.status == 2)
    #expect(outcome.output.isEmpty && outcome.errors.hasPrefix("error: "))
  }

  @Test func aMissingFileEndsWithThree() {
    let outcome = run(["check", "missing.yaml"], files: [:])
    #expect(outcome.status == 3)
    #expect(!outcome.errors.isEmpty)
  }

  /// One of each kind that compose refuses, with the location that is named.
  @Test(
    arguments: [
      ("services: {a: {image: x, volumes: ['dd:/d']}}", "1:36"),
      ("services:\n  a:\n    image: x\n    image: y\n", "4:5"),
      ("services:\n  a:\n    image: x\n    ports: '80:80'\n", "4:5"),
      ("services:\n  a:\n    image: x\n    env_file: no.env\n", "4:5"),
      ("services:\n  a: {image: x}\nb: {image: y}\n", "3:1"),
      ("services:\n  a: [\n", "2:6"),
    ])
  func whatComposeRefusesIsFoundWithItsLocation(text: String, location: String) {
    let result = run(["check", "compose.yaml"], files: ["compose.yaml": text])
    #expect(result.status == 1 && result.errors.isEmpty)
    #expect(result.output.hasPrefix("compose.yaml:\(location): error: "))
  }

  @Test(arguments: ["version: '3.8'\n", "", "services: {}\n", "- a\n"])
  func aFileWithoutServicesIsAFinding(text: String) {
    let result = run(["check", "compose.yaml"], files: ["compose.yaml": text])
    #expect(result.status == 1 && result.errors.isEmpty)
    #expect(result.output.contains("compose/no-services"))
  }

  @Test func whatWorksIsNoFinding() {
    let text = "services: {a: {image: 'x:1', restart: always}}"
    let result = run(["check", "c.yaml"], files: ["c.yaml": text])
    #expect(result.status == 0 && result.errors.isEmpty)
  }

  @Test func jsonHasTheNotesToo() {
    let text = "services: {a: {image: 'x:$TAG', ports: [22:22]}}"
    let result = run(["check", "c.yaml", "--format=json"], files: ["c.yaml": text])
    #expect(result.errors.isEmpty)
    #expect(result.output.contains("compose/variable-unset"))
    #expect(result.output.contains("compose/not-checked"))
  }
}
