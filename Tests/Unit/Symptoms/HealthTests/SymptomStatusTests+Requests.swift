import Findings

@testable import Health

/// One request that went wrong although it got 200.
extension SymptomStatusTests {
  private static let died: MadeTimeline = server.logs(.bad("Uncaught TypeError"), at: [30])
    .logs(.request(status: 200), at: [30.01])
  private static let warned: MadeTimeline = server.logs(
    .bad("no settings file", .warning, .fileMissing) { $0.hasAdvice = true }, at: [30]
  ).logs(.request(status: 200), at: [30.01])
  private static let refusingOnce: MadeTimeline = server.logs(
    .bad("access denied", .error, .wrongCredentials) { $0.refusedClient = "web" }, at: [30])
  private static let answeredClient: MadeTimeline = MadeTimeline.running("web").logs(
    .request(status: 200), at: [30.01])

  static let singleRequests: [Case] = [
    Case("an uncaught error in a request", died, at: 40, .current),
    Case(
      "the same, and then that request succeeds", died.logs(.request(status: 200), at: [35]),
      at: 40, .minor),
    Case("a missing file in a request", warned, at: 40, .unconfirmed),
    Case(
      "a refused login in a request of a client", refusingOnce, answeredClient, at: 40,
      .unconfirmed),
    Case(
      "the same, and then the client's request succeeds", refusingOnce,
      answeredClient.logs(.request(status: 200), at: [35]), at: 40, .minor),
  ]
}
