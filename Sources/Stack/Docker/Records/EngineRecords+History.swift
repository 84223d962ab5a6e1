import BuiltInPatterns
import Findings

extension EngineRecords {
  /// The findings about restarts, recreated containers and changed images.
  func historyFindings(_ history: ContainerHistory) -> [Finding] {
    var list: [Finding] = []
    for (service, events) in history.restartedByHand {
      list.append(finding("restarted-by-hand", service, events, text: "\(events.count) × restart"))
    }
    for (service, created) in history.created {
      let old = history.runs[service, default: []].filter {
        history.destroyed.contains($0.container)
      }
      let replacement = created.last { new in
        old.contains { run in
          // If the events begin in the middle of a run, its end shows that it existed before.
          run.container != new.container
            && (run.start ?? run.end ?? .distantFuture) < (new.time ?? .distantFuture)
        }
      }
      guard let replacement, let before = old.last else { continue }
      list += replacementFindings(service, oldImage: before.image, replacement)
      list += outlived(service, replacedAt: replacement, history)
    }
    return list
  }

  /// The findings about a service whose container was replaced by that of a `create` event.
  private func replacementFindings(
    _ service: String, oldImage: String, _ event: ContainerEvent
  ) -> [Finding] {
    func change(_ id: String, fixes: [SettingChange] = []) -> Finding {
      finding(
        id, service, [event], values: ["before": [oldImage], "after": [event.image]],
        text: "\(oldImage) → \(event.image)", fixes: fixes)
    }
    var list = [change("recreated")]
    if oldImage != event.image {
      list.append(change("image-changed"))
    }
    if ImageChange(from: oldImage, to: event.image) == .older {
      list.append(
        change(
          "image-downgraded",
          fixes: [SettingChange(service: service, path: "image", value: oldImage)]))
    }
    // RabbitMQ keeps its data under its host name.
    if let current = container(of: service), !current.hostname.isEmpty,
      current.id.hasPrefix(current.hostname),
      ImageCatalog.builtIn.has("rabbitmq", in: event.image, atLeast: .similar)
    {
      list.append(
        finding(
          "node-name-changed", service, [event], values: ["name": [current.hostname]],
          text: "host name \(current.hostname)"))
    }
    return list
  }

  /// The last `destroy` event of each service whose containers were all removed.
  package var lastRemovals: [ContainerEvent] {
    let byService = Dictionary(grouping: events.values.filter { $0.type == "container" }) {
      $0.service
    }
    return byService.values.compactMap { events in
      let removals = events.filter { $0.action == "destroy" }
      let removed = Set(removals.map(\.container))
      return events.allSatisfy { removed.contains($0.container) } ? removals.last : nil
    }
  }

  /// Services that were started before another one was replaced, and not since.
  ///
  /// They may still hold the address that it had.
  private func outlived(
    _ replaced: String, replacedAt event: ContainerEvent, _ history: ContainerHistory
  ) -> [Finding] {
    guard let time = event.time else { return [] }
    return history.runs.compactMap { service, runs in
      guard service != replaced, let run = runs.last, run.end == nil, let start = run.start,
        start < time
      else { return nil }
      return finding(
        "peer-recreated", service, [event], values: ["peer": [replaced]],
        text: "\(replaced) was replaced while \(service) kept running")
    }
  }

  /// The findings about running containers that were disconnected from a network.
  func networkFindings(_ history: ContainerHistory) -> [Finding] {
    var disconnects: [String: ContainerEvent] = [:]
    for event in events.values where event.type == "network" && !event.container.isEmpty {
      let key = event.container + " " + event.network
      if event.action == "disconnect" { disconnects[key] = event }
      if event.action == "connect" { disconnects[key] = nil }
    }
    var list: [Finding] = []
    for container in inspections.values where container.state.isRunning {
      let isOwn =
        !["host", "none"].contains(container.networkMode)
        && !container.networkMode.hasPrefix("container:")
      // The engine disconnects a container that ends and connects it again at its next start.
      let lost = disconnects.values.filter { event in
        event.container == container.id && !container.networks.contains { $0.name == event.network }
          && event.time.map { $0 > container.state.started ?? .distantPast } ?? true
      }
      guard isOwn, !lost.isEmpty || (container.networks.isEmpty && !container.networkMode.isEmpty)
      else { continue }
      let names = lost.isEmpty ? [container.networkMode] : lost.map(\.network).sorted()
      list.append(
        Finding(
          container: "network-disconnected", subject: .service(container.service),
          first: lost.compactMap(\.time).min(),
          samples: [
            Evidence(
              source: lost.first == nil ? inspections.source : events.source,
              line: lost.first?.line, time: lost.compactMap(\.time).min(),
              text: "disconnected from \(names.joined(separator: ", "))")
          ], values: ["network": names]))
    }
    return list
  }

  /// The faults that events show when there is no inspect output.
  ///
  /// A listing has the last exit, but not the number of restarts.
  func endFindings(_ history: ContainerHistory, _ now: Timestamp?) -> [Finding] {
    guard inspections.isEmpty else { return [] }
    return history.containers.flatMap { container, runs in
      let state = ContainerFindings(
        container: container, runs: runs, now: now, inspectSource: events.source,
        eventSource: events.source)
      return state.findings().filter { finding in
        finding.severity >= .warning
          && (listed.isEmpty || Self.loopIDs.contains(finding.id))
      }
    }
  }

  /// The findings from a listing, for containers without inspect output.
  func listingFindings() -> [Finding] {
    uninspectedRows.flatMap { row in
      let service = service(of: row)
      func rowFinding(_ id: String, title: String? = nil) -> Finding {
        Finding(
          container: id, title: title, subject: .service(service),
          samples: [Evidence(source: listed.source, line: row.line, text: row.text)],
          values: row.exitCode.map { ["code": [String($0)]] } ?? [:])
      }
      var list: [Finding] = []
      switch row.status {
      case "running": list.append(rowFinding("running"))
      case "restarting": list.append(rowFinding("restart-loop", title: "It is restarting"))
      case "paused": list.append(rowFinding("paused", title: "The container is paused"))
      case "exited" where row.exitCode == 0:
        list.append(rowFinding("exited-zero"))
      case "exited":
        list.append(rowFinding("exited-nonzero"))
        list.append(rowFinding("not-running"))
      case "created":
        list.append(rowFinding("created-not-started"))
      default: break
      }
      if row.health == "unhealthy" {
        list.append(rowFinding("unhealthy"))
      }
      if row.health == "healthy" {
        list.append(rowFinding("running-healthy"))
      }
      return list
    }
  }

  /// The findings from the output of `docker compose up`.
  func messageFindings() -> [Finding] {
    messages.values.map { message in
      let evidence = Evidence(source: messages.source, line: message.line, text: message.text)
      switch message.meaning {
      case .variableNotSet(let variable):
        return Finding(
          container: "variable-not-set", samples: [evidence], values: ["variable": [variable]])
      case .failure(let failure):
        return Finding(
          container: failure.name,
          subject: message.name.isEmpty ? nil : .service(service(named: message.name)),
          samples: [evidence], values: failure.values(in: message.text))
      }
    }
  }

  private func finding(
    _ id: String, _ service: String,
    _ events: [ContainerEvent], values: [String: [String]] = [:], text: String,
    fixes: [SettingChange] = []
  ) -> Finding {
    Finding(
      container: id, subject: .service(service), count: events.count,
      samples: events.map {
        Evidence(source: self.events.source, line: $0.line, time: $0.time, text: text)
      }, values: values, fixes: fixes)
  }
}

extension Timestamp {
  fileprivate static let distantFuture = Timestamp(nanoseconds: .max)
  fileprivate static let distantPast = Timestamp(nanoseconds: .min)
}
