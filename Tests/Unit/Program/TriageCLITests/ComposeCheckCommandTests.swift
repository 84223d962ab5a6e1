@testable import TriageCLI
import Testing

struct ComposeCheckCommandTests {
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

  @Test(arguments: [
    [], ["check"], ["look", "c.yaml"], ["check", "a", "b"], ["check", "a", "--format", "xml"],
    ["check", "a", "--formats"], ["check", "a", "--format"],
  ])
  func wrongCallsEndWithTwo(_ arguments: [String]) {
    let outcome = run(arguments, files: ["a": "services: {}", "c.yaml": "services: {}"])
    #expect(outcome.status == 2)
    #expect(outcome.output.isEmpty && outcome.errors.hasPrefix("error: "))
  }
}
