package import Findings
import Intake

/// How a run of ``RepairEngine`` has ended; no text has a secret.
package struct RepairResult: Sendable {
  package enum Outcome: Equatable, Sendable {
    /// No remedy is known, or nothing is broken.
    case noRemedy(isBroken: Bool)
    /// The repair was refused or declined.
    case notApplied
    case repaired
    /// The work succeeds with a changed limit, check or port, and what made it fail remains.
    case workedAround
    /// A cluster works again, but data is missing.
    case partlyRepaired
    /// The service that failed works, and the stack has another fault.
    case nextFault
    /// Nothing fails, and nothing shows yet that the failed work succeeds.
    case notShown
    case notRepaired
    case interrupted
    case failed(FixFailure.Kind)
  }

  package var outcome: Outcome
  /// The proof, or what still fails.
  package var sentences: [String] = []
  /// The fault that a repaired cluster's project still has.
  package var otherFault: String?
  /// The command that continues a repair that was refused or stopped.
  package var continuation: String?
  /// What was done to files and containers, each as a phrase.
  package var done: [String] = []
  /// The attempts that were kept and after which their fault was gone, with the root of each.
  package var repairs: [(root: String, title: String)] = []
  /// Whether edits were made, and files and containers no longer have any of them.
  package var isRolledBack: Bool = false
  /// What was seen to work after the last rollback.
  package var rollbackSigns: [String] = []
  /// What worked before the repair, and does not even after the rollback.
  package var rollbackLoss: String?
  /// Whether the stack had only a risk, so that nothing is broken if the repair is declined.
  package var isPreventive: Bool = false
  /// Whether an attempt has ended a fault before the outcome came about.
  package var hasProgress: Bool = false
  /// Why edits that have not helped are still in the files or the containers.
  package var leftovers: [String] = []
  /// Nil unless an edit is left that can be undone.
  package var undoCommand: String?
  /// Further sentences about edits and data that remain.
  package var notes: [String] = []
  /// The command that restores each service of which a snapshot was taken.
  package var restores: [(service: String, command: String)] = []
  /// The script that restores the snapshot of a cluster.
  package var wayBack: WayBack?
  /// Whether tables have lost rows, and nobody has accepted that.
  package var hasLostRows: Bool = false
  /// The commands that the user may want to run next, each group below its explanation.
  package var nextSteps: [(text: String, commands: [String])] = []
  /// What later reports have to see before they call the stack recovered.
  var unverified: RepairProof?
  /// What later reports cannot learn from the logs: a confirmation, or a successful migration.
  var resolutions: [StackHistory.Resolution] = []

  package init(_ outcome: Outcome, _ sentences: [String] = [], continuation: String? = nil) {
    (self.outcome, self.sentences, self.continuation) = (outcome, sentences, continuation)
  }
}
