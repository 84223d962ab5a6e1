import Basics
import Findings
import Foundation
import Redaction
import TestSupport
import Testing

@testable import Collecting
@testable import TriageCLI

/// No output for other people has an unknown value of the project, and the terminal has the code.
struct SharedLiteralTests {
  private let project: MadeProject

  private static let failing = #"deliver(table["tariff_zone"], "amber otter")"#
  private static let files = [
    "src/shop.py": """
    SHIP = "violet lantern"
    connect("smtp.example.com", "mailer", "purple-otter-lamp")
    \(failing)

    """,
    "conf/shop.yaml": "users: {ann: copperkettle}\nlevel: info\n",
    "conf/owner.json":
      #"{"write": "ann@example.org", "ring": "030 5550 1234", "x": "marzip\u00e4n"}"#,
    ".env": "SMTP_LOGIN_WORD=bluemonkey\n",
  ]
  private static let values = [
    "violet", "purple", "amber", "copperkettle", "ann@", "5550 1234", "marzip", "bluemonkey",
  ]
  private static let trace = """
    Traceback (most recent call last):
      File "/app/shop.py", line 3, in <module>
        \(failing)
    KeyError: 'tariff_zone' for bluemonkey
    """

  init() throws {
    project = try MadeProject(
      """
      services:
        api:
          image: shop:1
          env_file: .env
          volumes: ['./src:/app', './conf/shop.yaml:/etc/shop.yaml', './conf/owner.json:/etc/owner.json']
      """)
    for (name, text) in Self.files { try project.save(name, text) }
  }

  private func text(of output: String) throws -> String {
    let path = project.path + "/../" + output
    if output.hasSuffix(".tar") {
      _ = CollectCommand.run(
        arguments: ["-f", project.path + "/compose.yaml", "-o", path], terminal: project.terminal)
    } else {
      _ = project.run(["--format", output, "-o", path])
    }
    return String(decoding: try Data(contentsOf: URL(filePath: path)), as: UTF8.self)
  }

  private static let outputs = [
    "terminal", "markdown", "html", "json", "sarif", "junit", "github", "prompt", "bundle.tar",
  ]

  @Test(arguments: outputs) func aFileHasNoUnknownValue(output: String) throws {
    try project.add("api", exit: 1, log: Self.trace)
    let text = try text(of: output)
    #expect(text.contains("tariff_zone") && Self.values.filter(text.contains) == [], "\(text)")
  }

  @Test func theTerminalShowsTheUsersOwnCode() throws {
    try project.add("api", exit: 1, log: Self.trace)
    #expect(project.report().contains(Self.failing))
  }

  @Test(arguments: ["markdown", "json", "prompt", "bundle.tar"])
  func aChangedLineHasNoUnknownValue(output: String) throws {
    try project.commit()
    try project.save("conf/shop.yaml", "users: {ann: amberkettle}\nlevel: info\n", at: 197)
    try project.add("api", exit: 1, log: "giving up")
    let text = try text(of: output)
    #expect(text.contains("shop.yaml") && !text.contains("kettle"), "\(text)")
  }
}
