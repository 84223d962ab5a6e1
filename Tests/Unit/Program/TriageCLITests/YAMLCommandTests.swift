@testable import TriageCLI
import Testing

struct YAMLCommandTests {
  private struct Missing: Error, CustomStringConvertible {
    var description: String { "no such file" }
  }

  @Test func aFileThatCannotBeReadIsNamed() {
    let result = YAMLCommand.run(arguments: ["none.yaml"]) { _ in throw Missing() }
    #expect(result.errors == "error: none.yaml: no such file\n")
    #expect(result.status == 3)
  }
}
