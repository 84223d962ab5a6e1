import Weaviate

/// Joining the nodes of a split cluster: their data is set aside, and later copied back.
extension ClusterRepair {
  static let asideFolder = "before-repair"

  /// Saves the schemas, stops all nodes, and moves the data of some into `before-repair`.
  package func setAside(_ wanted: [RepairNode]) throws {
    try requireDisks(nodes)
    let pending = try wanted.filter { node in
      let entries = try script("ls -A", on: node)
      guard entries.contains(Self.asideFolder) else { return true }
      if entries.count == 1 { return false }
      throw RepairError.failed(
        "\(node.service) has data beside the folder \(Self.asideFolder) of an earlier repair. If "
          + "that repair was finished, rename the folder; if not, go on with its next step")
    }
    guard !pending.isEmpty else { return host.log("the data of \(wanted.list) is set aside") }
    try confirm(
      "save the schemas, stop \(nodes.list), and move the data of \(pending.list) into "
        + Self.asideFolder)
    for node in nodes { try saveSchema(of: node) }
    try stop(nodes)
    for node in pending { try script(Self.moveAside, on: node) }
    host.log("all nodes are stopped")
  }

  private static let moveAside = """
    mkdir before-repair
    for f in * .[!.]*; do [ "$f" = before-repair ] || [ ! -e "$f" ] || mv "$f" before-repair/; done
    """

  private func saveSchema(of node: RepairNode) throws {
    let response = try send(node, "/v1/schema", headers: ["consistency: false"])
    guard response.status == 200, let port = node.port else {
      return host.log("warning: \(node.service) does not send its schema: \(response.message)")
    }
    try keepOlder("schema-\(port).json")
    try host.write(String(decoding: response.body, as: UTF8.self), to: "schema-\(port).json")
  }

  /// Restores the shards that emptied nodes stored for the nodes that kept their data.
  ///
  /// A second time it would replace newer data, so each node gets a marker file.
  func restoreShards(on emptied: [RepairNode]) throws {
    let pending = try emptied.filter {
      try !script("ls -A", on: $0, in: Self.asideFolder).contains(".shards-restored")
    }
    guard !pending.isEmpty else { return }
    try requireDisks(nodes)
    host.log("stopping all nodes to restore shards on \(pending.list)")
    // After a failure the nodes stay stopped: writes to them would be replaced by the next run.
    try stop(nodes)
    for node in pending {
      for shard in try script(Self.restore, on: node, in: Self.asideFolder) {
        host.log("restored \(shard) on \(node.service)")
      }
    }
    try up(nodes)
    try wait(for: nodes)
  }

  private static let restore = #"""
    for d in */*/; do d=${d%/}; case $d in raft/*) continue;; esac
      [ -d "$d" ] && { [ -d "../$d" ] || [ -e "$d.restoring" ]; } || continue
      touch "$d.restoring"; rm -rf "../$d"; cp -a "$d" "../$d"; rm "$d.restoring"; echo "$d"
    done; touch .shards-restored
    """#

  /// Fills the empty shards in a node's old data with what other volumes hold of them.
  func gather(into node: RepairNode) throws {
    let aside = "\(node.dataPath)/\(Self.asideFolder)"
    for other in nodes where other != node {
      for path in [other.dataPath, "\(other.dataPath)/\(Self.asideFolder)"] {
        let empty = try exec(node, ["sh"] + Self.shell(Self.emptyShards, in: aside)).lines
        guard !empty.isEmpty else { return }
        let command = Self.shell(Self.filledShards, in: "/", [path] + empty)
        let found = try exec(other, ["sh"] + command).lines
        guard !found.isEmpty else { continue }
        try transfer(found, from: other, at: path) { file in
          try script(Self.replaceShards, on: node, in: Self.asideFolder, found, input: file)
        }
        host.log("took \(found.joined(separator: ", ")) from \(other.service)")
      }
    }
  }

  private static let emptyShards = #"""
    for x in */*/lsm/objects; do
      [ ! -d "$x" ] || [ -n "$(find "$x" -type f -size +0)" ] || echo "${x%/lsm/objects}"; done
    """#

  private static let filledShards = #"""
    base=$1; shift; for x; do [ ! -d "$base/$x/lsm/objects" ] ||
      [ -z "$(find "$base/$x/lsm/objects" -type f -size +0)" ] || echo "$x"; done
    """#

  private static let replaceShards = #"""
    rm -rf .gathered; mkdir .gathered; tar -C .gathered -xf -
    for x; do rm -r "./$x"; mv ".gathered/$x" "./$x"; done; rm -r .gathered
    """#
}
