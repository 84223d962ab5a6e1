import TestSupport
import Testing
import TriageKit

/// The files of a project refine what a saved log shows, and are not blamed for anything else.
struct LogBesideProjectTests {
  private static let compose = """
    services:
      till: {image: example/till}
      orders: {image: example/orders, ports: ["7000:7050"], environment: [PORT=7050]}
      site: {image: "nginx:1.27", volumes: ["./site.conf:/etc/nginx/conf.d/site.conf"]}
    """
  private static let refusal =
    "site-1  | 2026/03/09 12:00:05 [error] 29#29: *1 connect() failed (111: Connection refused) "
    + #"while connecting to upstream, upstream: "http://172.30.0.5:7000/", host: "localhost""#

  private func report(on line: String, directive: String) async throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("compose.yaml", Self.compose + "\n")
    try folder.write("site.conf", "server {\n  listen 80;\n  \(directive)\n}\n")
    try folder.write("saved.log", String(repeating: line + "\n", count: 3))
    var options = Analyzer.Options()
    options.projectFolder = folder.path
    return try await Analyzer().analyze([folder.path + "/saved.log"], options: options)
      .text(.terminal())
  }

  private func report(onUnknown word: String, directive: String) async throws -> String {
    let error = "unknown directive \"\(word)\" in /etc/nginx/conf.d/site.conf:3"
    return try await report(
      on: "site-1  | 2026/03/09 12:00:05 [emerg] 1#1: " + error, directive: directive)
  }

  @Test(arguments: [(refusal, true), ("till-1  | FATAL the drawer is jammed", false)])
  func aWrongPortExplainsOnlyAnErrorOfItsConnection(line: String, isBlamed: Bool) async throws {
    let report = try await report(on: line, directive: "proxy_pass http://orders:7000/;")
    let faults = report.split(separator: "\n").filter { line in line.hasPrefix("FAULTY") }
    #expect(faults.count == 1 && faults[0].contains("cannot reach orders") == isBlamed, "\(report)")
  }

  @Test(arguments: [("colour", true), ("<<<<<<<", false)])
  func aLineThatWasEditedSinceIsNotRejected(word: String, isRejected: Bool) async throws {
    let report = try await report(onUnknown: word, directive: "colour on;")
    #expect(report.contains("site rejects this") == isRejected, "\(report)")
  }

  @Test(arguments: [("=======", false), ("gzip on", true)])
  func aConflictMarkerGetsNoSemicolon(directive: String, isRepaired: Bool) async throws {
    let error = #"[emerg] 1#1: unexpected "}" in /etc/nginx/conf.d/site.conf:4"#
    let report = try await report(
      on: "site-1  | 2026/03/09 12:00:05 " + error, directive: directive)
    #expect(report.contains("Add the missing semicolon") == isRepaired, "\(report)")
  }
}
