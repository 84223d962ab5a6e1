package import Collecting
import ComposeFile
package import Diagnosis
package import Findings
import Intake
package import Live

/// The options of a watch.
package struct WatchOptions {
  package var names: [String] = []
  package var readsInput = false
  package var choice = ContainerChoice()
  /// The options of compose that the user gave.
  package var project = ProjectChoice.Options()
  package var composeFiles: [String] = []
  package var tail: Int? = WatchOptions.defaultTail
  package var since: String?
  /// Seconds from the start after which it ends.
  package var duration: Double?
  /// The time at which it ends.
  package var until: Timestamp?
  /// The confidence of a cause at which it ends.
  package var exitConfidence: Confidence?
  package var report: String?
  package var minSeverity = Severity.warning
  package var queriesNodes = true
  package var showsObjects = false
  /// Whether to print lines even if a full screen is available.
  package var isPlain = false
  /// The program that is run for every finding.
  package var findingCommand: String?
  /// The program that is run when an incident has settled, has another cause, or is over.
  package var notifyCommand: String?
  /// Seconds for which a fault has to last before it is worth a message.
  package var settleTime: Double = 30

  /// Whether whole projects are analysed too, with their folders and readings.
  var analyzesProjects: Bool { !readsInput && names.isEmpty && queriesNodes }

  /// Whether the user has left out earlier lines, and with them the faults that they had.
  var skipsPast: Bool { since != nil || tail ?? .max < Self.defaultTail }

  /// The zones of the services in a piped log, by the named compose files or those of this folder.
  func zonesOfInput(_ environment: [String: String]) -> FollowedZones? {
    guard readsInput else { return nil }
    var named = project
    named.files += composeFiles
    let choice = ProjectChoice(from: ".", options: named, environment)
    return choice.flatMap { choice in FollowedZones(choice.project(environment)) }
  }

  private static let defaultTail: Int = 20_000

  package init() {}
}
