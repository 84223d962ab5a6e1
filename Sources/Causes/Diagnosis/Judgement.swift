import Findings
import Health

/// A verdict with its reason.
package struct Judgement: Equatable, Sendable {
  package let verdict: Assessment.Verdict
  /// The verdict in one or two sentences.
  package var summary: String
  /// Whether there is any sign of a fault; an unknown stack may only lack signs that it works.
  let isFaultSeen: Bool
  /// The services whose state the summary tells, where no fault is seen.
  let services: [String]
  /// What to do about an `UNKNOWN` whose reason is known; it quotes nothing of the input.
  let nextStep: String?

  package init(
    _ verdict: Assessment.Verdict, _ summary: String, isFaultSeen: Bool = true,
    services: [String] = [], nextStep: String? = nil
  ) {
    (self.verdict, self.summary, self.isFaultSeen) = (verdict, summary, isFaultSeen)
    (self.services, self.nextStep) = (services, nextStep)
  }

  var isGood: Bool { verdict == .healthy || verdict == .recovered }
  var isBroken: Bool { verdict == .faulty || verdict == .unknown && isFaultSeen }
}

/// The verdict follows from the judgement of the stack and the doubts about it; nothing assigns it.
extension Assessment {
  /// The first doubt that applies, unless it would hide a fault.
  private var deciding: Judgement {
    guard !judgement.isBroken else { return judgement }
    let applying = doubts.filter { doubt in judgement.isGood || doubt.kind <= .filter }
    return applying.min { one, other in one.kind < other.kind }?.judgement ?? judgement
  }

  package var verdict: Verdict { deciding.verdict }
  package var summary: String { deciding.summary }
  package var isFaultSeen: Bool { deciding.isFaultSeen }
  package var nextStep: String? { deciding.nextStep }
  /// The services whose state the summary tells.
  package var summarized: [String] { deciding.services }

  /// Whether something is broken or unexplained.
  package var isBroken: Bool { deciding.isBroken }

  /// Whether its only trouble is work that failed earlier and has not been tried again.
  package var isOnlyUntried: Bool {
    let unsettled = services.filter { $0.state.isTrouble || $0.state == .starting }
    return judgement.verdict == .unknown && !unsettled.isEmpty
      && unsettled.allSatisfy { service in service.basis == .onlyOtherWork }
  }

  /// Whether the services work, as far as waiting longer could show.
  package var isWorking: Bool {
    let outlastsWaiting = doubts.contains { doubt in
      doubt.kind == .pendingMigrations || doubt.kind == .unopenedPort
    }
    let onlyLogsErrors = doubts.allSatisfy { doubt in doubt.kind == .openError }
    return judgement.isGood && (onlyLogsErrors || outlastsWaiting && !isBroken)
  }
}
