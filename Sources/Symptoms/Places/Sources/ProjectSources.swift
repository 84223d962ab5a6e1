import Basics
import BuiltInPatterns
import Platform

/// The text files of a project in which an error is looked up; each is read once.
package final class ProjectSources {
  /// The files of the failing service first.
  package let paths: [String]
  /// The folders and files from which the failing service is made; nil if that is not known.
  package var scope: [String]?
  /// Whether a limit has kept some files from a search.
  package var isPartial: Bool = false

  private let read: (String) -> String?
  private var texts: [String: String?] = [:]
  private var splitTexts: [String: [String]] = [:]
  private lazy var byName: [String: [String]] = Dictionary(grouping: paths) { path in
    path.lastPathPart ?? path
  }

  private static let maxSearchedBytes = 24 << 20
  private static let testPatterns = BuiltInPatterns.sourceWords("tests")

  package init(paths: [String], read: @escaping (String) -> String?) {
    self.paths = paths
    self.read = read
  }

  package func text(of path: String) -> String? {
    if let known = texts[path] { return known }
    let text = read(path)
    texts[path] = .some(text)
    return text
  }

  /// The lines of a file without their ends; empty for a file that may not be read.
  package func lines(of path: String) -> [String] {
    if let known = splitTexts[path] { return known }
    var lines = (text(of: path) ?? "").lines(containing: "", limit: .max).map { line in
      line.text.utf8.last == 0x0D ? String(line.text.dropLast()) : line.text
    }
    if lines.last?.isEmpty == true { lines.removeLast() }
    splitTexts[path] = lines
    return lines
  }

  /// A line by its number from 1.
  package func line(_ number: Int, of path: String) -> String? {
    number > 0 ? lines(of: path).dropFirst(number - 1).first : nil
  }

  /// The first files, as many as a search has time for.
  private(set) lazy var searched: [(path: String, text: String)] = {
    var files: [(path: String, text: String)] = []
    var size = 0
    for path in paths where size <= Self.maxSearchedBytes {
      guard let text = text(of: path) else { continue }
      size += text.utf8.count
      files.append((path, text))
    }
    if size > Self.maxSearchedBytes { isPartial = true }
    return files
  }()

  package func isInScope(_ path: String) -> Bool {
    scope?.contains { folder in folder.isEmpty || path.isWithin(folder) } ?? true
  }

  package static func isTest(_ path: String) -> Bool {
    let rooted = "/" + path
    return testPatterns.contains { pattern in rooted.matches(glob: pattern, crossesFolders: true) }
  }

  /// The file that a path of a container or a build means, and how many of its last parts agree.
  ///
  /// Nil where two files fit equally. The path itself is never opened.
  package func file(at logged: String) -> (path: String, depth: Int)? {
    let wanted = logged.split(separator: "/").reversed()
    let ranked = (byName[logged.lastPathPart ?? ""] ?? []).map { path in
      let parts = path.split(separator: "/")
      let depth = zip(parts.reversed(), wanted).prefix { one, other in one == other }.count
      return (path: path, depth: depth, rank: (isInScope(path) ? 1 : 0, depth, -parts.count))
    }
    guard let best = ranked.max(by: { one, other in one.rank < other.rank }),
      ranked.count(where: { file in file.rank == best.rank }) == 1
    else { return nil }
    return (best.path, best.depth)
  }
}
