import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel

/// The way to bring edited files into effect in a server that goes on serving.
struct Reload {
  let action: ContainerOperation.Action
  /// Whether a file is mounted alone, so that the server sees only an edit that is made in place.
  let needsSameFile: Bool

  /// Nil where the product has no reload, or the reload may miss the edit.
  init?(
    of service: ComposeService, after files: [String: [UInt8]], in text: ProjectText,
    _ evidence: RemedyEvidence
  ) {
    let containers = evidence.containers(of: service.name)
    // `compose exec` reaches only one replica.
    guard containers.count == 1, evidence.isUp(service.name),
      let (action, folders) = Self.method(of: containers[0], evidence.stack[service.name]?.product)
    else { return nil }
    let container = containers[0]
    let edited = text.mountedFiles(of: service).filter { files[$0.path] != nil }
    let isReadAgain = edited.allSatisfy { path, target in
      folders.contains(where: target.isWithin)
        && [".conf", ".cfg"].contains(where: target.hasSuffix)
        && Self.listeners(in: text.bytes(path)) == Self.listeners(in: files[path])
    }
    let alone = edited.filter { file in service.volumes.contains { $0.target == file.target } }
    // An editor may have replaced such a file, and the container then has the former one.
    let mayBeReplaced = evidence.mountedFiles[service.name, default: []].contains { path, saved in
      saved > container.state.started ?? saved
        && alone.contains { text.projectPath($0.path) == path }
    }
    guard isReadAgain, !mayBeReplaced else { return nil }
    (self.action, needsSameFile) = (action, !alone.isEmpty)
  }

  /// The reload of a container's program, and the folders that it reads.
  private static func method(of container: ContainerInspection, _ product: String?)
    -> (action: ContainerOperation.Action, folders: [String])?
  {
    let command = container.entrypoint + container.command
    let programs = Set(command.compactMap(\.lastPathPart))
    // That is a script, which may generate the files at the start, or nginx with another main file.
    guard !command.contains("-c") else { return nil }
    if programs.contains("nginx") { return (.reloadNginx, ["/etc/nginx"]) }
    if !programs.isDisjoint(with: ["httpd-foreground", "apache2-foreground"]) {
      return (.reloadApache, ["/usr/local/apache2/conf", "/etc/apache2"])
    }
    // Only a master process takes the signal; the entrypoint of the official image starts one.
    let hasMaster = command.contains("-W") || programs.contains("docker-entrypoint.sh")
    guard product == "haproxy", programs.contains("haproxy"), hasMaster else { return nil }
    return (.reloadHAProxy, ["/usr/local/etc/haproxy", "/etc/haproxy"])
  }

  /// The lines that open a port; a running server cannot bind one of its ports to another address.
  private static func listeners(in file: [UInt8]?) -> [Substring] {
    let lines = String(decoding: file ?? [], as: UTF8.self).lowercased().split(
      whereSeparator: \.isNewline)
    return lines.filter { $0.contains("listen ") || $0.contains("bind ") }
  }
}
