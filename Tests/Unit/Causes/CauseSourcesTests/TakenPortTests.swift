import Diagnosis
import Findings
import Intake
import Testing

@testable import CauseSources
@testable import Docker

/// A start has failed at a port of the host.
struct TakenPortTests {
  private func causes(heldPort: String) -> [String] {
    var stack = SourceStack("web: {image: nginx, ports: ['8080:80']}")
    stack.add("web", exit: 128)
    stack.fail("web", "Bind for 0.0.0.0:8080 failed: port is already allocated", .portTaken)
    stack.findings = [
      Finding(
        id: StartFailure.portTaken.id, kind: .container, severity: .error, title: "",
        subject: .service("web"), values: ["port": ["8080"]])
    ]
    stack.workspace?.portHolders[heldPort] = .init(name: "blog", isContainer: true, project: "home")
    return stack.causes { TakenPort(stack: $0) }
  }

  @Test func theHolderIsNamedWithItsProject() {
    #expect(
      causes(heldPort: "8080")
        == ["web cannot start: the container blog (project home) holds port 8080"])
  }

  @Test func theHolderOfAnotherPortIsNot() {
    #expect(causes(heldPort: "8081") == [])
  }
}
