import Builds
package import ComposeFile
import Platform
package import StackModel

extension ProjectListing {
  private static let maxEntries = 5000
  /// A folder with more entries holds data.
  private static let maxEntriesOfFolder = 500
  /// The names of what users store are none of a bundle's business.
  private static let dataFolders: Set<String> = [
    "data", "uploads", "media", "storage", "backup", "backups", "volumes", "secrets",
  ]

  /// Lists a folder from its top down.
  ///
  /// It follows no link, and enters no hidden or generated folder.
  init(walking root: String) {
    self.init()
    var waiting = unvisited[...]
    unvisited = []
    var remaining = Self.maxEntries
    while remaining > 0, let folder = waiting.popFirst() {
      let names =
        (try? FileSystem.names(in: "\(root)/\(folder)", limit: Self.maxEntriesOfFolder)) ?? []
      // An empty folder may be a submodule that is not checked out.
      guard (1..<Self.maxEntriesOfFolder).contains(names.count) else {
        unvisited.append(folder)
        continue
      }
      remaining -= names.count
      for name in names.sorted() {
        let path = ImagePath.joined(folder, name)
        let metadata = try? FileMetadata(path: "\(root)/\(path)", followsLinks: false)
        let isSkipped =
          name.hasPrefix(".") || ProjectFolder.generated.contains(name)
          || Self.dataFolders.contains(name)
        if let metadata, metadata.kind == .file {
          files.append(path)
          if metadata.mode & 0o111 == 0, ImageState.isScriptName(path) {
            nonExecutableScripts.append(path)
          }
        } else if metadata?.kind == .folder, !isSkipped {
          waiting.append(path)
        } else {
          unvisited.append(path)
        }
      }
    }
    unvisited += waiting
  }
}

extension InputFiles {
  /// Lists the folder of a project, if its compose file is there and names a build.
  package mutating func addListing(of project: ComposeProject, in folder: String) {
    guard project.services.contains(where: { service in service.build != nil }),
      project.mainFiles.allSatisfy({ file in FileSystem.kind(of: "\(folder)/\(file)") == .file })
    else { return }
    listing = ProjectListing(walking: folder)
  }
}
