import Diagnosis
import Findings
import Testing

@testable import CauseSources
@testable import Docker

/// The output of a health check explains an unhealthy service, unless its log has an error.
struct FailedHealthChecksTests {
  private func causes(output: String, logsError: Bool = false) -> [String] {
    var stack = SourceStack("db: {image: till, healthcheck: {test: till ping}}")
    stack.add("db") { container in
      container.state.health = .init(
        status: "unhealthy", probes: [.init(exitCode: 1, output: output)])
    }
    stack.fail("db", "the drawer is open")
    stack.error?.evidence.errorKey = ErrorGroup.Key(hash: 1, isWarning: !logsError)
    return stack.causes { observed in FailedHealthChecks(stack: observed) }
  }

  @Test func theLastLineOfTheOutputIsTheCause() {
    #expect(causes(output: "asking\nno cashier\n") == ["The health check fails: no cashier"])
  }

  @Test func anEmptyOutputExplainsNothing() { #expect(causes(output: "\n").isEmpty) }

  @Test func anErrorInTheLogComesFirst() {
    #expect(causes(output: "no cashier", logsError: true).isEmpty)
  }
}
