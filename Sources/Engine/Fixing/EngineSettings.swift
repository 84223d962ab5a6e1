import ComposeFile
import JSON
import StackModel

/// Compares the settings that `PendingChanges` leaves out, for a service whose hash says nothing.
struct EngineSettings {
  private(set) var changes: [PendingChanges.Change] = []
  /// Whether each setting that the service has is compared, here or there.
  let isComplete: Bool
  private var leavesNetwork = false

  /// What `docker update` or `docker network connect` has given the container; no hash covers it.
  var manualChanges: [PendingChanges.Change] {
    let paths = ["cpus", "mem_limit", "restart"] + (leavesNetwork ? ["networks"] : [])
    return changes.filter { $0.old != nil && paths.contains($0.path) }
  }

  /// The fields of `HostConfig` that hold a setting as it is written.
  private static let fields: [String: String] = [
    "cap_add": "CapAdd", "cap_drop": "CapDrop", "dns": "Dns", "extra_hosts": "ExtraHosts",
    "group_add": "GroupAdd", "init": "Init", "mem_limit": "Memory", "privileged": "Privileged",
    "read_only": "ReadonlyRootfs", "restart": "RestartPolicy",
  ]
  /// The settings that are compared in another way, or that do not reach the container.
  private static let others: Set<String> = [
    "build", "command", "depends_on", "entrypoint", "environment", "image", "networks", "ports",
    "profiles", "pull_policy", "user", "volumes", "working_dir",
  ]

  /// Takes a service as `compose config` prints it, and the output of `docker inspect`.
  init(of service: ComposeService, in project: ComposeProject, inspected: String) {
    let (node, json) = (
      service.node, JSONValue(Array(inspected.utf8))?.elements.first?.members ?? [:]
    )
    let networks = node["networks"]?.entries ?? []
    isComplete =
      !json.isEmpty && networks.allSatisfy(\.value.isNull)
      && node.entries.allSatisfy { Self.fields[$0.key] != nil || Self.others.contains($0.key) }
    for (key, field) in Self.fields.sorted(by: { $0.key < $1.key }) {
      // `deploy` has the limit and the policy in other words.
      if node["deploy"] != nil, ["mem_limit", "restart"].contains(key) { continue }
      compare(
        key, json["HostConfig"]?.members[field].map(Self.texts) ?? [],
        node[key]?.texts.map(\.value) ?? [])
    }
    if let nanos = json["HostConfig"]?.members["NanoCpus"]?.integer, nanos > 0,
      node["deploy"] == nil, node["cpus"] == nil
    {
      compare("cpus", ["\(Double(nanos) / 1e9)"], [])
    }
    let joined = json["NetworkSettings"]?.members["Networks"]?.members ?? [:]
    let named = networks.compactMap { project.root[path: ["networks", $0.key, "name"]]?.text }
    guard !networks.isEmpty, !joined.isEmpty else { return }
    compare("networks", Array(joined.keys), named)
    leavesNetwork = !joined.keys.allSatisfy(named.contains)
  }

  private mutating func compare(_ setting: String, _ old: [String], _ new: [String]) {
    let (old, new) = (Self.spelling(old), Self.spelling(new))
    if old != new { changes.append(PendingChanges.Change(setting, old: old, new: new)) }
  }

  private static func texts(_ value: JSONValue) -> [String] {
    if let text = value.string ?? value.integer?.description ?? value.bool?.description {
      return [text]
    }
    return (value.elements + value.members.values).flatMap(texts)
  }

  /// One spelling for compose and the engine; nil for the default.
  private static func spelling(_ texts: [String]) -> String? {
    let words = texts.flatMap {
      $0.lowercased().trimmingPrefix("cap_").split { ":=[]".contains($0) }
    }
    .filter { !["0", "false", "no"].contains($0) }
    return words.isEmpty ? nil : words.sorted().joined(separator: " ")
  }
}
