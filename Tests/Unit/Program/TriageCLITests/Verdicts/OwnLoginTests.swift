import Findings
import TestSupport
import Testing

@testable import Collecting
@testable import Docker
@testable import TriageCLI

/// A saved or piped log has the refusal of a login that logtriage itself has tried.
struct OwnLoginTests {
  private static let refusal = "FATAL:  password authentication failed for user \"postgres\""

  @Test(arguments: [(60, false), (30, true)])
  func onlyTheLineOfThatMomentIsLeftOut(loggedAt second: Int, isShown: Bool) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let environment = ["XDG_STATE_HOME": folder.path + "/state"]
    var container = ContainerInspection()
    container.id = "abc"
    OwnLogins(environment).record(
      RefusedLogin(second: 1_767_261_600 + 60, message: Self.refusal), by: container)
    let ready = "LOG:  database system is ready to accept connections"
    try folder.write(
      "db.log", "\(MadeStack.time(1)) \(ready)\n\(MadeStack.time(second)) \(Self.refusal)\n")
    let text = AnalyzeCommand.run(
      arguments: [folder.path + "/db.log", "--width", "1000"],
      terminal: Terminal(environment: environment, outputIsTerminal: false)
    ).output
    #expect(text.contains("password authentication") == isShown, "\(text)")
  }
}
