import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// Python misses a module that may be a file of the project.
struct ProjectModulesTests {
  @Test(arguments: [
    ("src/tasks.py", true), ("src/tasks/__init__.py", true), ("src/shop/tasks.py", false),
  ])
  func onlyTheTopOfAMountedFolderHoldsModules(path: String, isFound: Bool) {
    var stack = SourceStack("worker: {image: python, volumes: ['./src:/app']}")
    stack.files[path] = ""
    let missing = Finding(
      id: "python/module-missing", kind: .log, severity: .error, title: "",
      subject: .service("worker"), values: ["module": ["tasks"]])
    let found = ProjectModules(in: stack.evidence).findings(for: [missing])
    #expect(found.map(\.values) == (isFound ? [["file": [path], "folder": ["/app"]]] : []))
  }
}
