import Docker
import Findings
import Intake

/// What the history has of one project, apart from the logs themselves.
struct HistoryIndex: Codable, Equatable {
  /// A compose project in its folder, or a container that has none.
  struct Owner: Codable, Hashable {
    let name: String
    let folder: String?

    static let folderLabel: String = "com.docker.compose.project.working_dir"

    init(of container: ContainerInspection) {
      name = container.project ?? container.name
      folder = container.labels[Self.folderLabel]
    }
  }

  /// The file of one container's log.
  struct Entry: Codable, Equatable {
    let id: String
    let service: String
    let start: Timestamp
    let seen: Timestamp
    let bytes: Int
    let hasTrouble: Bool
  }

  var schema: String = StackHistory.schema
  let owner: Owner
  var logs: [Entry] = []
  var sightings: [Sighting] = []
  var endings: [StackHistory.Ending] = []
  /// Lines of `docker events`, by the id of their container.
  var events: [String: [String]] = [:]

  static let maxSeconds: Double = 30 * 86_400
  /// Each report reads the logs of all containers that are gone.
  static let maxLogBytes: Int = 4 << 20
  /// Looks that are further apart may have seen two faults.
  private static let maxSecondsBetweenLooks: Double = 60

  /// Adds a sighting, or prolongs the one of the look before.
  mutating func add(_ sighting: Sighting) {
    guard let index = index(continuedBy: sighting) else { return sightings.append(sighting) }
    sightings[index].last = max(sightings[index].last, sighting.last)
    // The first look may have come too early to know the cause.
    sightings[index].loggedCause = sightings[index].loggedCause ?? sighting.loggedCause
    if sightings[index].line?.around == nil { sightings[index].line = sighting.line }
  }

  func index(continuedBy sighting: Sighting) -> Int? {
    sightings.lastIndex { known in
      let isSame =
        known.service == sighting.service && known.fact?.id == sighting.fact?.id
        && known.place == sighting.place && known.change?.time == sighting.change?.time
      // Once a report has seen a fault end, the same sight is another fault.
      let hasEnded = endings.contains { ending in
        ending.service == known.service && ending.time >= known.last
      }
      let isNear = sighting.last.seconds(since: known.last) <= Self.maxSecondsBetweenLooks
      return isSame && known.hasError(of: sighting.line) && !hasEnded
        && (isNear || known.line == nil)
    }
  }

  /// Applies the limits; logs without trouble go first, and then the oldest.
  mutating func makeRoom(at now: Timestamp) {
    func isRecent(_ time: Timestamp) -> Bool { now.seconds(since: time) <= Self.maxSeconds }
    sightings = sightings.filter { seen in isRecent(seen.last) }.suffix(StackHistory.maxCount)
    endings = endings.filter { ending in isRecent(ending.time) }.suffix(StackHistory.maxCount)
    let byWorth = logs.filter { log in isRecent(log.seen) }.sorted { left, right in
      left.hasTrouble == right.hasTrouble ? left.seen > right.seen : left.hasTrouble
    }
    var room = Self.maxLogBytes
    logs = []
    for log in byWorth.prefix(StackHistory.maxCount) where (0...room).contains(log.bytes) {
      room -= log.bytes
      logs.append(log)
    }
  }
}
