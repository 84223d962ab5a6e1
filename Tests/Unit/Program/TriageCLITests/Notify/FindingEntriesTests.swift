@testable import Monitoring
import Findings
import Testing

struct FindingEntriesTests {
  /// How many findings get an entry; each has a kind, a service, a line and a second.
  private func count(_ findings: [(Finding.Kind, String, String, Int64)], hasCrashed: Bool = true)
    -> Int
  {
    var entries = FindingEntries()
    return findings.count { kind, service, text, second in
      let finding = Finding(
        id: "a/b", kind: kind, severity: .error, title: "", proves: "", subject: .service(service),
        samples: [Evidence(source: "", line: 1, time: nil, text: text)])
      let time = Timestamp(nanoseconds: second * 1_000_000_000)
      return entries.admits(finding, hasCrashed: hasCrashed, at: time)
    }
  }

  @Test func oneCrashIsOneEntry() {
    let crash: [(Finding.Kind, String, String, Int64)] = [
      (.log, "api", "no login", 0), (.log, "api", "no login", 1), (.container, "api", "exited", 2),
      (.container, "api", "not running", 2),
    ]
    #expect(count(crash) == 1)
  }

  @Test func anotherServiceAnotherLineAndALaterCrashHaveTheirOwn() {
    #expect(count([(.container, "api", "", 0), (.container, "db", "", 0)]) == 2)
    #expect(count([(.log, "api", "one", 0), (.log, "api", "two", 0)]) == 2)
    #expect(count([(.container, "api", "", 0), (.container, "api", "", 60)]) == 2)
  }

  @Test func withoutACrashNothingOfTheEngineIsFolded() {
    #expect(
      count([(.container, "api", "", 0), (.container, "api", "", 0)], hasCrashed: false) == 2)
  }
}
