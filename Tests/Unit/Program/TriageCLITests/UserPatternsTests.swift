@testable import Analysis
@testable import Intake
@testable import TriageCLI
import Rules
import TestSupport
import Testing

/// Mistakes in a user's pattern files are reported.
struct UserPatternsTests {
  private static let signature = """
    title: The widget store is jammed
    severity: error
    match: widget store {name} is jammed
    proves: It is jammed.
    proves-not: Why.
    source: seen
    examples:
      match: [widget store a is jammed]
      no-match: [widget store a is fine]

    """

  private static func cause(finding: String = "my/jam", step: String = "command: '{restart}'")
    -> String
  {
    """
    title: The widget store {my/jam:name} is jammed
    explanation: It is jammed.
    evidence:
      - finding: \(finding)
    explains: [a-stopped-service, container/restart-loop, nginx/*]
    remedy:
      title: Restart it
      steps:
        - do: Restart {peer.service}, see {found.name}
          \(step)
    source: seen

    """
  }

  private static func check(_ cause: String) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("my/jam.yaml", signature)
    try folder.write("causes/my/jammed.yaml", cause)
    return PatternsCheckCommand.check(folder.path, []).output.replacing(folder.path, with: "")
  }

  @Test func knownFindingsAndNamesPass() throws {
    #expect(try Self.check(Self.cause()) == "1 signatures, 1 causes, no problems\n")
  }

  @Test func anUnknownFindingIsNamed() throws {
    let output = try Self.check(Self.cause(finding: "my/jamm"))
    #expect(output.hasPrefix("/causes/my/jammed.yaml:4: unknown finding `my/jamm`; did you mean"))
  }

  @Test(arguments: [
    ("command: '{restrat}'", "unknown name {restrat}"),
    ("command: 'echo {other/id:name}'", "unknown finding `other/id`"),
    ("when: [nothing/*]", "unknown finding `nothing/*`"), ("for-each: servises", "unknown name"),
  ])
  func aMistakeInAStepIsNamed(step: String, message: String) throws {
    #expect(try Self.check(Self.cause(step: step)).contains("jammed.yaml:10: \(message)"))
  }

  @Test(
    arguments: [
      ("products/widget.yaml", "product: widget\nx: [1,\n"), ("wording/widget.yaml", "x: [1,\n"),
      ("causes/my/jammed.yaml", cause(step: "comand: ls")),
    ], [false, true])
  func aBrokenFileIsReportedWithoutAnyInput(file: (String, String), replaces: Bool) throws {
    let folder = try TemporaryFolder()
    try folder.write("my/jam.yaml", Self.signature)
    try folder.write(file.0, file.1)
    let knowledge = try TriageKnowledge(
      replaces ? ["LOGTRIAGE_PATTERNS": folder.path] : [:], adding: replaces ? [] : [folder.path])
    #expect(knowledge.problems.map { $0.hasPrefix("\(folder.path)/\(file.0):") } == [true])
  }

  @Test func soundFilesGiveNoWarning() throws {
    let folder = try TemporaryFolder()
    try folder.write("my/jam.yaml", Self.signature)
    try folder.write("causes/my/jammed.yaml", Self.cause())
    #expect(try TriageKnowledge([:], adding: [folder.path]).problems == [])
  }
}
