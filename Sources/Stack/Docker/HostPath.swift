/// Translates the paths that an engine in a virtual machine reports into those that the user sees.
package enum HostPath {
  /// The path in WSL for one that a Windows program wrote: `C:\shop` is `/mnt/c/shop`.
  package static func ofWindows(_ path: String) -> String {
    let parts = path.split { $0 == "\\" || $0 == "/" }.map(String.init)
    guard let first = parts.first?.lowercased(), !path.hasPrefix("/") else { return path }
    if ["wsl$", "wsl.localhost"].contains(first) {
      return "/" + parts.dropFirst(2).joined(separator: "/")
    }
    guard first.count == 2, first.hasSuffix(":") else { return path }
    return (["/mnt/\(first.prefix(1))"] + parts.dropFirst()).joined(separator: "/")
  }

  /// The source of a bind mount as the user wrote it; Docker Desktop keeps that in labels.
  static func source(of mount: ContainerMount, labels: [String: String]) -> String {
    let key = labels.first { key, value in
      key.hasPrefix("desktop.docker.io/") && key.hasSuffix("/Target")
        && value == mount.destination
    }?.key
    if let key, let source = labels[key.dropLast("Target".count) + "Source"] {
      return ofWindows(source)
    }
    guard let row = prefixes.first(where: { mount.source.hasPrefix($0.inMachine) }) else {
      return ofWindows(mount.source)
    }
    let rest = mount.source.dropFirst(row.inMachine.count)
    let isOnDrive = rest.prefix { $0 != "/" }.count == 1
    return (isOnDrive ? "/mnt/" : row.onHost) + rest
  }

  private static let prefixes: [(inMachine: String, onHost: String)] = [
    ("/host_mnt/", "/"), ("/run/desktop/mnt/host/", "/mnt/"),
    ("/run/host-services/docker.proxy.sock", "/var/run/docker.sock"),
  ]
}
