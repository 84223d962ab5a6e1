import Docker
import Testing

@testable import Analysis
@testable import Collecting
@testable import Monitoring
@testable import TriageCLI

/// `watch -` takes the lines that follow an exit for a new run.
struct WatchedInputTests {
  @Test(arguments: [("worker-1", ["die"]), ("api-1", ["die", "start"])])
  func onlyALineAfterTheExitIsARestart(writer: String, actions: [String]) throws {
    var options = WatchOptions()
    options.readsInput = true
    let session = WatchSession(
      options, try TriageKnowledge([:], adding: []), source: LiveEvidence(environment: [:]),
      display: ObjectDisplay { _ in }, redactor: nil)
    let crash = """
      api-1  | INFO handled order 1
      api-1  | ERROR the ledger is out of step
      api-1 exited with code 1
      Aborting on container exit...

      """
    // The empty chunk ends the input.
    for chunk in [crash, "\(writer)  | INFO handled order 2\n", ""] {
      Array(chunk.utf8).withUnsafeBytes { bytes in session.logs.takeCombined(bytes) }
      session.takeRunsOfInput()
    }
    session.takeRunsOfInput()
    #expect(session.events.map(\.action) == actions)
  }
}
