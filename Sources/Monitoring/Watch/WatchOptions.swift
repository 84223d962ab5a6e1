import Analysis
package import Diagnosis
package import Findings
package import Live

/// What a watch is asked for.
package struct WatchOptions {
  package var names: [String] = []
  package var readsInput = false
  package var choice = ContainerChoice()
  package var composeFiles: [String] = []
  package var tail: Int? = 20_000
  package var since: String?
  /// Seconds from the start after which it ends.
  package var duration: Double?
  /// The time at which it ends.
  package var until: Timestamp?
  /// The confidence of a cause at which it ends.
  package var exitConfidence: Confidence?
  package var report: String?
  package var least = Severity.warning
  package var asksNodes = true
  package var showsObjects = false
  /// Lines also where a screen could be shown.
  package var isPlain = false
  /// The program that is told of every finding.
  package var findingCommand: String?

  package init() {}
}
