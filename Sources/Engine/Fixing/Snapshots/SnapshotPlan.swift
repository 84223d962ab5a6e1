import Basics
import Findings

/// The snapshot of one service before it is taken.
struct SnapshotPlan {
  var snapshot: Snapshot
  /// Nil if measuring took too long.
  var kilobytes: Int?
  var isRunning: Bool = false
  /// Why a pause is not enough, and whether the server has said that a stop loses nothing.
  var stopReason: String?
  var isStopSurveyed: Bool = false

  /// A longer interruption needs a person's answer.
  private static let maxUnaskedKilobytes = 1 << 20
  /// What a copy achieves on a busy machine.
  private static let kilobytesPerSecond = 20 << 10

  var isLarge: Bool { kilobytes ?? .max > Self.maxUnaskedKilobytes }

  /// What the snapshot holds and costs.
  var sentence: String {
    let size = kilobytes.map(SnapshotStore.size) ?? "too many files to measure"
    let paths = snapshot.parts.map(\.name).distinct().listed(max: 6)
    let taken = "A snapshot of \(snapshot.title) (\(size): \(paths)) is taken first"
    guard isRunning else { return taken + "." }
    guard let stopReason else { return "\(taken), which pauses it for \(duration)." }
    return "\(taken), which stops it for \(duration). A pause is not enough, because \(stopReason)."
      + (isStopSurveyed ? "" : " A stop loses whatever it has only in memory.")
  }

  private var duration: String {
    guard let kilobytes else { return "many minutes" }
    let seconds = kilobytes / Self.kilobytesPerSecond + (snapshot.method == .pause ? 5 : 20)
    return seconds < 120 ? "up to about \(seconds) seconds" : "up to about \(seconds / 60) minutes"
  }
}

/// Data that a change can reach, and that no snapshot can hold.
struct UncopiedData {
  /// A service, or a server outside the project.
  var owner: String
  /// The path in the service's container; nil for all of its data.
  var path: String?
  var reasons: [String]
  /// The call with which the user can make a dump instead.
  var manualDump: [String]?

  var title: String { path.map { path in "\(owner) (\(path))" } ?? owner }
  var reason: String { reasons.distinct().listed(max: 3) }
}

/// What protects the data before one attempt, and what stays unprotected.
struct DataProtection {
  var plans: [SnapshotPlan] = []
  var uncopied: [UncopiedData] = []
  /// The folders of each service that hold the project.
  var projectFolders: [(service: String, path: String)] = []

  var sentences: [String] {
    plans.map(\.sentence) + projectFolders.map(Self.sentence)
      + uncopied.map { "logtriage cannot take a snapshot of \($0.title): \($0.reason)." }
  }

  /// The lines with which the restore of a service says what it does not bring back.
  func lacks(of service: String) -> [String] {
    projectFolders.filter { $0.service == service }.map(Self.sentence)
      + uncopied.filter { $0.owner == service }.map {
        "The snapshot lacks \($0.title): \($0.reason)."
      }
  }

  private static func sentence(_ folder: (service: String, path: String)) -> String {
    "\(folder.path) of \(folder.service) holds the project, so only SQLite databases are copied from it."
  }
}
