@testable import Intake
@testable import TriageCLI
import TestSupport
import Testing

/// Bundles that a person has packed: notes among the logs, and logs under any name.
struct HandPackedTests {
  private static let compose = """
    services:
      api: {image: python:3.12}
      api-gateway: {image: nginx:1.27}
      jobs: {image: python:3.12}
      store: {image: postgres:16}

    """
  private static let line = "2026-01-01 10:00:00 INFO working\n"

  private static func file(_ name: String, _ text: String, beside: [String: String]) throws
    -> EvidenceFile
  {
    let folder = try TemporaryFolder()
    for (other, text) in beside { try folder.write(other, text) }
    try folder.write(name, text)
    return try #require(EvidenceIntake(paths: [folder.path]).files.first { $0.path == name })
  }

  @Test(arguments: [
    ("README.txt", "The price page gives an error 500.\n", isLetter: true),
    (
      "from Ann.txt", "Hi,\nour checkout fails since 9.\n2026-01-01 10:00:00 ERROR no\nThanks\n",
      isLetter: true
    ),
    ("Anfrage", "Hallo, wir bekommen einen Error 502.\n", isLetter: true),
    ("notes.txt", line, isLetter: false), ("notes.log", "Error: no such note\n", isLetter: false),
    ("db.txt", "Error: Database is uninitialized. Please specify a password.\n", isLetter: false),
    (
      "crash.txt",
      "Traceback (most recent call last):\n  File \"/my/we.py\", line 1\nKeyError: 'i'\n",
      isLetter: false
    ),
  ])
  func aLetterIsNoLog(name: String, text: String, isLetter: Bool) throws {
    #expect(try Self.file(name, text, beside: ["api.log": Self.line]).kind.isLog != isLetter)
  }

  @Test func theOnlyTextIsRead() throws {
    #expect(try Self.file("README.txt", "Hi, we get: connection refused\n", beside: [:]).kind.isLog)
  }

  @Test(
    arguments: [
      ("API log (1).txt", line, "api"), ("prod_api-gateway copy.txt", line, "api-gateway"),
      ("PostgreSQL dec30.txt", line, "store"), ("a.txt", "jobs listening on :80\n", "jobs"),
      ("b.txt", "2026-01-01 10:00:00 UTC [1] LOG:  starting PostgreSQL 16.4\n", "store"),
      // Two services have that image, a client names its server, and a part of a word is no name.
      ("python.txt", line, nil), ("c.txt", "INFO connected to PostgreSQL 16.4 at store\n", nil),
      ("rapid.txt", line, nil),
    ] as [(String, String, String?)])
  func aLogFindsItsService(name: String, text: String, service: String?) throws {
    #expect(try Self.file(name, text, beside: ["compose.yaml": Self.compose]).container == service)
  }

  @Test(arguments: [
    (8444, "ERROR connection refused", isCause: true),
    (8443, "ERROR connection refused", isCause: false),
    (8444, "ERROR dial tcp 10.0.0.9:5432: connection refused", isCause: false),
    (8444, "INFO working", isCause: false),
  ])
  func theServersOwnLineShowsAWrongPort(port: Int, error: String, isCause: Bool) throws {
    let folder = try TemporaryFolder()
    let api = "api: {image: a, environment: [PRICING_URL=https://pricing:\(port)]}"
    try folder.write("compose (prod).yml", "services:\n  \(api)\n  pricing: {image: b}\n")
    try folder.write(
      "API log (1).txt", (0..<20).map { "\(MadeStack.time($0)) \(error)\n" }.joined())
    try folder.write("Preise.txt", "pricing listening on :8443\n")
    let report = AnalyzeCommand.run(arguments: [folder.path]).output
    #expect(report.contains("pricing listens on 8443") == isCause, "\(report)")
  }

  @Test func aServiceThatHasItsLogGetsNoOther() throws {
    let beside = ["compose.yaml": Self.compose, "store.log": Self.line]
    #expect(try Self.file("store-backup.log", Self.line, beside: beside).container == nil)
  }
}
