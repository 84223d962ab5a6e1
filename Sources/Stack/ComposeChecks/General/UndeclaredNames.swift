import ComposeFile
import Findings
import StackModel

/// Names that services use and that must be declared at the top level of the files.
extension StackChecks {
  var undeclaredNames: [Finding] {
    let project = stack.project
    guard !project.mayDeclareMore else { return [] }
    let volumes = project.volumes.map(\.name)
    let networks = project.networks.map(\.name) + ["default"]
    return stack.services.flatMap { service in
      service.volumes.compactMap { mount($0, service, volumes) }
        + service.networks.filter { !networks.contains($0.name) }.map { joined in
          missing(
            CheckRule("compose/network-undeclared"), "network", joined.name, networks, service,
            joined.origin)
        }
        + grants(service, project)
    }
  }

  private func mount(
    _ mount: VolumeMount, _ service: ComposeService, _ declared: [String]
  ) -> Finding? {
    if mount.kind == .anonymous, let letter = mount.target.first, letter.isLetter,
      mount.target.dropFirst().hasPrefix(":/")
    {
      return CheckRule("compose/volume-name-letter").finding(
        .error, service, "compose takes \(letter): for a Windows drive, not for a volume",
        proves: "The mount goes to \(mount.target), which is not a path in the container. Give the "
          + "volume a longer name.",
        at: [mount.origin.evidenceWithColumn(mount.target)], values: ["volume": [String(letter)]])
    }
    guard mount.kind == .volume, let name = mount.source, !declared.contains(name) else {
      return nil
    }
    var finding = missing(
      CheckRule("compose/volume-undeclared"), "volume", name, declared, service,
      mount.origin)
    if let near = Spelling.nearest(name, in: declared) {
      let ending = mount.isReadOnly ? ":ro" : ""
      finding.fixes = [
        SettingChange(
          service: service.name, path: "volumes", value: "\(near):\(mount.target)\(ending)")
      ]
    }
    return finding
  }

  private func grants(_ service: ComposeService, _ project: ComposeProject) -> [Finding] {
    let models = project.root["models"]?.entries.map(\.key) ?? []
    func undeclared(_ kind: String, _ used: [(String, SettingOrigin)], _ declared: [String])
      -> [Finding]
    {
      used.filter { name, _ in !declared.contains(name) }.map { name, origin in
        missing(CheckRule("compose/secret-undeclared"), kind, name, declared, service, origin)
      }
    }
    let secrets = service.secrets.map { ($0.source, $0.origin) }
    let configs = service.configs.map { ($0.source, $0.origin) }
    let keyed = service.node["models"]?.entries.map { ($0.key, $0.value.origin) } ?? []
    let listed = service.node["models"]?.texts.map { ($0.value, $0.origin) } ?? []
    return undeclared("secret", secrets, project.secrets.map(\.name))
      + undeclared("config", configs, project.configs.map(\.name))
      + undeclared("model", keyed + listed, models)
  }

  private func missing(
    _ rule: CheckRule, _ kind: String, _ name: String, _ declared: [String],
    _ service: ComposeService, _ origin: SettingOrigin
  ) -> Finding {
    let near = Spelling.nearest(name, in: declared.filter { $0 != "default" })
    return rule.finding(
      .error, service,
      "The \(kind) \(name) is not declared" + (near.map { "; did you mean \($0)?" } ?? ""),
      proves: "Compose refuses the whole file.",
      correction: (near.map { "Write \($0), or add" } ?? "Add")
        + " `\(name):` below `\(kind)s:` at the "
        + "left margin.",
      at: [origin.evidenceWithColumn(name)],
      values: [kind: [name], "wanted": near.map { [$0] } ?? []])
  }
}
