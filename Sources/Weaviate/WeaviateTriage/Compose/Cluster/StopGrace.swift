import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// The time that the nodes of a cluster get to stop.
extension ClusterChecks {
  /// When nodes stop together, the last one needs at least this long.
  private static let defaultGrace: Duration = .seconds(10)

  var stopGrace: [Finding] {
    raftNodes.map(\.service).compactMap { service in
      guard service.stopGracePeriod?.value ?? Self.defaultGrace <= Self.defaultGrace else {
        return nil
      }
      return CheckRule("compose/weaviate/stop-grace-short").finding(
        .info, service, "stop_grace_period is too short for a node of a cluster",
        fixes: [SettingChange(service: service.name, path: "stop_grace_period", value: "1m")])
    }
  }
}
