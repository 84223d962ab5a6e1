import Basics
import ComposeFile
import EvidenceFiles
import Platform

/// Tells the folder in which the user works from folders that anybody may have sent.
package enum CurrentProject {
  private static let maxManifestBytes = 1 << 20

  /// Whether a folder is the current one, or the nearest one above it with a compose file.
  ///
  /// An unpacked bundle is never the user's project.
  package static func isAt(_ folder: String) -> Bool {
    let (path, current) = (ReadableFolders.resolved(folder), ReadableFolders.resolved("."))
    let parts = current.split(separator: "/")
    let above = (0...parts.count).reversed().lazy.map { count in
      "/" + parts.prefix(count).joined(separator: "/")
    }
    return (path == current || path == above.first(where: hasComposeFile)) && !isBundle(path)
  }

  private static func hasComposeFile(_ folder: String) -> Bool {
    ProjectFiles.names.contains { name in FileSystem.kind(of: "\(folder)/\(name)") != nil }
  }

  private static func isBundle(_ folder: String) -> Bool {
    let file = try? FileDescriptor(reading: folder + "/manifest.json", isBlocking: false)
    let manifest = (try? file?.contents(limit: maxManifestBytes)) ?? []
    return manifest.contains("logtriage.collection".utf8)
  }
}

extension EvidenceFile {
  /// Whether it is a compose file, and no file in the folder of the current project.
  var isSendersComposeFile: Bool {
    kind == .composeFile
      && entry.plainFile.map { path in CurrentProject.isAt(path.folderPrefix) } != true
  }
}
