import Basics
import Findings

/// Classifies the paths of a support bundle as container logs, engine responses or other files.
///
/// A layout is recognised by the file names that its tool always writes, at any depth, and applies
/// only to that folder. Other files are classified by name and content.
package struct BundleLayout {
  /// The role of a path in a bundle.
  package enum Role: Equatable {
    /// The log of a container, as the path names it: by its name, its id, or a pod's.
    case log(container: String)
    case events
    /// An engine response, if its content parses as one.
    case engineResponse
    /// A file that is classified by name and content.
    case anything
    /// A file that is skipped, with the reason.
    case foreign(String)
  }

  /// The root folder of each bundle, empty or with a trailing slash, longest first.
  private var roots: [(folder: String, tool: BundleTool)] = []

  package init(paths: [String]) {
    var found: [String: BundleTool] = [:]
    // The first tool of the list wins a folder.
    for tool in BundleTool.allCases.reversed() {
      for marker in tool.markers {
        for root in paths.compactMap({ Self.root(of: $0, marker) }) { found[root] = tool }
      }
    }
    roots = found.map { ($0.key, $0.value) }.sorted {
      ($1.folder.utf8.count, $0.folder) < ($0.folder.utf8.count, $1.folder)
    }
  }

  /// The folder that holds a marker; the marker of a folder ends in a slash.
  private static func root(of path: String, _ marker: String) -> String? {
    if path.hasPrefix(marker), marker.hasSuffix("/") || path == marker { return "" }
    guard path.containsBytes(of: marker), let found = path.firstRange(of: "/" + marker),
      marker.hasSuffix("/") || found.upperBound == path.endIndex
    else { return nil }
    return String(path[...found.lowerBound])
  }

  /// The role of a path; nil if it depends on name and content.
  package func role(of path: String) -> Role? {
    let parts = path.split(separator: "/").map(String.init)
    if let container = EngineFolder.container(parts) { return .log(container: container) }
    if let file = Evidence.logFile(at: path) { return .log(container: file.service) }
    guard let (folder, tool) = roots.first(where: { path.hasPrefix($0.folder) }) else {
      return KubernetesPaths.dumped(parts).map { .log(container: $0) }
    }
    let role = tool.role(Array(parts.dropFirst(folder.split(separator: "/").count)))
    return role == .anything ? nil : role
  }
}

/// The paths in a container engine's data folder.
enum EngineFolder {
  /// The container whose log lies at a path, by its id or its pod.
  static func container(_ parts: [String]) -> String? {
    guard let name = parts.last, parts.count >= 2 else { return nil }
    let folder = parts[parts.count - 2]
    // The json-file driver: `ID/ID-json.log`, rotated `ID-json.log.1`, compressed `.gz`.
    if isID(folder), name.hasPrefix(folder + "-json.log") { return folder }
    // The local driver, and podman's k8s-file.
    if parts.count >= 3, isID(parts[parts.count - 3]),
      (folder == "local-logs" && name.hasPrefix("container.log"))
        || (folder == "userdata" && name.hasPrefix("ctr.log"))
    {
      return parts[parts.count - 3]
    }
    return KubernetesPaths.onHost(parts)
  }

  /// Whether a name is a full container id.
  static func isID(_ name: String) -> Bool {
    name.utf8.count == 64
      && name.utf8.allSatisfy { $0.isDigit || (0x61...0x66).contains($0) }
  }
}

/// The paths of pod logs in Kubernetes and its tools.
enum KubernetesPaths {
  /// The name of a pod's container: `weaviate-0` for the main one, else `weaviate-0/sidecar`.
  static func container(_ name: String, ofPod pod: String) -> String {
    pod == name || pod.hasPrefix(name + "-") ? pod : pod + "/" + name
  }

  /// The container of a log in kubelet's folders.
  ///
  /// They are `var/log/containers/POD_NAMESPACE_CONTAINER-ID.log` and
  /// `var/log/pods/NAMESPACE_POD_UID/CONTAINER/0.log`.
  static func onHost(_ parts: [String]) -> String? {
    guard let name = parts.last else { return nil }
    if parts.suffix(3).dropLast() == ["log", "containers"], name.hasSuffix(".log") {
      let words = name.dropLast(4).split(separator: "_").map(String.init)
      guard words.count == 3, let dash = words[2].lastIndex(of: "-"),
        EngineFolder.isID(String(words[2][words[2].index(after: dash)...]))
      else { return nil }
      return container(String(words[2][..<dash]), ofPod: words[0])
    }
    guard parts.count >= 4, parts[parts.count - 4] == "pods" else { return nil }
    let words = parts[parts.count - 3].split(separator: "_").map(String.init)
    guard words.count == 3, name.first?.isNumber == true, name.contains(".log") else { return nil }
    return container(parts[parts.count - 2], ofPod: words[1])
  }

  /// The pod of a log that `kubectl cluster-info dump` wrote: `dump/shop/weaviate-0/logs.txt`.
  static func dumped(_ parts: [String]) -> String? {
    guard parts.last == "logs.txt", parts.count >= 2 else { return nil }
    return parts[parts.count - 2]
  }
}
