import Basics
import Essentials
package import Intake
package import StackModel
import EvidenceFiles
import LogStream

/// The files of a compose project on this machine, under the names that a bundle gives them.
package struct LocalProjectFiles {
  /// The project folder, with a closing slash; empty for the current folder.
  package let folder: String
  package let composeFiles: [String]
  /// Nil for `.env`.
  package let environmentFiles: [String]?
  /// The real path of each of those files.
  private let paths: [String: String]
  /// The folders outside of which no file is read.
  package var limit = ReadableFolders([:])

  /// The files that the containers were made from; nil unless all are on this machine.
  package init?(_ labels: ProjectLabels) {
    guard let invocation = labels.invocation, let first = invocation.files.first,
      invocation.files.allSatisfy({
        FileManager.default.isReadableFile(atPath: invocation.absolute($0))
      })
    else { return nil }
    let names = invocation.bundleNames
    folder = invocation.folder.isEmpty ? first.folderPrefix : invocation.folder + "/"
    composeFiles = invocation.files.compactMap { names[$0] }
    environmentFiles = invocation.environmentFiles?.compactMap { names[$0] }
    paths = Dictionary(names.map { ($0.value, invocation.absolute($0.key)) }) { first, _ in first }
  }

  /// The files that the user named; nil for none.
  package init?(named files: [String], _ labels: ProjectLabels) {
    guard let folder = files.first?.folderPrefix else { return nil }
    let labelled = LocalProjectFiles(labels)
    self.folder = folder
    composeFiles = files.map { String($0.trimmingPrefix(folder)) }
    environmentFiles = labelled?.environmentFiles
    paths = labelled?.paths.filter { labelled?.environmentFiles?.contains($0.key) == true } ?? [:]
  }

  /// The files of a folder without a compose file.
  init(folder: String, limit: ReadableFolders) {
    (self.folder, self.limit) = (folder, limit)
    (composeFiles, environmentFiles, paths) = ([], nil, [:])
  }

  /// Whether a file exists, and the user has no permission to read it.
  static func isDenied(_ path: String) -> Bool {
    FileManager.default.fileExists(atPath: path)
      && !FileManager.default.isReadableFile(atPath: path)
  }

  func path(_ name: String) -> String {
    paths[name] ?? (name.hasPrefix("/") ? name : folder + name)
  }

  package func read(_ name: String) -> [UInt8]? { read(name, maxBytes: 4 << 20) }

  func read(_ name: String, maxBytes: Int) -> [UInt8]? {
    let path = path(name)
    guard limit.contains(path) else { return nil }
    return (try? DescriptorSource(path: path).bytes(limit: maxBytes)).map(PlainText.utf8)
  }
}
