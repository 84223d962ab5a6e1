import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// What goes to other people has no personal data, and still gives the same answer.
struct PersonalDataTests {
  private let project: MadeProject
  private var bundlePath: String { project.path + "/../bundle.tar" }

  private static let client = "93.184.216.34"
  private static let failure = "FATAL order of \(client), +44 7700 900106, failed at 172.40.0.7"

  init() throws {
    project = try MadeProject(
      """
      services:
        api: {image: "shop:1", volumes: [./conf:/etc/shop]}
      networks:
        default: {ipam: {config: [{subnet: 172.40.0.0/24}]}}
      """)
    try project.save("conf/shop.conf", "aisles 12\n")
  }

  private func collect() throws -> (outcome: CommandLineProgram.Outcome, bundle: String) {
    let outcome = CollectCommand.run(
      arguments: ["-f", project.path + "/compose.yaml", "-o", bundlePath],
      terminal: project.terminal)
    return (
      outcome, String(decoding: try Data(contentsOf: URL(filePath: bundlePath)), as: UTF8.self)
    )
  }

  @Test(arguments: [
    ("markdown", false), ("html", false), ("prompt", false), ("junit", false), ("terminal", true),
    ("json", true),
  ])
  func `Only the screen and programs get a client's address`(format: String, isShown: Bool) throws {
    try project.add("api", exit: 1, log: Self.failure)
    let report = project.report("--format", format)
    #expect(report.contains(Self.client) == isShown)
    #expect(report.contains("172.40.0.7") && !report.contains("900106"))
  }

  @Test func `A bundle has names for clients, and the addresses of containers`() throws {
    try project.add("api", exit: 1, log: Self.failure)
    #expect(try collect().bundle.contains("order of <address-1>, <phone-1>, failed at 172.40.0.7"))
  }

  @Test(arguments: [
    #"% - - [05/Jan/2027:15:12:27 +0000] "GET /cart HTTP/1.1" 500 17"#,
    #"INFO:     %:404 - "GET /cart HTTP/1.1" 500 Internal Server Error"#,
    #"[GIN] 2027/01/05 - 15:12:27 | 500 |  1.2ms |  % | GET  "/cart""#,
    "ConnectionRefusedError: [Errno 111] Connect call failed ('%', 5432)",
    "Error: connect ECONNREFUSED %:5432",
  ])
  func `A line is read alike with an address and with its name`(form: String) throws {
    func view(_ address: String) throws -> String {
      let folder = try TemporaryFolder()
      defer { withExtendedLifetime(folder) {} }
      try folder.write(
        "api.log", String(repeating: form.replacing("%", with: address) + "\n", count: 9))
      return AnalyzeCommand.run(arguments: [folder.path + "/api.log", "--format", "junit"]).output
    }
    #expect(try view(Self.client) == view("<address-1>"))
  }

  @Test(arguments: [
    ("customers.csv", "name,town\nAda Example,Bath\n"), ("list.txt", "Ada Example\n"),
    ("list", "name;town\nAda Example;Bath\n"), ("customers.yaml", "- name: Ada Example\n"),
    ("a.json", #"[{"name": "Ada Example", "iban": "DE89370400440532013000"}]"#),
    ("init.sql", "CREATE TABLE t (n text);\nINSERT INTO t VALUES ('a;b'),\n('Ada Example');\n"),
    ("dump.sql", "COPY t (n) FROM stdin;\nAda Example\n\\.\n"),
  ])
  func `A bundle leaves out mounted data, and lists it`(name: String, text: String) throws {
    try project.save("conf/" + name, text)
    try project.add("api")
    let (outcome, bundle) = try collect()
    #expect(!bundle.contains("Ada Example") && outcome.status == 0)
    #expect(outcome.output.contains("conf/\(name)") && bundle.contains(#""leftOut""#))
  }

  @Test(arguments: [
    ("site", "listen marmot;\nroot /srv;\n"), ("orders.conf", "queue marmot,b\nqueue c,d\n"),
    ("a.yaml", "email: ann\nhost: marmot\n"), ("targets.json", #"[{"targets": ["marmot:9100"]}]"#),
    ("init.sql", "GRANT INSERT ON t TO marmot;\nCREATE USER a PASSWORD 'b';\n"),
  ])
  func `A bundle keeps mounted settings`(name: String, text: String) throws {
    try project.save("conf/" + name, text)
    try project.add("api")
    let (outcome, bundle) = try collect()
    #expect(bundle.contains("marmot") && !outcome.output.contains("left out"))
  }
}
