import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// A file with log lines is passed on, and hides what a ticket hides.
struct WrittenLinesTests {
  @Test(arguments: ["view", "errors"], ["93.18.21.34", "blue-monkey-tree"])
  func `A file hides what the screen shows`(command: String, value: String) throws {
    let project = try MadeProject("services:\n  api: {image: \"shop:1\", env_file: .env}\n")
    try project.save(".env", "SMTP_WORD=blue-monkey-tree\n")
    // The first lines make the shape of the last one look harmless.
    let clients = (10...30).map { number in "10.12.13.\(number)" } + ["93.18.21.34"]
    let lines = ["ERROR no mail with blue-monkey-tree"] + clients.map { "INFO hello \($0)" }
    try project.add(
      "api", exit: 1, log: (lines + ["FATAL lost 93.18.21.34"]).joined(separator: "\n"))
    func run(_ options: String...) -> String {
      CommandLineProgram.dispatch(
        [command, "--file", project.path + "/compose.yaml"] + options, terminal: project.terminal
      ).output
    }
    let path = project.path + "/../lines.txt"
    _ = run("-o", path)
    let file = try String(contentsOfFile: path, encoding: .utf8)
    #expect(run().contains(value) && file.contains("no mail with") && !file.contains(value))
  }
}
