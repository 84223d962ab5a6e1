import Compose
import Remedies

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// The files of a project's folder in which a remedy may find a wrong value, beside compose files.
enum EditableFiles {
  private static let maxPerMount = 32
  private static let maxEntries = 256
  private static let maxDepth = 2

  /// `env_file`s, and the configuration files and start scripts in mounted folders.
  static func paths(of project: ComposeProject, in folder: String) -> [String] {
    project.services.flatMap { service -> [String] in
      let start = (service.entrypoint?.value ?? []) + (service.command?.value ?? [])
      let scripts = Set(start.compactMap { $0.split(separator: "/").last.map(String.init) })
      let mounted = service.volumes.filter { $0.kind == .bind }.compactMap {
        $0.source.flatMap { ProjectPath.joined("", $0) }
      }.flatMap { source in
        files(below: source, in: folder, depth: 0) { name in
          // In a folder, JSON and XML are mostly data.
          ConfigurationFile.isOne(name) && !name.hasSuffix(".json") && !name.hasSuffix(".xml")
            || name.hasSuffix(".sh") && (scripts.contains(name) || name.contains("entrypoint"))
        }.prefix(maxPerMount)
      }
      return service.environmentFiles.compactMap { ProjectPath.joined("", $0.path) } + mounted
    }
  }

  private static func files(
    below path: String, in folder: String, depth: Int, where isWanted: (String) -> Bool
  ) -> [String] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/\(path)")) ?? []
    // A folder with that many entries holds data.
    guard names.count <= maxEntries else { return [] }
    return names.sorted().filter { !$0.hasPrefix(".") && $0 != "node_modules" }.flatMap { name in
      let place = "\(path)/\(name)"
      let attributes = try? FileManager.default.attributesOfItem(atPath: "\(folder)/\(place)")
      let type = attributes?[.type] as? FileAttributeType
      if type == .typeDirectory, depth + 1 < maxDepth {
        return files(below: place, in: folder, depth: depth + 1, where: isWanted)
      }
      return type == .typeRegular && isWanted(name) ? [place] : []
    }
  }
}
