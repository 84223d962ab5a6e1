import Basics
import Builds
import BuiltInPatterns
import ComposeFile
import StackModel

/// The changes of compose settings in an outside diff that only a person can agree to.
///
/// A list has the keys that need no question; any other key is named.
struct SettingDangers {
  let change: ProjectChange

  private static let ordinaryKeys = BuiltInPatterns.words("proposals/ordinary-keys")
  private static let privilegeKeys = BuiltInPatterns.words("proposals/privilege-keys")
  private static let ordinaryBuildKeys: Set<String> = ["args", "context", "dockerfile", "target"]

  var sentences: [String] {
    guard !change.before.services.isEmpty else {
      return [
        "The compose file could not be read before, so what the diff changes in it is not known."
      ]
    }
    return change.services.flatMap(sentences(about:)) + topLevelSentences
  }

  private var topLevelSentences: [String] {
    let keys = (change.before.project.root.entries + change.after.project.root.entries).map(\.key)
    let shared = keys.distinct().filter { key in
      !["services", "version"].contains(key) && !key.hasPrefix("x-") && change.differs(at: [key])
    }
    return shared.map { key in "The diff changes the project's top-level \(key)." }
  }

  private func sentences(about service: ServiceChange) -> [String] {
    guard let new = service.new else { return [] }
    var sentences = service.keys.flatMap { key in self.sentences(about: key, service.old, new) }
    if service.old == nil {
      sentences.insert(
        "The diff adds the service \(new.name); a rollback leaves its container.", at: 0)
    }
    return sentences + secrets(service.old, new) + copiedEnvironmentFiles(of: new)
  }

  private func copiedEnvironmentFiles(of service: ComposeService) -> [String] {
    let (old, new) = (change.before.build(of: service.name), change.after.build(of: service.name))
    let copied = change.environmentFiles.filter { path in
      change.text.bytes(path) != nil && new?.copies(path) == true && old?.copies(path) != true
    }
    return copied.map { path in
      "The diff copies \(path), with any secrets, into the image of \(service.name)."
    }
  }

  private func sentences(about key: String, _ old: ComposeService?, _ new: ComposeService)
    -> [String]
  {
    let value = new.node[key]?.leaves.listed(max: 4) ?? "removed"
    switch key {
    case "volumes", "tmpfs": return mounts(old, new)
    case "ports": return ports(old, new)
    case "env_file" where new.node[key]?.leaves.contains(where: Self.leavesProject) != true:
      return []
    case "build" where isOrdinaryBuild(new): return []
    case _ where Self.ordinaryKeys.contains(key): return []
    case _ where Self.privilegeKeys.contains(key):
      return ["The diff changes the privileges of \(new.name) (\(key): \(value))."]
    default: return ["The diff changes the setting \(key) of \(new.name)."]
    }
  }

  private func mounts(_ old: ComposeService?, _ new: ComposeService) -> [String] {
    let former = old?.volumes ?? []
    let added = new.volumes.filter { mount in
      !former.contains { other in other.isSame(as: mount) && (mount.isReadOnly || !other.isReadOnly)
      }
    }
    let dropped = former.filter { mount in !new.volumes.contains(where: mount.isSame) }
    let gains: [String] = added.map { mount in
      "The diff gives \(new.name) \(mount.name) at \(mount.target)\(mount.isReadOnly ? "" : ", writable")."
    }
    return gains
      + dropped.map { mount in "The diff takes \(mount.name) at \(mount.target) from \(new.name)." }
  }

  private func ports(_ old: ComposeService?, _ new: ComposeService) -> [String] {
    func name(_ port: PortMapping) -> String {
      let published = port.published.map { range in "port \(range.lowerBound)" } ?? "a free port"
      return
        "port \(port.target.lowerBound) of \(new.name) on \(published) of \(port.hostAddress ?? "the host")"
    }
    let former = old?.ports.map(name) ?? []
    let added = new.ports.map(name).filter { port in !former.contains(port) }
    guard !added.isEmpty else { return ["The diff changes the published ports of \(new.name)."] }
    return added.map { port in "The diff publishes \(port)." }
  }

  /// The secret variables that a service gets by `${NAME}` or through a further env file.
  private func secrets(_ old: ComposeService?, _ new: ComposeService) -> [String] {
    func names(_ service: ComposeService?) -> Set<String> {
      var uses: [VariableUse] = []
      service?.node.collect(&uses)
      let variables: [String] = service?.environment.map(\.name) ?? []
      let fromShell: [String] = service?.unsetPassThroughs.map(\.value) ?? []
      return Set((uses.map(\.name) + variables + fromShell).filter(SecretName.isSecret))
    }
    let gained = names(new).subtracting(names(old)).sorted()
    return gained.isEmpty ? [] : ["The diff lets \(new.name) read \(gained.listed(max: 4))."]
  }

  private func isOrdinaryBuild(_ service: ComposeService) -> Bool {
    guard let node = service.node["build"], change.after.project.buildOptions(of: service) != nil
    else { return false }
    return Self.ordinaryBuildKeys.isSuperset(of: node.entries.map(\.key))
  }

  private static func leavesProject(_ leaf: String) -> Bool {
    let path = leaf.trimmingPrefix("path: ")
    return path.hasPrefix("/") || path.hasPrefix("~") || path.split(separator: "/").contains("..")
  }
}

extension VolumeMount {
  fileprivate func isSame(as other: VolumeMount) -> Bool {
    (kind, source, target) == (other.kind, other.source, other.target)
  }

  fileprivate var name: String {
    guard let source else { return kind == .tmpfs ? "a tmpfs" : "an anonymous volume" }
    return kind == .bind ? "the host path \(source)" : "the volume \(source)"
  }
}
