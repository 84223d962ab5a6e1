import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// Compose itself has printed why nothing started.
struct ComposeOutputTests {
  private func causes(_ message: String, hasContainer: Bool = false) -> [String] {
    var stack = SourceStack("api: {image: shop}")
    if hasContainer { stack.add("api") }
    stack.fail("api", message, .engine)
    return stack.causes { ComposeOutput(stack: $0) }
  }

  private static let noNetwork = "network edge declared as external, but could not be found"

  @Test func aMissingExternalNetworkIsNamed() {
    #expect(causes(Self.noNetwork) == ["The external network edge does not exist"])
  }

  @Test(arguments: [("image: shop", 1), ("image: till", 0), ("image: shop, build: .", 0)])
  func onlyAnImageThatTheProjectPullsIsMissing(service: String, count: Int) {
    var stack = SourceStack("api: {\(service)}")
    stack.fail("api", "pull access denied for shop, repository does not exist", .engine)
    #expect(stack.causes { ComposeOutput(stack: $0) }.count == count)
  }

  @Test func aContainerShowsALaterState() {
    #expect(causes(Self.noNetwork, hasContainer: true) == [])
  }
}
