package import Findings

/// All output of the engine and compose about the containers of a stack.
package struct EngineRecords: Sendable {
  /// Values together with the input that they were read from.
  package struct Sourced<Value: Sendable>: Sendable {
    package var values: [Value]
    package var source: String

    package init(_ values: [Value] = [], source: String = "") {
      self.values = values
      self.source = source
    }

    package var isEmpty: Bool { values.isEmpty }
  }

  package var inspections: Sourced<ContainerInspection>
  package var events: Sourced<ContainerEvent>
  package var listed: Sourced<ListedContainer>
  package var messages: Sourced<EngineMessage>
  /// What checks of the running containers observed; empty where none were made.
  package var checks: Sourced<ContainerCheck> = Sourced()
  /// The time of the last log line, which is a lower bound for the current time.
  package var lastLogTime: Timestamp?

  /// The ids of the findings on a container that is restarted again and again.
  package static let loopIDs: Set<String> = [
    "container/restart-loop", "container/restart-loop-exit-zero",
  ]

  package init(
    inspections: Sourced<ContainerInspection> = Sourced(),
    events: Sourced<ContainerEvent> = Sourced(),
    listed: Sourced<ListedContainer> = Sourced(),
    messages: Sourced<EngineMessage> = Sourced()
  ) {
    self.inspections = inspections
    self.events = events
    self.listed = listed
    self.messages = messages
  }

  /// What these records show, one finding per id and service; the cost is linear in the records.
  package func findings() -> [Finding] {
    let history = ContainerHistory(events.values)
    let now = lastMoment(history)
    var list: [Finding] = []
    for container in inspections.values where !container.isOneOff {
      let runs = runs(of: container, in: history)
      let state = ContainerFindings(
        container: container, runs: runs, now: now, inspectSource: inspections.source,
        eventSource: events.source)
      list += state.findings() + healthFindings(container) + settingFindings(container)
    }
    list += listingFindings() + endFindings(history, now) + historyFindings(history)
    list += networkFindings(history) + sharingFindings() + messageFindings()
    return FindingSet(list).all
  }

  /// The latest time in any record, including `Up 18 seconds` in a listing.
  func lastMoment(_ history: ContainerHistory) -> Timestamp? {
    var moments = [history.last, lastLogTime].compactMap { $0 }
    // A container may start between the two readings, and `Restarting 8 seconds ago` is no uptime.
    let running = listed.values.filter { container in container.status == "running" }
    let bySeconds = Dictionary(
      running.map { ($0.name, $0.seconds) }, uniquingKeysWith: { first, _ in first })
    for container in inspections.values {
      let state = container.state
      moments += [state.started, state.finished].compactMap { $0 }
      moments += state.health?.probes.compactMap(\.end) ?? []
      if state.isRunning, let started = state.started,
        let seconds = bySeconds[container.name] ?? nil
      {
        moments.append(
          Timestamp(nanoseconds: started.nanoseconds &+ Int64(seconds) &* 1_000_000_000))
      }
    }
    return moments.max()
  }

  /// The first inspected container of a service.
  package func container(of service: String) -> ContainerInspection? {
    inspections.values.first { $0.service == service }
  }

  /// The listed containers of services for which there is no inspect output.
  var uninspectedRows: [ListedContainer] {
    let inspected = Set(inspections.values.map(\.name))
    return listed.values.filter { !$0.isOneOff && !inspected.contains($0.name) }
  }

  func service(of row: ListedContainer) -> String {
    row.service.isEmpty ? service(named: row.name) : row.service
  }

  /// The service of a container that is named by service, container name or the start of its id.
  func service(named name: String) -> String {
    let container = inspections.values.first {
      $0.service == name || $0.name == name || (name.utf8.count >= 12 && $0.id.hasPrefix(name))
    }
    if let container { return container.service }
    let event = events.values.first {
      $0.name == name || (name.utf8.count >= 12 && $0.container.hasPrefix(name))
    }
    return event.map(\.service) ?? name
  }
}
