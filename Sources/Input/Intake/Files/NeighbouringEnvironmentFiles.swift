import StackModel
import Basics
import Docker
import Platform

/// The files of `--env-file` that a bundle lacks and that lie beside it.
///
/// A stranger's bundle can name any file. One is used only if the bundle's containers have each of
/// its values already, so that a report cannot disclose anything of it.
package enum NeighbouringEnvironmentFiles {
  private static let maxBytes = 64 << 10
  /// The characters between the parts of an address or a list, which variables are often joined by.
  private static let separators = Set(":/@?&=,; ".utf8)

  /// The paths of such files in the folder that holds a bundle.
  package static func paths(beside bundle: String, in intake: EvidenceIntake) -> [String] {
    let present = Set(intake.files.compactMap(\.path.lastPathPart))
    let missing = (EvidenceReader(intake).labels.invocation?.environmentFiles ?? [])
      .compactMap(ProjectEnvironmentFiles.distinctName).filter { !present.contains($0) }
    guard !missing.isEmpty, let folder = FileSystem.resolved(bundle)?.folderPrefix else {
      return []
    }
    let known = values(of: intake.containers)
    return missing.distinct().map { folder + $0 }.filter { path in
      lines(at: path)?.allSatisfy { isAssignment($0, of: known) } ?? false
    }
  }

  /// The values of the containers' variables, and their parts.
  private static func values(of containers: [ContainerInspection]) -> Set<Substring> {
    let whole = containers.flatMap(\.assignments).map(\.value)
    let parts = whole.flatMap { $0.utf8.split(whereSeparator: separators.contains) }
    return Set(whole.map { $0[...] } + parts.map(Substring.init) + [""])
  }

  /// The lines of a small regular file that are not empty; nil for anything else.
  private static func lines(at path: String) -> [Substring]? {
    guard FileSystem.kind(of: path, followsLinks: false) == .file,
      let bytes = try? FileDescriptor(reading: path).contents(limit: maxBytes + 1),
      (1...maxBytes).contains(bytes.count)
    else { return nil }
    return String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
  }

  /// Whether a line is `NAME=VALUE` with a known value; a comment may hold anything, so it is not.
  private static func isAssignment(_ line: Substring, of known: Set<Substring>) -> Bool {
    guard let match = line.wholeMatch(of: #/(?:export )?[A-Z_][A-Z0-9_]*=(["']?)(.*)\1/#) else {
      return false
    }
    return known.contains(match.output.2)
  }
}
