import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// Compose does not accept the files.
struct RefusedFilesTests {
  private func stack(isAccepted: Bool?) -> SourceStack {
    var stack = SourceStack("api:", "  image: shop", "  enviroment: {A: b}")
    stack.workspace?.isAccepted = isAccepted
    return stack
  }

  private func candidates(_ stack: SourceStack) -> [Candidate] {
    stack.candidates { RefusedFiles(stack: $0, inputs: []) }
  }

  @Test func withoutContainersTheMistakeIsTheCause() {
    let found = candidates(stack(isAccepted: false))
    #expect(found.map(\.link) == [.observed])
    #expect(found.first?.finding?.samples.first?.location == "compose.yaml:4")
  }

  @Test func besideContainersItIsARisk() {
    var stack = stack(isAccepted: false)
    stack.add("api")
    #expect(candidates(stack).map { $0.link == nil && $0.risk != nil } == [true])
  }

  @Test(arguments: [
    ("  ports: [80", "Add ']'"), ("  extends: apj", "Correct line 4 of compose.yaml"),
  ])
  func theAdviceIsThatOfTheParserOrNamesTheLine(line: String, advice: String) {
    var stack = SourceStack("api:", "  image: shop", line)
    stack.workspace?.isAccepted = false
    #expect(candidates(stack).first?.remedy?.title == advice)
  }

  @Test(arguments: ["Write db.", nil])
  func theAdviceIsTheCorrectionOfACheckAndNotItsExplanation(correction: String?) {
    var stack = SourceStack("api:", "  image: shop", "  depends_on: [bd]")
    stack.workspace?.isAccepted = false
    stack.workspace?.refusal = "service api depends on undefined service bd"
    var finding = Finding(
      id: "compose/depends-on-unknown", kind: .compose, severity: .error, title: "bd is unknown",
      proves: "Compose refuses the whole file. Nothing starts.",
      samples: [Evidence(source: "compose.yaml", line: 4)])
    finding.correction = correction
    stack.findings = [finding]
    let expected = correction == nil ? "Correct line 4 of compose.yaml" : "Write db"
    #expect(candidates(stack).first?.remedy?.title == expected)
  }

  @Test func whatComposeAcceptsIsNoMistake() {
    #expect(candidates(stack(isAccepted: true)).isEmpty)
  }
}
