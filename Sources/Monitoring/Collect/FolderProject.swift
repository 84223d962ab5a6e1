package import Docker

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// Finds the compose project of a folder.
package enum FolderProject {
  /// The names under which compose looks for its file (`compose-go cli/options.go`).
  private static let files = [
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
  ]

  /// Whether `docker compose` without options would take a file of this folder.
  package static func isProject(_ folder: String) -> Bool { file(in: folder) != nil }

  /// The compose file that it would take, as a name in the folder.
  package static func file(in folder: String) -> String? {
    files.first { FileManager.default.isReadableFile(atPath: "\(folder)/\($0)") }
  }

  /// The project whose containers were started from the folder; nil where there is none.
  package static func name(of folder: String, _ listed: [ListedContainer]) -> String? {
    let resolvedFolder = resolved(folder)
    return listed.first { container in
      container.project != nil && container.folder.map(resolved) == resolvedFolder
    }?.project
  }

  private static func resolved(_ path: String) -> String {
    var text = URL(filePath: path).resolvingSymlinksInPath().path(percentEncoded: false)
    while text.count > 1, text.hasSuffix("/") { text.removeLast() }
    return text
  }
}
