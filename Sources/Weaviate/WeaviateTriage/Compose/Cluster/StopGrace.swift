import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// The time that the nodes of a cluster get to stop.
extension ClusterChecks {
  var stopGrace: [Finding] {
    raftNodes.compactMap { node in
      node.longerStopGrace.map { change in
        CheckRule("compose/weaviate/stop-grace-short").finding(
          .info, node.service, "stop_grace_period is too short for a node of a cluster",
          fixes: [change])
      }
    }
  }
}

extension WeaviateNode {
  /// When nodes stop together, the last one needs at least this long.
  private static let defaultGrace: Duration = .seconds(10)

  /// The change that gives it enough time; nil if it has that.
  var longerStopGrace: SettingChange? {
    guard usesRaft, service.stopGracePeriod?.value ?? Self.defaultGrace <= Self.defaultGrace else {
      return nil
    }
    return SettingChange(service: service.name, path: "stop_grace_period", value: "1m")
  }
}
