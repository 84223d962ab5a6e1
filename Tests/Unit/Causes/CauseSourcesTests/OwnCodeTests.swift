import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker
@testable import Failures
@testable import Interpretation

/// A stack trace leads to a file of the project.
struct OwnCodeTests {
  private func stack(_ settings: String) -> SourceStack {
    var stack = SourceStack("api: {\(settings)}")
    stack.add("api", exit: 1)
    stack.fail("api", "NameError: name 'totl' is not defined", .programBug)
    stack.trace = StackTrace(
      error: "NameError: name 'totl' is not defined",
      frames: [StackFrame(#"  File "/app/cart.py", line 12, in total"#)].compactMap { $0 })
    return stack
  }

  @Test func aFrameInAMountedFolderIsAFileOfTheProject() throws {
    let stack = stack("image: python, volumes: ['./src:/app']")
    #expect(stack.observed.code(of: try #require(stack.error))?.location == "src/cart.py:12")
    #expect(stack.causes { OwnCode(stack: $0) } == ["NameError: name 'totl' is not defined"])
  }

  @Test func theCodeOfAPulledImageIsNotTheUsers() {
    #expect(stack("image: acme/shop").causes { OwnCode(stack: $0) } == [])
  }
}
