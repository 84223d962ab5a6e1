import Testing

@testable import TriageCLI

/// A server that refuses every request may do so because one line of its configuration says so.
struct FixedStatusTests {
  private func report(status: Int, lines: String) throws -> String {
    let project = try MadeProject(
      "services:\n  proxy:\n    image: shop:1\n    volumes: [./site.conf:/etc/nginx/conf.d/site.conf]"
    )
    try project.save("site.conf", "server {\n  listen 80;\n\(lines)\n}\n")
    let request = "10.0.0.1 - - \"GET /hello HTTP/1.1\" \(status) 0"
    try project.add("proxy", log: Array(repeating: request, count: 3).joined(separator: "\n"))
    try project.answer("info", #"{"ServerVersion":"20.10","SystemTime":"\#(project.time(220))"}"#)
    return project.report()
  }

  @Test func theLineThatReturnsTheStatusIsMarked() throws {
    let report = try report(status: 444, lines: "  return 444;")
    #expect(report.contains("site.conf:3"), "\(report)")
  }

  @Test(arguments: [
    (444, "  # return 444;"), (444, "  keepalive_requests 444;"),
    (444, "  location /a { return 444; }\n  location /b { return 444; }"),
    (403, "  location /.git { return 403; }"),
  ])
  func aLineThatMayHaveNothingToDoWithItIsNotMarked(status: Int, lines: String) throws {
    let report = try report(status: status, lines: lines)
    #expect(report.contains("got \(status)") && !report.contains("site.conf:"), "\(report)")
  }
}
