import Basics
import ComposeFile
import Findings
import StackModel

/// Errors that come from a setting which names the wrong folder or host, or has quotes.
extension WeaviateErrorSettings {
  var placeFindings: [Finding] { backupPaths + moduleHosts + quotedValues }

  /// Backups are looked for in the container, beside the one mount that is meant for them.
  private var backupPaths: [Finding] {
    let variable = "BACKUP_FILESYSTEM_PATH"
    return nodes(errors("request/backup-id-unknown")).compactMap { node -> Finding? in
      let mounts = node.service.volumes.filter { mount in
        [.volume, .bind].contains(mount.kind) && !node.dataPath.isWithin(mount.target)
          && (mount.target + (mount.source ?? "")).lowercased().contains("backup")
      }
      guard let path = node.setting(variable)?.text, node.service.mount(holding: path) == nil,
        mounts.count == 1
      else { return nil }
      var found = finding(
        "backup-path", node.service,
        "\(variable) is \(path), and the backups are mounted at \(mounts[0].target)",
        objects: [variable], fixes: [node.change(variable, to: mounts[0].target)])
      found.values["path"] = [path]
      found.values["mount"] = [mounts[0].target]
      return found
    }
  }

  /// The service that a collection's module should call instead of localhost.
  private var moduleHosts: [Finding] {
    guard let node = nodes(errors("request/provider-refuses")).first else { return [] }
    return errors("api/module-on-localhost").compactMap { local -> Finding? in
      guard let module = local.values["module"]?.first, let url = local.values["url"]?.first,
        let vendor = module.split(separator: "-").last
      else { return nil }
      let hosts = stack.services.filter { service in
        WeaviateNode(service) == nil
          && (service.imageReference?.name == String(vendor) || service.name == vendor)
      }
      guard hosts.count == 1, local.values["url"]?.count == 1 else { return nil }
      // The port in the URL may be the published one.
      let right = vendor == "ollama" ? "http://\(hosts[0].name):11434" : nil
      return right.map { right in
        var found = finding(
          "module-host", node.service, "\(module) calls \(url), and the stack has \(right)",
          objects: local.values["object"] ?? [])
        found.values["url"] = [right]
        return found
      }
    }
  }

  /// The variables of a node with quotes in their values, if it refuses to start over one of them.
  var quotedValues: [Finding] {
    errors("startup/config-invalid").compactMap { error -> Finding? in
      guard let name = error.subject?.name,
        let node = nodes([error]).first(where: { $0.service.name == name }),
        let quoted = errors(id: "compose/quotes-in-value").first(where: {
          $0.subject == error.subject
        })
      else { return nil }
      let variables = quoted.values["variable"] ?? []
      // The node prints a value with its quotes escaped.
      let reason = (error.values["reason"] ?? []).joined().filter { $0 != "\\" }
      let isRefused = variables.contains { variable in
        guard let value = node.service[environment: variable]?.value else { return false }
        return reason.contains(variable) || reason.contains("\"\(value)\"")
      }
      guard isRefused else { return nil }
      return finding(
        "quotes", node.service,
        "\(variables.joined(separator: ", ")) of \(name) have quotes in their values",
        objects: variables, fixes: quoted.fixes)
    }
  }
}
