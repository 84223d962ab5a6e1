import WeaviateCopy
import JSON
import Weaviate

/// The refusals that several commands share.
extension ClusterRepair {
  /// A refusal; before the command's first change it says that nothing was changed.
  func refusal(_ kind: Refusal, _ reason: String, next: String) -> RepairError {
    .refused(kind, (hasConfirmedPlan ? "" : "nothing was changed: ") + reason, next: next)
  }

  func requireProject(because reason: String = "this command needs a compose project") throws {
    guard !isComposed else { return }
    try requireDataSurvives(.stop, of: nodes)
    let stop: String = Self.shellLine(["docker", "stop"] + grace(nodes) + nodes.services)
    throw refusal(
      .noProject, reason,
      next: "Stop the clients, and run `\(command("save --yes"))`. Describe the nodes in a "
        + "compose file, with the same images and settings, and their "
        + "volumes as external volumes. Then run `\(stop) && docker compose up -d`, and "
        + "{fix}")
  }

  /// Fails unless these nodes have a name that a new container keeps.
  func requireNames(_ wanted: [RepairNode]) throws {
    let unnamed: [RepairNode] = wanted.filter { $0.name == nil }
    guard !unnamed.isEmpty else { return }
    let values: [String] = try unnamed.map { node in
      // Without the setting, the name is the host name; under a wrong name a node is not ready.
      let container: JSONValue = try (isReady(node) ? inspection(of: node) : nil) ?? .null
      let present: String? =
        RepairNode(container: node.service, inspection: container).name
        ?? container["Config"]?["Hostname"]?.string
      let value: String = present.map { "\"\($0)\"" } ?? "the old name that `logtriage` shows"
      return "\(value) for \(node.service)"
    }
    throw refusal(
      .noNodeName, "CLUSTER_HOSTNAME is not set for \(unnamed.list)",
      next: "Set it to \(values.joined(separator: ", ")), and run {command} again")
  }

  /// The name of a node in RAFT.
  func name(of node: RepairNode) throws -> String {
    try requireNames([node])
    return node.name ?? ""
  }

  /// The refusal of a command that needs these nodes at work.
  func refusal(needing wanted: [RepairNode], _ reason: String) throws -> RepairError {
    let stopped: [RepairNode] = try wanted.filter { try !isRunning($0) }
    let exist: Bool = try stopped.allSatisfy { try inspection(of: $0) != nil }
    let start: [String] =
      stopped.isEmpty ? [] : [command(exist ? "up --no-recreate --yes" : "up --yes")]
    let line: String = (start + [command("wait", wanted.services)]).joined(separator: " && ")
    // Nodes that a repair has stopped need their new settings first.
    return try journal().isOpen && !stopped.isEmpty
      ? refusal(ofOpenRepair: "\(reason), and a repair is unfinished")
      : refusal(.nodesNotReady, reason, next: "Run `\(line)`, and then {command} again")
  }

  /// The way on while replicas differ, or a step of `fill` is unfinished.
  var fillAdvice: String { "Run `\(command("fill --read --yes"))`, and then {command} again" }

  func refusal(ofOpenRepair reason: String) -> RepairError {
    refusal(.repairOpen, reason, next: "Continue with {fix}")
  }

  func refusal(ofUnreadable path: String) -> RepairError {
    let files: String = Self.shellLine(
      [journalPath, ledgerPath].filter { host.size(of: $0) != nil })
    var next: String =
      "If another user began the repair, run `sudo chown -R \"$(id -u)\" \(files)`. "
      + "If the file is damaged, run `\(Self.shellLine(["mv", path, "\(path).damaged"]))`"
    let aside: [String] = nodes.filter { (try? hasOldData($0)) == true }.services
    if let first = aside.first {
      next +=
        ". Objects in \(Self.asideFolder) may then be missing: once the nodes are one cluster, "
        + "copy them with `\(command("recover --yes", ["--to", first] + aside))`"
    }
    return refusal(
      .journalUnreadable, "\(path), the record of a repair, cannot be read", next: next)
  }

  func refusal(ofUnknown collection: String, in schema: [CollectionSchema]) -> RepairError {
    let names: String = schema.prefix(20).map(\.name).joined(separator: ", ")
    return refusal(
      .unknownCollection, "the cluster has no collection \(collection)",
      next: "Name one that it has (\(names)). If a collection has vanished, "
        + "`\(command("verify --orphans"))` looks for its files")
  }

  /// Fails unless the other nodes hold a whole collection, so that one replica can be given up.
  func requireCopy(of collection: CollectionSchema, on others: [RepairNode]) throws {
    let comparison: ReplicaComparison? = try compareSources(of: collection, on: others)
    guard comparison?.idsDiffer != false else { return }
    let (name, reason) = (collection.name, "no complete copy of \(collection.name) is known")
    guard try others.allSatisfy({ try isReady($0) }) else {
      throw try refusal(needing: others, "\(reason), because another node is not ready")
    }
    guard !collection.hasTenants else {
      throw refusal(toRepair: name, readingFrom: others, "\(reason), because it has tenants")
    }
    guard let comparison else {
      let open = try others.filter { try isOpen(CopyPartition(collection: name), on: $0) }
      throw refusal(
        toRepair: name, readingFrom: open, "\(reason), because other nodes list no objects")
    }
    throw refusal(
      .countsDiffer, "\(reason), because the other nodes differ (\(comparison.phrase))",
      next: "Stop the clients, and run `\(command("fill --yes"))`. When those nodes have "
        + "caught up, run {command} again")
  }

  /// The refusal for a collection that no step can mend where it lies.
  func refusal(toRepair collection: String, readingFrom sources: [RepairNode], _ reason: String)
    -> RepairError
  {
    let from: [String] = (sources.isEmpty ? nodes : sources).map(printedBase).flatMap {
      ["--from", $0]
    }
    let words: String = Self.shellLine(from + ["--collection", collection, "--to", "NEW_URL"])
    return refusal(
      .noRepairInPlace, reason,
      next: "Keep these nodes and their volumes. Start a new cluster, stop the clients, and "
        + "run `logtriage cluster copy --yes \(words)`. What cannot be read has to come from "
        + "a backup or an import")
  }
}
