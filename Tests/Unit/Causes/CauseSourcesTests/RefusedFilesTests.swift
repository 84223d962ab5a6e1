import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// Compose does not accept the files.
@Suite struct RefusedFilesTests {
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
    #expect(found.map(\.link) == [.proof])
    #expect(found.first?.finding?.samples.first?.location == "compose.yaml:4")
  }

  @Test func besideContainersItIsARisk() {
    var stack = stack(isAccepted: false)
    stack.add("api")
    #expect(candidates(stack).map { $0.link == nil && $0.risk != nil } == [true])
  }

  @Test func whatComposeAcceptsIsNoMistake() {
    #expect(candidates(stack(isAccepted: true)).isEmpty)
  }
}
