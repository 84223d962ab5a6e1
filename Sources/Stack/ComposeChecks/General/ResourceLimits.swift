import ComposeFile
import Findings
import StackModel

/// Limits of the container other than memory.
extension StackChecks {
  var resourceLimits: [Finding] { eachService(files, cpu, processes, grace, signal) }

  private func files(_ service: ComposeService) -> Finding? {
    guard let limit = service.ulimits.first(where: { $0.name == "nofile" }),
      (0..<1024).contains(limit.soft)
    else { return nil }
    return CheckRule("compose/ulimit-nofile-low").finding(
      .warning, service, "At most \(limit.soft) files may be open",
      at: [limit.origin.evidence(text: "nofile: \(limit.soft)")],
      values: ["limit": ["\(limit.soft)"]])
  }

  private func cpu(_ service: ComposeService) -> Finding? {
    guard let limit = service.cpuLimit, limit.value > 0, limit.value < 0.1 else { return nil }
    return CheckRule("compose/cpu-limit-low").finding(
      .warning, service, "The CPU limit is \(limit.value) of a core",
      at: [limit.origin.evidence(text: "cpus: \(limit.value)")],
      values: ["cpus": ["\(limit.value)"]])
  }

  private func processes(_ service: ComposeService) -> Finding? {
    guard let limit = service.processLimit, (1..<64).contains(limit.value) else { return nil }
    return CheckRule("compose/pids-limit-low").finding(
      .warning, service, "At most \(limit.value) processes and threads may run",
      at: [limit.origin.evidence(text: "pids_limit: \(limit.value)")],
      values: ["limit": ["\(limit.value)"]])
  }

  private func grace(_ service: ComposeService) -> Finding? {
    let isWeaviate = WeaviateNode(service) != nil
    guard isWeaviate || service.product?.traits.contains("saves-at-stop") == true else {
      return nil
    }
    guard let grace = service.stopGracePeriod else {
      return isWeaviate
        ? CheckRule("compose/stop-grace-short").finding(
          .neutral, service, "stop_grace_period is not set (10 s)",
          proves:
            "A Weaviate node may take longer to close its shards; a kill loses no object, but "
            + "can leave a gap in a vector index.") : nil
    }
    guard grace.value < .seconds(5) else { return nil }
    let written = service.node["stop_grace_period"]?.text ?? "\(grace.value)"
    return CheckRule("compose/stop-grace-short").finding(
      .warning, service, "stop_grace_period is \(written)",
      proves:
        "After that time the engine kills it, and a database has to recover at its next start.",
      at: [grace.origin.evidence(text: "stop_grace_period: \(written)")])
  }

  private func signal(_ service: ComposeService) -> Finding? {
    guard let signal = service.stopSignal, ["SIGKILL", "KILL", "9"].contains(signal.value) else {
      return nil
    }
    return CheckRule("compose/stop-signal-kill").finding(
      .warning, service, "stop_signal is \(signal.value)",
      at: [signal.origin.evidence(text: "stop_signal: \(signal.value)")],
      fixes: [SettingChange(service: service.name, path: "stop_signal", value: nil)])
  }
}
