package import Analysis
import Basics
import Collecting
import Diagnosis
import Docker
import Findings
import Intake
import Redaction
import ReportModel

/// How far a repair by hand, by a script or by an assistant has got since a report saw the fault.
package struct RepairStatus: Sendable {
  package let edits: [SavedEdit]
  /// It has no secrets.
  package let proof: ProofResult
  /// Whether a file was saved, or a failed service was started anew.
  package let hasChanged: Bool
  /// What is still open about a change by `fix --apply`; nil if it is verified, or there was none.
  package let unverified: String?
  /// What the user would confirm by saying that the repair works.
  let resolution: StackHistory.Resolution

  /// For so long after a start, a failed request may stem from the restart itself.
  private static let settlingSeconds: Int64 = 2

  init(
    of stored: ProofStore.Entry, in now: FixDiagnosis, _ workspace: Workspace?, at time: Timestamp
  ) {
    var proof = stored.proof
    proof.keepServices(Set(now.containers.map(\.service)))
    let starts = proof.serviceNames.compactMap { name in now.container(of: name)?.state.started }
    let change = max(stored.firstSeen, starts.max() ?? stored.firstSeen)
    var result = proof.result(
      in: now, since: change, settled: change.adding(seconds: Self.settlingSeconds),
      after: time.seconds(since: change))
    let opening = now.starting.union(proof.earlier.closedServers(in: now))
    let failing = proof.serviceNames.compactMap(now.status).first { status in
      status.state == .failing
    }
    let looping = proof.serviceNames.compactMap(now.status).first { status in
      status.basis == .crashLoop && !opening.contains(status.name)
        && !opening.contains { server in now.mayWait(status.name, for: server) }
    }
    if let looping, !opening.isEmpty {
      result = ProofResult(state: .failing, sentences: ["\(looping.name) \(looping.reason)."])
    } else if let name = opening.intersection(proof.serviceNames).min() {
      result = ProofResult(state: .untried, sentences: ["\(name) is still starting."])
    } else if let failing, [.recovered, .untried].contains(result.state) {
      result = ProofResult(state: .failing, sentences: ["\(failing.name) \(failing.reason)."])
    }
    var redactor = now.redactor
    result.sentences = result.sentences.map { sentence in redactor.redact(sentence) }
    result.instruction = result.instruction.map { text in redactor.redact(text) }
    self.proof = result
    resolution = proof.resolution(at: change)
    let isOpen = stored.isUnverified == true && result.state != .recovered
    unverified = isOpen ? result.sentences.joined(separator: " ") : nil
    edits = SavedEdit.all(since: stored.firstSeen, in: workspace, now.containers)
    hasChanged = !edits.isEmpty || change > stored.firstSeen
  }
}

extension BundleReading {
  /// Judges running containers by the work that earlier reports saw fail, and notes what fails now.
  ///
  /// - Returns: Nil if no earlier fault is waiting for its proof.
  @discardableResult
  package func trackRepair(_ environment: [String: String]) -> RepairStatus? {
    guard let store = ProofStore(of: outcome.containers, environment) else { return nil }
    let time = outcome.report.identity.time ?? .systemTime
    let assessment = outcome.report.assessment
    let isFaulty = assessment.verdict == .faulty && !assessment.incidents.isEmpty
    var stored = store.read(at: time)
    guard isFaulty || stored != nil else { return nil }

    let now = FixDiagnosis(self, isRunning: true, redacts: false)
    let status = stored.map { entry in RepairStatus(of: entry, in: now, outcome.workspace, at: time)
    }
    if status?.proof.state == .recovered, outcome.workspace?.isWhole != false {
      store.remove()
      stored = nil
    }
    guard isFaulty else { return status }

    var redactor = Redactor(keeping: outcome.report.meaningfulNames, isNumbered: false)
    learnForReport(into: &redactor)
    var proof = RepairProof(ofIncidentsIn: now)
    proof.redact(by: &redactor)
    stored?.proof.add(proof)
    store.write(
      ProofStore.Entry(
        project: store.project, folder: store.folder, proof: stored?.proof ?? proof,
        firstSeen: stored?.firstSeen ?? time, lastSeen: time, isUnverified: stored?.isUnverified))
    return status
  }
}
