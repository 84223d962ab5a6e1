import Basics
import ComposeFile
import Docker
import Live
import StackModel

/// Finds and reads mounted configuration where no local project folder holds it.
enum MountedSettings {
  private static let systemFolders: Set<Substring> = [
    "etc", "run", "proc", "sys", "dev", "usr", "lib",
  ]
  /// Each file of a remote engine costs a connection.
  private static let maxRemoteFiles = 24

  /// The sources of the bind mounts that hold settings, apart from the system's and hidden ones.
  ///
  /// They are those below one folder such as `/srv/shop`, so that their names in a bundle have no user name.
  static func sources(of containers: [ContainerInspection]) -> [String] {
    let sources = containers.flatMap(\.mounts).filter { mount in
      let (parts, target) = (mount.source.split(separator: "/"), mount.destination)
      return mount.type == "bind" && parts.count > 2 && !systemFolders.contains(parts[0])
        && !parts.contains { $0.hasPrefix(".") }
        && (ConfigurationFile.matches(target) || target.hasPrefix("/etc/")
          || target.contains("conf"))
    }.map(\.source).distinct().sorted()
    let groups = Dictionary(grouping: sources) { $0.split(separator: "/").prefix(2) }
    return groups.values.max { ($0.count, $0[0]) < ($1.count, $1[0]) } ?? []
  }

  /// Reads the mounted files of a project from its containers, and what compose reads as before.
  static func reader(
    of project: ComposeProject, _ containers: [ContainerInspection], _ program: DockerProgram,
    otherwise local: @escaping ComposeProject.FileReader
  ) -> ComposeProject.FileReader {
    let variables =
      project.environmentFiles + project.services.flatMap(\.environmentFiles).map(\.path)
    let ofCompose = Set((project.files + variables).compactMap { ProjectPath.joined("", $0) })
    var requests = 0
    return { path in
      if ofCompose.contains(path) { return local(path) }
      let files = InputFiles(paths: [path]) { $0 == path ? [] : nil }
      for container in containers where requests < maxRemoteFiles {
        let mounted = project[service: container.service].map { files.mounted(by: $0, in: project) }
        guard let target = mounted?.first(where: { $0.path == path })?.target else { continue }
        requests += 1
        return program.file(target, in: container.id)
      }
      return nil
    }
  }
}
