import ComposeFile
import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// The files were edited, and a container still has the old settings.
struct PendingEditsTests {
  private func candidates(error: String) -> [Candidate] {
    var stack = SourceStack("api: {image: shop, environment: {DB_HOST: db}}")
    stack.add("api") { $0.environment = ["DB_HOST=olddb"] }
    var known = Workspace.Service()
    known.files = [.init(path: "compose.yaml", role: .settings, saved: SourceStack.time(105))]
    stack.workspace?.services["api"] = known
    stack.fail("api", error)
    let project = stack.project
    return stack.candidates { PendingEdits(of: project.services[0], in: project, $0) }
  }

  @Test func anErrorWithTheOldValueMakesTheEditTheCause() {
    let found = candidates(error: "cannot resolve olddb")
    #expect(found.map(\.cause.title) == ["api still has the old DB_HOST"])
    #expect(found.first?.link == .named)
  }

  @Test(arguments: [
    (40, "main.py: division by zero", []), (60, "division by zero", []),
    (60, "main.py: division by zero", ["api still runs the old main.py"]),
  ])
  func aFileSavedAfterTheBuildExplainsOnlyAnErrorThatLeadsToIt(
    saved: Int, error: String, titles: [String]
  ) {
    var stack = SourceStack("api: {build: .}")
    stack.add("api")
    var known = Workspace.Service()
    known.files = [.init(path: "main.py", role: .built, saved: SourceStack.time(saved))]
    known.imageTime = SourceStack.time(50)
    stack.workspace?.services["api"] = known
    stack.fail("api", error)
    let project = stack.project
    #expect(stack.causes { PendingEdits(of: project.services[0], in: project, $0) } == titles)
  }

  @Test func anotherErrorLeavesItARisk() {
    let found = candidates(error: "division by zero")
    #expect(found.count == 1 && found[0].link == nil && found[0].risk != nil)
  }
}
