package import Analysis
import Collecting
import Diagnosis
import Findings
import Intake
import Redaction
import ReportModel

/// The stored fact that `fix --apply` has changed a project and could not verify the result.
package struct UnverifiedRepair {
  private let store: ProofStore
  private let diagnosis: FixDiagnosis
  private let environment: [String: String]

  /// Nil if nothing is remembered about the project.
  package init?(in diagnosis: FixDiagnosis, _ environment: [String: String]) {
    guard let store = ProofStore(of: diagnosis.containers, environment) else { return nil }
    self.store = store
    self.diagnosis = diagnosis
    self.environment = environment
  }

  /// Whether there is such a repair, and the log shows neither its success nor a failure.
  package var awaitsConfirmation: Bool { status?.proof.state == .untried }

  private var status: RepairStatus? {
    let time = diagnosis.reading?.outcome.report.identity.time ?? .systemTime
    guard let entry = store.read(at: time), entry.isUnverified == true else { return nil }
    return RepairStatus(of: entry, in: diagnosis, nil, at: time)
  }

  /// Records how a repair has ended.
  package func record(_ result: RepairResult) {
    for resolution in result.resolutions {
      resolution.store(for: diagnosis.containers, environment)
    }
    if result.outcome == .repaired { return store.remove() }
    guard var proof = result.unverified, let reading = diagnosis.reading else { return }
    var redactor = Redactor(keeping: reading.outcome.report.meaningfulNames, isNumbered: false)
    reading.learnForReport(into: &redactor)
    proof.redact(by: &redactor)
    let time = reading.outcome.report.identity.time ?? .systemTime
    store.write(
      ProofStore.Entry(
        project: store.project, folder: store.folder, proof: proof, firstSeen: time, lastSeen: time,
        isUnverified: true))
  }

  /// Records the user's answer that the repair works.
  package func confirm() {
    status?.resolution.store(for: diagnosis.containers, environment)
    store.remove()
  }
}

extension BundleReading {
  /// Turns a good verdict into UNKNOWN while a repair is unverified.
  ///
  /// Without `setsExitStatus`, as for `--wait`, the exit status stays 0.
  package mutating func withholdRecovery(for status: RepairStatus?, setsExitStatus: Bool = true) {
    guard let status, let open = status.unverified else { return }
    outcome.report.assessment.doubts.append(.unverifiedRepair(open, isFault: setsExitStatus))
    guard status.proof.state == .untried else { return }
    let confirmation =
      "If it works and the log cannot show that, confirm it with logtriage fix --apply."
    let steps = [status.proof.instruction, confirmation].compactMap(\.self)
    outcome.report.notes.insert(steps.joined(separator: " "), at: 0)
  }
}
