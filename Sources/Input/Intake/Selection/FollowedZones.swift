package import ComposeFile
package import Findings
package import LogStream

/// The time zones of the containers whose lines come through a pipe, by the `TZ` of their services.
///
/// An image without zone files ignores `TZ`. A pipe cannot be read ahead to find that out, so the
/// time at which a line arrives decides.
package struct FollowedZones {
  private struct Clock {
    var zone: LogZones
    var isIgnored = false
  }

  private let project: ComposeProject
  private let settings: [String: String]
  /// By the container's name in the log; nil for one without a zone.
  private var clocks: [String: Clock?] = [:]
  private var firstArrival: Timestamp?

  /// The seconds by which a line may be late or a clock wrong; zones differ by at least 900.
  private static let tolerance: Double = 120
  /// The seconds in which a pipe brings old lines, whose times may look like the present by chance.
  private static let backlogSeconds: Double = 5

  /// Nil if no service sets `TZ`.
  package init?(_ project: ComposeProject) {
    self.project = project
    settings = LogZones.zoneSettings([], project)
    if settings.isEmpty { return nil }
  }

  /// The record with its true time.
  package mutating func corrected(_ record: Record, arrivingAt now: Timestamp) -> Record {
    let start = firstArrival ?? now
    firstArrival = start
    guard let container = record.container, var clock = clock(of: container),
      let written = record.time
    else { return record }
    let local = clock.zone.corrected(record)
    guard let time = local.time, time != written else { return record }
    let leadAsUTC = Timestamp(nanoseconds: written).seconds(since: now)
    let leadInZone = Timestamp(nanoseconds: time).seconds(since: now)
    let isNew = now.seconds(since: start) > Self.backlogSeconds
    if (leadAsUTC > Self.tolerance) != (leadInZone > Self.tolerance) {
      // No line comes from the future.
      clock.isIgnored = leadInZone > Self.tolerance
    } else if isNew, min(abs(leadAsUTC), abs(leadInZone)) <= Self.tolerance {
      clock.isIgnored = abs(leadAsUTC) < abs(leadInZone)
    }
    clocks[container] = clock
    return clock.isIgnored ? record : local
  }

  private mutating func clock(of container: String) -> Clock? {
    if let known = clocks[container] { return known }
    let service =
      ContainerServices.service(of: container, in: project)
      ?? ContainerName.service(from: container)
    let zone = settings[service].flatMap(LogZones.zone(setTo:))
    let clock = zone.map { zone in Clock(zone: LogZones(zone)) }
    clocks.updateValue(clock, forKey: container)
    return clock
  }
}
