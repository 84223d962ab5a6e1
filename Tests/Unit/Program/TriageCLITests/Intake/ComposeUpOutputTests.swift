import Docker
import Testing

@testable import Monitoring

/// When the piped output of `docker compose up` is answered from the project's containers.
struct ComposeUpOutputTests {
  private static let started = " Container shop-api-1 Started "
  private static let unhealthy = "dependency failed to start: container shop-api-1 is unhealthy"

  @Test(arguments: [
    ([started], "Up 2 seconds", true),
    ([started, unhealthy], "Up 3 hours (unhealthy)", true),
    // A saved output, another project, and errors that the container does not show.
    ([started], "Up 3 hours", false),
    ([" Container blog-api-1 Started "], "Up 2 seconds", false),
    ([started, unhealthy], "Up 2 seconds (healthy)", false),
    ([started, "Error response from daemon: no such image"], "Up 2 seconds", false),
  ])
  func theContainersMustShowWhatComposeSays(lines: [String], status: String, isAbout: Bool) {
    let row = #"{"ID":"1","Names":"shop-api-1","State":"running","Status":"\#(status)"}"#
    let containers = ListedContainer.list(Array(row.utf8))
    #expect(ComposeUpOutput(lines).isAbout(containers, within: 10) == isAbout)
  }

  @Test(arguments: [
    (["Attaching to api-1", " Container shop-api-1 Stopping "], true),
    ([" Container shop-api-1 Stopping ", started], false),
  ])
  func onlyAStopAtTheEndHidesTheFault(lines: [String], isStopped: Bool) {
    #expect(ComposeUpOutput(lines).hasStoppedStack == isStopped)
  }
}
