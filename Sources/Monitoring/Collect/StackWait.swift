package import Analysis
import Diagnosis
import Findings
import Platform
import ReportModel
import WeaviateTriage

/// `--wait`: repeats the analysis until a running stack is healthy or has failed permanently.
package struct StackWait {
  package enum Result: Equatable {
    case well, failed, timedOut
  }

  /// Seconds for which the stack must stay healthy: a program may crash just after it starts.
  static let settleTime = 5.0
  /// Seconds to tolerate a transient fault, such as a crash loop while a database starts.
  static let graceTime = 30.0
  /// The rules of the health table that mean a permanent failure.
  private static let finalRules = ["start-failed", "crashed", "health-check-fails"]

  let timeout: Double
  private var wellSince: Double?
  private var failingSince: Double?

  package init(timeout: Double) { self.timeout = timeout }

  /// Evaluates one analysis; nil while the result is undecided.
  ///
  /// - Parameters:
  ///   - assessment: Nil where there are no containers yet.
  ///   - elapsed: The seconds since the wait began.
  /// - Returns: The result, once it is certain.
  mutating func take(_ assessment: Assessment?, elapsed: Double) -> Result? {
    let services = assessment?.services ?? []
    let isWell = assessment?.verdict == .healthy || assessment?.verdict == .recovered
    let isStarting = services.contains { $0.state == .starting }
    wellSince = isWell ? wellSince ?? elapsed : nil
    failingSince = assessment?.verdict == .faulty && !isStarting ? failingSince ?? elapsed : nil
    if let wellSince, elapsed - wellSince >= min(Self.settleTime, timeout) { return .well }
    if services.contains(where: { Self.finalRules.contains($0.rule) }) { return .failed }
    if let failingSince, elapsed - failingSince >= Self.graceTime { return .failed }
    return elapsed < timeout ? nil : isWell ? .well : .timedOut
  }

  /// Polls the engine once a second until the result is decided.
  package mutating func run(
    _ stack: RunningStack, _ knowledge: TriageKnowledge, _ environment: [String: String]
  )
    -> Result
  {
    var options = AnalysisOptions()
    options.temporaryFolder = environment["TMPDIR"]
    let start = ContinuousClock.now
    while true {
      let assessment = try? stack.withBundle(progress: { _ in }) { path, _ in
        try? knowledge.analyze([path], options, product: WeaviateAnalyzer()).outcome.report
          .assessment
      }
      if let result = take(assessment, elapsed: (ContinuousClock.now - start) / .seconds(1)) {
        return result
      }
      Poller.sleep(seconds: 1)
    }
  }
}
