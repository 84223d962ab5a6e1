import Compose
import Docker
import Findings

/// Services that should run and do not, although none crashed: no log complains of a stopped proxy.
struct StoppedServices {
  private let engine: EngineRecords
  private let known: FindingSet
  private let containers: [ContainerInspection]
  private let running: Set<String>
  private let runningProjects: Set<String>
  /// The services that the compose file starts without a profile; nil without a file.
  private let wanted: Set<String>?
  /// The services that say where they listen.
  private let listeners: Set<String>

  init(_ engine: EngineRecords, _ project: ComposeProject?, _ known: FindingSet) {
    (self.engine, self.known) = (engine, known)
    containers = engine.inspections.values.filter { !$0.isOneOff }
    let up = containers.filter(\.state.isRunning)
    running = Set(up.map(\.service))
    runningProjects = Set(up.compactMap(\.project))
    wanted = project.map { Set($0.services.filter(Self.isStarted).map(\.name)) }
    listeners = Set(known.all.filter { $0.values["listening"] != nil }.compactMap(\.subject?.name))
  }

  var findings: [Finding] { containers.compactMap(stopped) + removed }

  private func stopped(_ container: ContainerInspection) -> Finding? {
    func has(_ id: String) -> Bool {
      known.finding("container/" + id, about: .service(container.service)) != nil
    }
    // Without events, the orderly end of a server looks like that of a job that is done.
    let isServer = !container.publishedPorts.isEmpty || listeners.contains(container.service)
    guard !running.contains(container.service), belongs(container),
      has("stopped") || has("created-not-started") || isServer && has("exited-zero")
    else { return nil }
    let state = container.state
    return Finding(
      id: "container/service-down", kind: .container, severity: .neutral,
      title: "The service is not running", subject: .service(container.service),
      samples: [
        Evidence(
          source: engine.inspections.source, time: state.finished,
          text: "status \(state.status), exit code \(state.exitCode)")
      ])
  }

  /// Hosts keep old containers, and compose keeps those of services that left its file.
  private func belongs(_ container: ContainerInspection) -> Bool {
    wanted?.contains(container.service)
      ?? (running.isEmpty || container.project.map(runningProjects.contains) ?? false)
  }

  /// Services whose container was removed while others kept running.
  ///
  /// It takes the event: people start only a part of a file, and attach only some of `docker inspect`.
  private var removed: [Finding] {
    let present = Set(containers.map(\.service))
    guard let oldest = containers.filter(\.state.isRunning).compactMap(\.state.started).min()
    else { return [] }
    return engine.lastRemovals.filter { event in
      wanted?.contains(event.service) == true && !present.contains(event.service)
        && event.time.map { $0 > oldest } == true
    }.map { event in
      Finding(
        id: "container/service-removed", kind: .container, severity: .warning,
        title: "The container of the service was removed", subject: .service(event.service),
        samples: [
          Evidence(
            source: engine.events.source, line: event.line, time: event.time,
            text: "destroy \(event.name)")
        ])
    }
  }

  private static func isStarted(_ service: ComposeService) -> Bool {
    service.profiles.isEmpty && service.replicas?.value != 0
  }
}
