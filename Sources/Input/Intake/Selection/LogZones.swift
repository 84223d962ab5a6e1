import Basics
package import ComposeFile
package import Docker
import EvidenceFiles
import Findings
package import LogStream

/// The time zones in which the containers of one log write times without a zone.
package struct LogZones {
  /// By the container's name in the log; UTC where its program ignores `TZ`.
  private var zones: [String: ClockZone] = [:]
  /// The correction for the quarter of an hour of each container's last time.
  private var recent: [String: (quarter: Int64, shift: Int64)] = [:]

  package init() {}

  /// The zone of a log that has only one container.
  init(_ zone: ClockZone) { zones = [LogPart.unnamed: zone] }

  package var isEmpty: Bool { zones.isEmpty }

  func isKnown(_ container: String) -> Bool { zones[container] != nil }

  /// The record with its true time.
  package mutating func corrected(_ record: Record) -> Record {
    let container = record.container ?? LogPart.unnamed
    guard let zone = zones[container] ?? zones[LogPart.unnamed], let time = record.time,
      record.hasTimeWithoutZone
    else { return record }
    let quarter = time / (900 * 1_000_000_000)
    if recent[container]?.quarter != quarter {
      recent[container] = (quarter, Self.time(time, in: zone) &- time)
    }
    var record = record
    record.time = time &+ (recent[container]?.shift ?? 0)
    return record
  }

  private static func time(_ wallClock: Int64, in zone: ClockZone) -> Int64 {
    zone.times(showing: Timestamp(nanoseconds: wallClock)).lowerBound.nanoseconds
  }

  /// Gives the logs the zones that `TZ` sets for their services; `names` maps containers to services.
  package static func assign(
    to sets: inout [LogSet], _ containers: [ContainerInspection], _ project: ComposeProject?,
    names: [String: String]
  ) {
    let settings = zoneSettings(containers, project)
    guard !settings.isEmpty, sets.contains(where: hasOwnClock) else { return }
    let stated = settings.compactMapValues(zone(setTo:))
    guard !stated.isEmpty else { return }
    let singles = LogChoice(sets.map(\.name)) { names[$0] }.singles
    var candidates: [(set: Int, container: String, zone: ClockZone, span: ClosedRange<Int64>)] = []
    var certain: [ClosedRange<Int64>] = []
    for (index, set) in sets.enumerated() where set.files.allSatisfy(\.entry.isRereadable) {
      let owner = singles.first { $0.log == set.name }?.service
      for (container, clock) in LogTimes(set).clocks {
        if let span = clock.withZone { certain.append(span) }
        guard let span = clock.withoutZone else { continue }
        let plain = ContainerName.service(from: container)
        if let zone = stated[owner ?? names[container] ?? names[plain] ?? plain] {
          candidates.append((index, container, zone, span))
        } else {
          certain.append(span)
        }
      }
    }
    for (index, container, zone, span) in candidates {
      // An image without zone files ignores `TZ`; its log then starts or ends with the others as it is.
      let (first, last) = (time(span.lowerBound, in: zone), time(span.upperBound, in: zone))
      let isIgnored =
        distance(span.lowerBound, span.upperBound, to: certain) < distance(first, last, to: certain)
      sets[index].zones.zones[container] = isIgnored ? .utc : zone
    }
  }

  /// How near the start of a log is to that of another, or its end to the end of another.
  private static func distance(_ first: Int64, _ last: Int64, to others: [ClosedRange<Int64>])
    -> UInt64
  {
    others.map { min(($0.lowerBound &- first).magnitude, ($0.upperBound &- last).magnitude) }.min()
      ?? .max
  }

  /// The values of `TZ` by service; what a container runs with wins over the files.
  static func zoneSettings(_ containers: [ContainerInspection], _ project: ComposeProject?)
    -> [String: String]
  {
    var settings: [String: String] = [:]
    for service in project?.services ?? [] {
      settings[service.name] = service.environment.last { $0.name == "TZ" }?.value
    }
    for container in containers { settings[container.service] = container.variable("TZ") }
    return settings
  }

  static func zone(setTo setting: String) -> ClockZone? {
    let name = String(setting.trimmingPrefix(":"))
    return ClockZone.named(name) ?? ClockZone(rule: name)
  }

  /// Whether the first lines have a time that is not the engine's.
  private static func hasOwnClock(_ set: LogSet) -> Bool {
    guard let file = set.files.first, file.entry.isRereadable, !file.entry.isStream,
      let head = try? file.contents(limit: EvidenceKind.headBytes).bytes
    else { return false }
    var isFound = false
    try? LogReader().read(from: MemorySource(head)) { record in
      if record.clock == .application { isFound = true }
    }
    return isFound
  }
}
