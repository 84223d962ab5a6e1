@testable import TriageCLI
import Testing

/// What leaves the process has no secret of the files that were read, and obeys no terminal.
struct OutputGateTests {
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
