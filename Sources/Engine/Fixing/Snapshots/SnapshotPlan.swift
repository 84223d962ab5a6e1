import Basics
import Findings

/// The snapshot of one service before it is taken, or why there can be none.
struct SnapshotPlan {
  var snapshot: Snapshot
  /// Why it cannot be taken, or could not be restored.
  var obstacles: [String] = []
  /// Nil if measuring took too long.
  var kilobytes: Int?
  var isRunning: Bool = false
  /// The call with which the user can make a dump instead.
  var manualDump: [String]?

  /// A longer interruption needs a person's answer.
  private static let maxUnaskedKilobytes = 1 << 20
  /// What a copy achieves on a busy machine.
  private static let kilobytesPerSecond = 20 << 10

  var isLarge: Bool { kilobytes ?? .max > Self.maxUnaskedKilobytes }

  /// What the snapshot costs, or why there is none.
  var sentence: String {
    let service = snapshot.title
    guard obstacles.isEmpty else {
      return "logtriage cannot take a snapshot of \(service): \(obstacles.listed(max: 3))."
    }
    let size = kilobytes.map(SnapshotStore.size) ?? "too many files to measure"
    guard isRunning else { return "A snapshot of \(service) (\(size)) is taken first." }
    let verb = snapshot.method == .pause ? "pauses" : "stops"
    return "A snapshot of \(service) (\(size)) is taken first, which \(verb) it for \(duration)."
  }

  private var duration: String {
    guard let kilobytes else { return "many minutes" }
    let seconds = kilobytes / Self.kilobytesPerSecond + (snapshot.method == .pause ? 5 : 20)
    return seconds < 120 ? "up to about \(seconds) seconds" : "up to about \(seconds / 60) minutes"
  }
}
