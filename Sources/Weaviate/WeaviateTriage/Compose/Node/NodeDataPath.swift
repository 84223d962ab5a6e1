import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Whether a node's data lies on a volume that survives its container.
extension ClusterChecks {
  var nodeDataPath: [Finding] { eachNode(notOnVolume, network) }

  private func notOnVolume(_ node: WeaviateNode) -> Finding? {
    let mount = node.service.mount(holding: node.dataPath)
    guard mount == nil || mount?.kind == .tmpfs || mount?.kind == .anonymous else { return nil }
    let durable = node.service.volumes.filter {
      [.volume, .bind].contains($0.kind) && !$0.isReadOnly && !isFile($0.target)
    }
    let wanted = durable.count == 1 ? durable.first?.target : nil
    let isSet = node.setting("PERSISTENCE_DATA_PATH") != nil
    var finding = CheckRule("compose/weaviate/data-path-not-on-volume").finding(
      .warning, node.service,
      "Data is kept in \(node.dataPath)\(isSet ? "" : " (the default)"), which is not on a volume",
      proves: (mount?.kind == .tmpfs
        ? "A tmpfs is emptied when the container stops. "
        : "The container's own layer is deleted when the container is re-created: schema and objects "
          + "are lost. ")
        + "What is there now has to be copied before the path is changed.",
      at: [
        node.setting("PERSISTENCE_DATA_PATH")?.evidence,
        durable.first.map { $0.origin.evidence(text: "volumes: \($0.target)") },
      ],
      values: ["path": [node.dataPath], "mounts": durable.map(\.target)],
      fixes: [wanted.flatMap { node.change("PERSISTENCE_DATA_PATH", to: $0) }])
    if mount == nil { finding.dataInContainer = node.dataPath }
    return finding
  }

  /// Whether a mount is probably a single file, such as `/etc/x.conf`.
  private func isFile(_ target: String) -> Bool {
    target.split(separator: "/").last?.contains(".") ?? false
  }

  private func network(_ node: WeaviateNode) -> Finding? {
    guard let mount = node.service.mount(holding: node.dataPath), let name = mount.source,
      let volume = stack.project.volumes.first(where: { $0.name == name }),
      let type = volume.driverOptions["type"], ["nfs", "nfs4", "cifs", "smb3"].contains(type)
    else { return nil }
    return CheckRule("compose/weaviate/data-on-network-file-system").finding(
      .warning, node.service, "The data volume \(name) is an \(type) share",
      at: [volume.origin.evidence(text: "\(name): type \(type)")], values: ["type": [type]])
  }
}
