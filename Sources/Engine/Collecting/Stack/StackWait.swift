package import Analysis
import Diagnosis
import Findings
import Intake
import Platform
import ReportModel
import WeaviateTriage

/// `--wait`: repeats the analysis until a running stack is healthy or has failed permanently.
package struct StackWait {
  package enum Result: Equatable {
    case healthy, failed, timedOut
  }

  /// Seconds for which the stack must stay healthy: a program may crash just after it starts.
  static let settleTime = 5.0
  /// Seconds to tolerate a transient fault, such as a crash loop while a database starts.
  static let graceTime = 30.0
  /// The rules of the health table that mean a permanent failure.
  private static let finalRules = ["start-failed", "crashed", "health-check-fails"]

  let timeout: Double
  private var healthySince: Double?
  private var failingSince: Double?

  package init(timeout: Double) { self.timeout = timeout }

  /// Evaluates one analysis; nil while the result is undecided.
  ///
  /// `assessment` is nil while there are no containers; `elapsed` is in seconds.
  mutating func take(_ assessment: Assessment?, elapsed: Double) -> Result? {
    let services = assessment?.services ?? []
    let isHealthy = assessment?.verdict == .healthy || assessment?.verdict == .recovered
    let isStarting = services.contains { $0.state == .starting }
    healthySince = isHealthy ? healthySince ?? elapsed : nil
    failingSince = assessment?.verdict == .faulty && !isStarting ? failingSince ?? elapsed : nil
    if let healthySince, elapsed - healthySince >= min(Self.settleTime, timeout) { return .healthy }
    if services.contains(where: { Self.finalRules.contains($0.rule) }) { return .failed }
    if let failingSince, elapsed - failingSince >= Self.graceTime { return .failed }
    return elapsed < timeout ? nil : isHealthy ? .healthy : .timedOut
  }

  /// Polls the engine once a second until the result is decided.
  package mutating func run(
    _ stack: RunningStack, _ knowledge: TriageKnowledge, _ environment: [String: String]
  ) -> Result {
    var stack = stack
    stack.acceptsUnstarted = false
    var options = AnalysisOptions()
    options.temporaryFolder = environment["TMPDIR"]
    let start = ContinuousClock.now
    while true {
      let reading = try? knowledge.analyze(
        [.collected(stack.collect())], options, product: WeaviateAnalyzer())
      let assessment = reading?.outcome.report.assessment
      if let result = take(assessment, elapsed: (ContinuousClock.now - start) / .seconds(1)) {
        return result
      }
      Poller.sleep(seconds: 1)
    }
  }
}
