import Docker
import Failures
import Findings
import Live
import Rules

/// Decides from the ends of the logs whether readings are worth their time, and takes them.
struct StackReadings {
  private let containers: [(inspection: ContainerInspection, log: StampedLog)]
  /// A time before the logs were read, so that none of them lacks a line up to it.
  private let now: Timestamp

  /// The age in seconds up to which a line of trouble counts.
  private static let recent = 300.0

  /// Pairs the containers with their logs, which are given by container id.
  init(
    _ inspections: [ContainerInspection], logs: [String: [UInt8]], rules: RuleIndex?, now: Timestamp
  ) {
    containers = inspections.filter { !$0.isOneOff }.map {
      ($0, StampedLog(logs[$0.id] ?? [], rules))
    }
    self.now = now
  }

  func added(to checks: [ContainerCheck], by reader: StackReader, _ logins: OwnLogins)
    -> [ContainerCheck]
  {
    var silences: [String: Silence] = [:]
    for (container, log) in containers { silences[container.name] = silence(of: container, log) }
    let isTroubled =
      silences.values.contains { !$0.inputs.isEmpty } || containers.contains(where: showsTrouble)
      || reader.seesStoppedProcess
    let refusing = containers.map(\.inspection).filter(logins.wasRefused).map(\.id)
    let result = reader.read(isTroubled: isTroubled, checks: checks, refusing: Set(refusing))
    for (container, _) in containers {
      if let login = result.refusals[container.id] { logins.record(login, by: container) }
    }
    var readings = result.readings
    for (name, silence) in silences where isTroubled {
      readings[name, default: ContainerReading()].silence = silence
    }
    return checks.map { check in
      var check = check
      check.reading = readings[check.container]
      return check
    }
  }

  private func showsTrouble(_ container: ContainerInspection, _ log: StampedLog) -> Bool {
    if container.hasFailed || container.state.health?.status == "unhealthy" { return true }
    let times = log.last(200).filter { $0.isTrouble || $0.isLong }.map(\.time)
    guard let first = times.first, let last = times.last else { return false }
    // Most programs write some alarming words at their start.
    let start = container.restartCount == 0 ? container.state.started ?? first : first
    return now.seconds(since: last) <= Self.recent && last.seconds(since: start) > 10
  }

  private func silence(of container: ContainerInspection, _ log: StampedLog) -> Silence? {
    guard container.hasProcess, !container.state.isPaused, let started = container.state.started,
      let work = EndedWork(log, started: started, now: now)
    else { return nil }
    let inputs = containers.compactMap { other, log -> Silence.Input? in
      // A service that was started since may send its work elsewhere on purpose.
      guard other.service != container.service, other.project == container.project,
        other.state.started ?? now < work.end
      else { return nil }
      let lines = work.unansweredInput(in: log)
      return lines.last.map {
        Silence.Input(
          service: other.service, request: $0.path.map { String($0.prefix(80)) },
          unanswered: lines.count)
      }
    }
    return Silence(since: work.end, seconds: Int(now.seconds(since: work.end)), inputs: inputs)
  }
}
