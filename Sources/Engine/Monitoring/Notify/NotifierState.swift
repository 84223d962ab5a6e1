import Collecting
import Basics
import Live
import Platform

/// What a watch leaves to the next one, so that a restart neither repeats nor loses a message.
struct NotifierState: Codable, Equatable {
  /// The causes that have had their message, by service.
  var announced: [String: [String]] = [:]
  /// The messages that are not delivered yet, the oldest first.
  var unsent: [String] = []
  /// What those incidents are about; nil if unknown.
  var openings: [String: IncidentTracker.Opening]?

  /// The file of the watches with these containers and this command; nil without a home folder.
  static func path(_ options: WatchOptions, _ environment: [String: String]) -> String? {
    let words =
      [options.notifyCommand, options.choice.project, EngineLocation.identity(environment)]
      .map { $0 ?? "" } + options.choice.labels + options.names
    let name = String(FNV.hash(words.joined(separator: "\n").utf8), radix: 16)
    return StateFolder.path(environment).map { "\($0)/notified/\(name).json" }
  }

  /// Reads a file; a missing or damaged one is an empty state.
  static func read(_ path: String?) -> NotifierState {
    path.flatMap { StateFile($0).value() } ?? NotifierState()
  }

  /// Replaces the file; returns why that failed.
  func write(to path: String?) -> String? {
    guard let path else { return "neither XDG_STATE_HOME nor HOME is set" }
    do {
      try StateFile(path).write(json: self)
      return nil
    } catch {
      return "\(path): \(error.reason)"
    }
  }
}
