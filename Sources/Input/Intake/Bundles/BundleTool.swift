/// A tool that collects support bundles.
///
/// The order of the cases decides if a folder has the markers of two tools.
enum BundleTool: CaseIterable {
  case sos, troubleshoot, rancher, elastic

  /// Names that the tool always writes, relative to the top of its bundle.
  var markers: [String] {
    switch self {
    case .sos: ["sos_commands/", "sos_reports/"]
    case .troubleshoot: ["cluster-resources/", "cluster-info/cluster_version.json"]
    case .rancher: ["rancher/containerlogs/", "docker/dockerinfo", "docker/dockerpsa"]
    case .elastic: ["diagnostic_manifest.json", "docker/docker-ps-all.txt", "syscalls/"]
    }
  }

  /// The role of a path relative to the bundle's root.
  func role(_ parts: [String]) -> BundleLayout.Role {
    switch self {
    case .sos: Self.sos(parts)
    case .troubleshoot: Self.troubleshoot(parts)
    case .rancher: Self.rancher(parts)
    case .elastic: Self.elastic(parts)
    }
  }

  /// The role of a path in a report of sos.
  ///
  /// A log is `sos_commands/docker/containers/docker_logs_-t_NAME` (sosreport/sos
  /// `sos/report/plugins/docker.py`, `podman.py`, `crio.py`, `kubernetes.py`).
  private static func sos(_ parts: [String]) -> BundleLayout.Role {
    guard let name = parts.last, parts.first == "sos_commands", parts.count >= 3 else {
      return .foreign("a file of the host, collected by sos")
    }
    switch parts[1] {
    case "docker", "podman":
      return engineCommand(name, of: parts[1])
    case "crio", "containerd":
      guard let logged = container(ofCommand: name, "crictl_logs") else { break }
      return .log(container: logged)
    case "kubernetes", "openshift":
      guard parts.contains("podlogs"), let logs = name.firstRange(of: "_logs_") else { break }
      let words = name[logs.upperBound...].split(separator: "_").filter { !$0.hasPrefix("-") }
      guard let pod = words.first else { break }
      guard words.count == 2 else { return .log(container: String(pod)) }
      return .log(container: KubernetesPaths.container(String(words[1]), ofPod: String(pod)))
    case "logs": return .foreign("the journal of the host, collected by sos")
    default: break
    }
    return .foreign("the output of a command, collected by sos")
  }

  private static func engineCommand(_ name: String, of program: String) -> BundleLayout.Role {
    if let logged = container(ofCommand: name, program + "_logs") { return .log(container: logged) }
    if name.hasPrefix(program + "_inspect_") || name.hasPrefix(program + "_ps") {
      return .engineResponse
    }
    if name.hasPrefix(program + "_events") { return .events }
    return .foreign("the output of a command, collected by sos")
  }

  /// The container in a command's file name: `web_1` in `docker_logs_-t_web_1`.
  private static func container(ofCommand name: String, _ command: String) -> String? {
    guard name.hasPrefix(command + "_") else { return nil }
    var rest = name.dropFirst(command.count)
    while rest.hasPrefix("_-") {
      guard let next = rest.dropFirst().firstIndex(of: "_") else { return nil }
      rest = rest[next...]
    }
    rest = rest.dropFirst()
    return rest.isEmpty ? nil : String(rest)
  }

  /// The role of a path in a bundle of troubleshoot.
  ///
  /// A log is `cluster-resources/pods/logs/NAMESPACE/POD/CONTAINER.log`, or `NAME/POD/CONTAINER.log`
  /// of a collector that the spec calls NAME (replicatedhq/troubleshoot `pkg/collect/logs.go`).
  private static func troubleshoot(_ parts: [String]) -> BundleLayout.Role {
    let isPodLog = parts.starts(with: ["cluster-resources", "pods", "logs"]) && parts.count == 6
    let isCollected = parts.first != "cluster-resources" && (2...4).contains(parts.count)
    guard isPodLog || isCollected, let name = parts.last, name.hasSuffix(".log"),
      !name.hasSuffix("-errors.log")
    else { return .foreign("a resource or a result, collected by troubleshoot") }
    var stem = String(name.dropLast(4))
    if stem.hasSuffix("-previous") { stem = String(stem.dropLast("-previous".count)) }
    guard parts.count > 2 else { return .log(container: stem) }
    return .log(container: KubernetesPaths.container(stem, ofPod: parts[parts.count - 2]))
  }

  /// The role of a path in the output of Rancher's `rancher2_logs_collector.sh`.
  ///
  /// A log is `rancher/containerlogs/NAME` or `k3s/podlogs/NAME`.
  private static func rancher(_ parts: [String]) -> BundleLayout.Role {
    guard let name = parts.last, parts.count >= 3 else {
      return parts == ["docker", "dockerpsa"]
        ? .engineResponse : .foreign("the output of a command, collected by Rancher's script")
    }
    switch parts[parts.count - 2] {
    case "containerlogs", "podlogs": return .log(container: LogChoice.stem(of: name))
    case "containerinspect", "podinspect": return .engineResponse
    default: return .foreign("a file of the host, collected by Rancher's script")
    }
  }

  /// The role of a path in Elastic's support-diagnostics.
  ///
  /// A log is `docker/docker-logs-ID.txt` (`CollectDockerInfo.java`) or `logs/CLUSTER.log`.
  private static func elastic(_ parts: [String]) -> BundleLayout.Role {
    guard let name = parts.last else { return .foreign("no name") }
    switch parts.first {
    case "docker" where parts.count == 2:
      let mark = "docker-logs-"
      if name.hasPrefix(mark), name.hasSuffix(".txt") {
        return .log(container: String(name.dropFirst(mark.count).dropLast(4)))
      }
      return name.hasPrefix("docker-inspect-") || name.hasPrefix("docker-ps")
        ? .engineResponse : .foreign("the output of a command, collected by Elastic's diagnostics")
    case "logs" where !name.hasPrefix("gc"): return .anything
    default: return .foreign("a resource or a result, collected by Elastic's diagnostics")
    }
  }
}
