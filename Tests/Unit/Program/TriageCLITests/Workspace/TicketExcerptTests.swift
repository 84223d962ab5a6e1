import Foundation
import Testing

@testable import TriageCLI

/// Tickets and bundles go to other people, so they hold no more of a project than an error needs.
struct TicketExcerptTests {
  private let project: MadeProject

  private static let trace = """
    Traceback (most recent call last):
      File "/app/tools.py", line 2, in need
        return table[name]
    KeyError: 'tariff_zone'
    """

  init() throws {
    project = try MadeProject("services:\n  api:\n    build: ./api")
    try project.save("api/Dockerfile", "FROM base\nWORKDIR /app\nCOPY . .\n")
  }

  @Test(arguments: [(8, true), (9, false)], [false, true])
  func onlyTheCodeNearAnErrorIsPassedOn(line: (number: Int, isQuoted: Bool), isBundle: Bool) throws
  {
    let filler = String(repeating: "pass\n", count: line.number - 3)
    try project.save(
      "api/tools.py",
      "def need(name):\n    return table[name]\n\(filler)DEMO_SUM = sha(b'open-sesame')\n")
    try project.add("api", exit: 1, log: Self.trace)
    var text = project.report("--format", "markdown")
    if isBundle {
      let bundle = project.path + "/../bundle.tar"
      _ = CollectCommand.run(
        arguments: ["-f", project.path + "/compose.yaml", "-o", bundle], terminal: project.terminal)
      text = String(decoding: try Data(contentsOf: URL(filePath: bundle)), as: UTF8.self)
    }
    #expect(text.contains("DEMO_SUM") == line.isQuoted && !text.contains("open-sesame"))
  }

  @Test func aTicketNamesAMountWithoutTheFoldersOfTheHost() throws {
    let mounts = [(project.path + "/vars", "/etc/vars"), ("/home/anna/keys", "/keys")].map {
      #"{"Type":"bind","Source":"\#($0)","Destination":"\#($1)","RW":true}"#
    }
    try project.add("api", exit: 1, mount: mounts.joined(separator: ","), log: Self.trace)
    let ticket = project.report("--format", "markdown")
    #expect(ticket.contains("bind ./vars") && ticket.contains("bind …/keys"), "\(ticket)")
    #expect(!ticket.contains("/home/anna") && !ticket.contains(project.path), "\(ticket)")
  }
}
