import Basics
import EvidenceFiles
import Findings

/// Tells the files of the compose project from evidence.
extension EvidenceIntake {
  /// Puts env files that the user named beside a bundle where compose had them.
  mutating func placeEnvironmentFiles(among named: [String]) {
    let places = ProjectEnvironmentFiles.places(of: named, in: self)
    for (index, file) in files.enumerated() {
      if let place = places[file.path] { files[index].entry.path = place }
    }
  }

  /// Classifies the env files and the mounted files of the project, whose names prove nothing.
  mutating func markProjectFiles() {
    // Of a mounted folder, `collect` takes nothing but configuration.
    let isCollected = !files(.workspace).isEmpty
    let own = EvidenceReader(self).projectFiles.filter { file in
      let isEvidence =
        !file.name.contains("/") || ["logs", "api"].contains(where: file.name.isWithin)
      return file.isConfiguration || isCollected && file.role == .inMountedFolder && !isEvidence
    }
    let byPath = Dictionary(own.map { ($0.path, $0) }) { first, _ in first }
    for (index, file) in files.enumerated() {
      guard let known = byPath[file.path] else { continue }
      files[index].projectFile = known
      switch (known.role, file.kind) {
      case (.environment, .other), (.environment, .empty), (.environment, .log):
        files[index].kind = .environmentFile
        refused.removeAll { $0.path == file.path }
      case (_, .log) where file.container == nil && file.piece == nil:
        files[index].kind = .other(why: EvidenceKind.mounted)
        refused.append(
          Self.unused(file.path, "other", EvidenceKind.mounted, bytes: file.entry.size))
      default: break
      }
    }
  }

  /// The compose files, env files and mounted configuration files, with their bytes.
  package var projectTexts: [(file: ProjectFile, bytes: [UInt8])] {
    files.compactMap { file in
      guard let known = file.projectFile, let (bytes, isCut) = try? file.contents(limit: 256 << 10),
        !isCut, !bytes.contains(0)
      else { return nil }
      return (known, bytes)
    }
  }
}
