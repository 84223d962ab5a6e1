@testable import TriageCLI
import Analysis
import Intake
import JSON
import TestSupport
import Testing

/// What `diagnose` shows of a project's own files, and that it stays inside its folders.
struct MCPProjectTests {
  private let project: MadeProject

  init() throws {
    project = try MadeProject("services: {api: {image: 'shop:1', volumes: ['./api:/app']}}")
    try project.save("api/shop.js", "const cart = {}\ncart.open(shelf)\n", at: 190)
  }

  private func crash() throws {
    try project.add(
      "api", exit: 1, log: "TypeError: cart.open is not a function\n    at open (/app/shop.js:2:6)")
  }

  private func diagnose(_ target: String?, from folder: String) -> String {
    var environment = project.terminal.environment
    environment[ToolProcess.folderVariable] = folder
    environment[ReadableFolders.variable] = folder
    let arguments = JSONValue.object(["target": target.map(JSONValue.string) ?? .null])
    let request = JSONValue.object(["name": .string("diagnose"), "arguments": arguments]).bytes
    return MCPCommand.run(
      arguments: [], terminal: Terminal(environment: environment, outputIsTerminal: false),
      readFile: { _ in request }
    ).output
  }

  @Test(arguments: [nil, "api", "shop"])
  func theSourceLineAndWhatChangedAreShown(target: String?) throws {
    try crash()
    let text = diagnose(target, from: project.path)
    #expect(text.contains("2 | cart.open(shelf)") && text.contains("saved"), "\(text)")
  }

  @Test func noSourceLineIsReadOutsideOfTheFolders() throws {
    try crash()
    let elsewhere = try TemporaryFolder()
    let text = diagnose("shop", from: elsewhere.path)
    #expect(
      text.contains("FAULTY") && !text.contains("shelf") && !text.contains("saved"), "\(text)")
  }
}
