import Basics
import BuiltInPatterns

/// The names of a project's files, as far as a bounded walk has seen them.
package struct ProjectListing: Codable, Equatable, Sendable {
  package enum Presence: Sendable {
    case file, folder, absent, unknown

    package var exists: Bool { self == .file || self == .folder }
  }

  /// Paths from the project's folder.
  package var files: [String]
  /// Those of the files that nobody may execute, among the scripts.
  package var nonExecutableScripts: [String] = []
  /// The links, and the folders that were not entered; empty text stands for the project's folder.
  package var unvisited: [String]
  /// The sources of `COPY` that do not exist and that git ignores; nil if there are none.
  package var ignoredSources: [String]?

  /// Some files of a project, which may have others.
  package init(someFiles: [String] = []) {
    files = someFiles
    unvisited = [""]
  }

  package func presence(of path: String) -> Presence {
    if files.contains(path) { return .file }
    let prefix = path + "/"
    let holdsEntry = [files, unvisited].joined().contains { entry in entry.hasPrefix(prefix) }
    if holdsEntry || unvisited.contains(path) || path.isEmpty { return .folder }
    let isUnseen = unvisited.contains { folder in folder.isEmpty || path.isWithin(folder) }
    return isUnseen ? .unknown : .absent
  }

  /// The file that is meant to be copied to a path, such as `.env.example` or `config.sample.yaml`.
  package func template(of path: String) -> String? {
    func words(of file: String) -> [String] {
      (file.lastPathPart ?? "").lowercased().split(whereSeparator: "._-".contains).map(String.init)
    }
    let wanted = words(of: path)
    let marks = BuiltInPatterns.words("project/template-words")
    return files.first { file in
      guard file.folderPrefix == path.folderPrefix, case let own = words(of: file), own != wanted
      else { return false }
      return own.filter { word in !marks.contains(word) } == wanted
    }
  }

  /// The same, or else a template in the folder above that has no copy there.
  package func template(near path: String) -> String? {
    if let own = template(of: path) { return own }
    guard path.contains("/"), let name = path.lastPathPart else { return nil }
    let above = ImagePath.joined(ImagePath.parent(of: ImagePath.parent(of: path)), name)
    return files.contains(above) ? nil : template(of: above)
  }

  /// The files below a folder, by their paths from there.
  package func files(below folder: String) -> [String] {
    files.compactMap { file in ImagePath.remainder(of: file, below: folder) }
  }
}
