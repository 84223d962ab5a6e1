import JSON
import ReportModel

/// The cluster map in the JSON report.
enum JSONClusterMap {
  static func value(_ map: ClusterMap) -> JSONOutput {
    .members([
      "nodes": .array(map.nodes.map(node)), "shards": .array(map.shards.map(shard)),
      "groups": .array(map.groups.map(JSONOutput.strings)),
    ])
  }

  private static func node(_ node: ClusterMap.Node) -> JSONOutput {
    .members([
      "name": .string(node.name), "service": .string(node.service),
      "state": .optional(node.state), "leader": .optional(node.leader),
      "version": .optional(node.version), "reachable": .bool(node.isReachable),
    ])
  }

  private static func shard(_ shard: ClusterMap.Shard) -> JSONOutput {
    .members([
      "collection": .string(shard.collection), "name": .string(shard.name),
      "factor": .integer(shard.factor), "nodes": .strings(shard.nodes),
      "assigned": .strings(shard.assigned),
    ])
  }
}
