import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// One past fault is listed once, however many causes its error supports.
struct PastIncidentCountTests {
  private static let denied = "PermissionError: [Errno 13] Permission denied: '/data/ledger'"

  /// The causes of the past incidents of `api`, which logs `errors` and then handles requests.
  private func pastCauses(of errors: [Int: String], crashesAt crashes: [Int]) throws -> [String] {
    var stack = MadeStack()
    stack.add("api", started: 400, restarts: crashes.count, mounting: "/data")
    for (second, line) in errors.sorted(by: <) { stack.log("api", at: second, line) }
    for second in crashes {
      stack.event("start", "api", id: "api", at: second - 1)
      stack.event("die", "api", id: "api", at: second, exitCode: 1)
    }
    stack.event("start", "api", id: "api", at: 400)
    for second in 401..<1200 {
      stack.log("api", at: second, #"INFO:     10.0.0.1:4000 - "GET /jobs HTTP/1.1" 200"#)
    }
    return pastCauses(in: try stack.json())
  }

  private func pastCauses(in report: [String: Any]) -> [String] {
    let recovered = report["recovered"] as? [[String: Any]] ?? []
    return recovered.compactMap { incident in incident["id"] as? String }
  }

  @Test func oneErrorMakesOneIncident() throws {
    let folder = Repository.recorded.appending(path: "stacks/hl-observe/healed")
    let output = AnalyzeCommand.run(arguments: [folder.path(), "--json"]).output
    let report = try JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any]
    #expect(pastCauses(in: report ?? [:]) == ["docker/user-cannot-write"])
  }

  @Test func anEarlierErrorOfAnotherKindKeepsItsIncident() throws {
    let full = "OSError: [Errno 28] No space left on device: '/data/ledger'"
    let errors = [20: full, 30: full, 300: Self.denied, 310: Self.denied]
    let causes = try pastCauses(of: errors, crashesAt: [300, 310])
    #expect(causes.count == 2 && causes.contains("docker/volume-full"), "\(causes)")
  }
}
