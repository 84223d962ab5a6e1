import Foundation
import TestSupport
import Testing

/// The whole answer at each second of a crash loop of `api`, whose client `web` keeps complaining.
struct CrashLoopAnswerTests {
  private static let fatal = "FATAL: open /data/key: permission denied"

  /// Runs of `length` seconds, with a pause of two seconds after each.
  private static func stack(length: Int, at now: Int) -> MadeStack {
    var stack = MadeStack()
    let starts = Array(stride(from: 0, through: now, by: length + 2))
    for start in starts {
      stack.event("start", "api", id: "api", at: start)
      stack.log("api", at: start, "INFO starting shop")
      guard start + length <= now else { continue }
      stack.log("api", at: start + length, fatal)
      stack.event("die", "api", id: "api", at: start + length, exitCode: 1)
    }
    let last = starts.last ?? 0
    stack.add(
      "api", started: last, restart: "on-failure", restarts: starts.count - 1,
      restartingSince: last + length <= now ? last + length : nil)
    stack.add("web")
    for second in 0...now {
      stack.log("web", at: second, "ERROR dial tcp api:80: connect: connection refused")
    }
    return stack
  }

  @Test(arguments: [(2, [2, 3, 4, 5, 6, 9]), (30, [30, 32, 45, 61, 62, 70])])
  func verdictRootAndCauseStay(length: Int, seconds: [Int]) throws {
    for now in seconds {
      let report = try Self.stack(length: length, at: now).json()
      let cause = (report["causes"] as? [[String: Any]])?.first
      #expect(report["verdict"] as? String == "faulty", "at \(now)")
      #expect(cause?["service"] as? String == "api", "at \(now)")
      #expect(cause?["class"] as? String == "path-not-permitted", "at \(now)")
    }
  }
}
