import ComposeFile
import Docker
import ReportModel

/// The settings of a stack, in the form used to compare two bundles.
enum StackSettings {
  /// What the compose file sets for active services.
  static func written(_ project: ComposeProject) -> [ComparedRun.Setting] {
    project.services.filter(\.isActive).flatMap { service in
      service.settings.map { setting in
        ComparedRun.Setting(
          service: service.name, path: setting.path, value: setting.value,
          origin: "\(setting.origin)")
      }
    }
  }

  /// The settings of the containers, from `docker inspect`.
  static func running(_ containers: [ContainerInspection]) -> [ComparedRun.Setting] {
    containers.flatMap { container in
      var settings = [
        ("image", container.image), ("restart", container.restartPolicy), ("user", container.user),
        ("network_mode", container.networkMode),
        ("command", container.command.joined(separator: " ")),
      ]
      settings += container.assignments.map { ("environment.\($0.name)", $0.value) }
      settings += container.mounts.map { ("volumes.\($0.destination)", $0.identity) }
      return settings.map { path, value in
        ComparedRun.Setting(
          service: container.service, path: path, value: value, origin: "docker inspect")
      }
    }
  }
}
