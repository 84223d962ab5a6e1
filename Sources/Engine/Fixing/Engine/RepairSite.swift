package import Diagnosis
package import Findings
package import StackModel

/// The running project, the clock and the signals, as ``RepairEngine`` needs them.
package protocol RepairSite {
  var name: String { get }
  /// The project folder, to which the paths of edits are relative.
  var folder: String { get }
  /// The resolved path of an edited file; nil if it is outside the folder.
  func resolvedPath(of path: String) -> String?

  /// Analyses the stack; the state of a trial is neither reviewed nor remembered as good.
  func diagnose(isTrial: Bool) throws(FixFailure) -> FixDiagnosis
  /// The remedy with the obstacles that the present containers show, and steps that save files.
  func review(_ remedy: Remedy) throws(FixFailure) -> Remedy
  /// What the user should know before the cluster commands of a remedy run.
  func warnings(about remedy: Remedy) -> [String]
  /// Takes note that a remedy's edits are written, and returns why compose refuses them.
  func accept(editsOf remedy: Remedy) -> String?
  /// The configuration as Compose resolves it now; nil if Compose rejects the files.
  func configuration(of invocation: ComposeInvocation) -> String?

  /// Makes one call of the engine, and returns the message of its failure.
  func run(_ call: [String]) -> String?
  /// The last lines of the last call that failed, such as a compiler's errors.
  var outputOfLastFailure: String { get }
  /// The standard output of one call with further variables; nil if it fails or takes longer.
  func output(of call: [String], variables: [String: String], seconds: Double) -> String?
  func check(_ snapshot: Snapshot) -> SnapshotCheck
  func take(_ snapshot: Snapshot) -> SnapshotStore.Result
  /// With `announce`, it calls that before it changes or says anything, and prints no routine progress.
  func run(cluster call: ClusterCall, announce: (() -> Void)?) -> OperationResult
  /// A call of the engine as shell text.
  func line(_ call: [String]) -> String

  /// The clock that stamps the logs, which may be another machine's.
  var engineTime: Timestamp { get }
  /// Seconds on a clock that never jumps.
  var seconds: Double { get }
  /// Waits between two analyses.
  func pause()
  /// From now on, a signal sets `isInterrupted` instead of ending the process.
  func holdSignals()
  var isInterrupted: Bool { get }
}

/// The terminal or the assistant, which sees a repair and agrees to it.
package protocol RepairUser {
  /// Shows a plan or a line of progress, which has no secrets.
  func show(_ text: String)
  /// Shows prose beside a label.
  func show(_ label: String, _ text: String)
  /// Shows a paragraph that somebody else has written.
  func show(quoting paragraph: String)
  func agrees(to remedy: Remedy, in project: String) throws(FixFailure) -> Bool
  /// Whether a person answers questions.
  var canAnswer: Bool { get }
  /// Asks for yes or no; nil if nobody can be asked.
  func answer(_ question: String, byDefault: Bool) -> Bool?

  /// Asks "Does it work now?" without waiting for the answer; false if nobody can be asked.
  func askWhetherItWorks(after explanation: String) -> Bool
  /// The answer to that question, once it has been given.
  func pendingAnswer() -> UserVerdict?
  /// Ends that question without an answer.
  func withdrawQuestion()
}

/// An answer to "Does it work now?".
package enum UserVerdict: Sendable {
  case works, fails, skipped
}
