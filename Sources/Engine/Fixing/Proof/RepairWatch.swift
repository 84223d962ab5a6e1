import Diagnosis
import Findings
import Remedies

/// Applies a proof to one look after the other, until the result of an attempt is known.
struct RepairWatch {
  private let remedy: Remedy
  private let proof: RepairProof
  private let since: Timestamp
  /// The services of the incident that the attempt does not start.
  private let clients: Set<String>
  private let timeout: Double
  private var progress: RepairProgress
  /// The seconds from the attempt to the first look, or to the last that saw a service starting.
  private var settledAfter: Double?

  /// What the last look that was answered has shown.
  private(set) var result: ProofResult?
  private(set) var summary: String = ""

  /// The time that a route which succeeded before gets to be requested again.
  private static let otherWorkSeconds = 20.0

  init(
    _ remedy: Remedy, _ proof: RepairProof, before: FixDiagnosis, since: Timestamp,
    timeout: Double, startTimeout: Double
  ) {
    self.remedy = remedy
    self.proof = proof
    self.since = since
    self.timeout = timeout
    clients = before.members(ofIncident: remedy.incident ?? "").subtracting(remedy.started)
    progress = RepairProgress(
      of: remedy.repairedCause, since: since, timeout: timeout, startTimeout: startTimeout)
  }

  /// Takes the next look, nil for one that failed, and returns the outcome once it is known.
  mutating func observe(_ now: FixDiagnosis?, after seconds: Double) -> RepairProgress.Outcome? {
    summary = now?.headline ?? "The engine does not answer."
    if remedy.isFinal { return progress.observe(verified: now?.assessment, after: seconds) }
    guard let now else { return progress.observe(nil, after: seconds) }

    let starting = startingService(in: now)
    let settled = starting == nil ? settledAfter ?? seconds : seconds
    settledAfter = settled
    let settledTime = Timestamp(nanoseconds: since.nanoseconds + Int64(settled * 1e9))
    let seen = proof.result(in: now, since: since, settled: settledTime, after: seconds)
    // Clients fail while their server starts; a server that never opens its port again is lost.
    result = starting == nil || !proof.earlier.closedServers(in: now).isEmpty ? seen : nil
    if let starting {
      summary = "\(starting) has not finished its start."
    } else if seen.state != .recovered, now.assessment.verdict != .faulty {
      summary = seen.sentences.joined(separator: " ")
    }
    let outcome = progress.observe(
      now.assessment, isStarting: starting != nil,
      hasCrashed: !now.crashed.isDisjoint(with: remedy.started),
      showsWork: seen.state == .recovered, after: seconds)
    guard outcome == .repaired, seconds < min(settled + Self.otherWorkSeconds, timeout) else {
      return outcome
    }
    return proof.earlier.unconfirmed(in: now, since: since).isEmpty ? outcome : nil
  }

  /// A server that is still starting logs no error, and has not shown that it works.
  ///
  /// Nor has a client in the engine's back-off, which lasts up to a minute.
  private func startingService(in now: FixDiagnosis) -> String? {
    let delayed = now.awaitingRestart(since: since).intersection(clients)
    let servers = now.starting.union(proof.earlier.closedServers(in: now))
    return servers.intersection(remedy.started).union(delayed).min()
  }
}
