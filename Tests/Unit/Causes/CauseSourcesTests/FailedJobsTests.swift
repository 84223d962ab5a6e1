import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// A service that runs once has ended with an error.
struct FailedJobsTests {
  private func causes(exit: Int, condition: String) -> [String] {
    var stack = SourceStack(
      "migrate: {image: shop}",
      "api: {image: shop, depends_on: {migrate: {condition: \(condition)}}}")
    stack.add("migrate", exit: exit)
    stack.fail("migrate", "ERROR column price exists already")
    return stack.causes { FailedJobs(stack: $0) }
  }

  @Test func theServiceThatWaitsForItIsNamed() {
    #expect(
      causes(exit: 1, condition: "service_completed_successfully")
        == ["migrate failed, and api waits for it"])
  }

  @Test(arguments: [(0, "service_completed_successfully"), (1, "service_started")])
  func aJobThatSucceededOrThatNobodyAwaitsBlocksNothing(exit: Int, condition: String) {
    #expect(causes(exit: exit, condition: condition) == [])
  }
}
