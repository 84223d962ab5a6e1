@testable import Monitoring
import Rules
import Testing

/// What a watch keeps of containers that are gone.
struct RemovedContainerTests {
  private func services(afterJobs count: Int, of service: (Int) -> String) -> [String] {
    var logs = LiveLogs(RuleLibrary([.builtIn]).index)
    for number in 0..<count {
      logs.note("c\(number)", service: service(number), image: "job")
      let line = Array("2026-01-02T03:04:05.000000000Z ERROR no letters\n".utf8)
      line.withUnsafeBytes { logs.take($0, of: "c\(number)") }
      _ = logs.forget("c\(number)")
    }
    return logs.loggedServices
  }

  @Test func onlyTheLastServicesStay() {
    let kept = services(afterJobs: 200) { "job\($0)" }
    #expect(kept.count == LiveLogs.maxRemoved && kept.contains("job199"))
  }

  @Test func aServiceThatGetsNewContainersStays() {
    #expect(services(afterJobs: 200) { _ in "api" } == ["api"])
  }
}
