package import Basics
import Platform

/// The sources of patterns: the built-in ones or their replacement, and added folders.
package struct PatternSources: Sendable {
  /// The folder that replaces the built-in patterns, if any.
  package let replacement: String?
  /// The added folders; later ones override earlier ones.
  package let added: [String]
  /// The `.logtriage` folders of the user's own project.
  package private(set) var ofProject: [String] = []
  /// The `.logtriage` folders that come with any other input; `folders` leaves them out.
  package private(set) var ofSender: [String] = []

  /// The name of the folder in which a project keeps its own rules.
  package static let projectFolder = ".logtriage"

  /// Resolves the sources from the user's settings.
  ///
  /// - Parameters:
  ///   - named: The value of `LOGTRIAGE_PATTERNS`.
  ///   - folders: The folders that the command line adds.
  ///   - executable: The path of the running program, links resolved. A folder
  ///     `../share/logtriage/Patterns` beside it is added, too.
  /// - Throws: `Missing` when the named folder is not there.
  package init(
    named: String?, adding folders: [String] = [], executable: String? = Machine.executablePath
  ) throws(InvalidRequest) {
    if let named, !named.isEmpty {
      guard PatternFolder.isFolder(named) == true else {
        throw InvalidRequest(
          "no Patterns folder at \(named), which LOGTRIAGE_PATTERNS names; "
            + "correct it, or unset it to use the built-in patterns")
      }
      replacement = named
      added = folders
    } else {
      replacement = nil
      let installed = executable.map { Self.folder(of: $0) + "/../share/logtriage/Patterns" }
      added = [installed].compactMap { $0 }.filter { PatternFolder.isFolder($0) == true } + folders
    }
  }

  /// Adds the `.logtriage` folders in or beside some inputs.
  ///
  /// `isOwn` says whether a folder is the user's project. If none of the inputs' is, the current
  /// folder's rules are added too, so that a sender cannot displace them.
  package mutating func addProjectFolders(
    of inputs: [String], isOwn: (String) -> Bool, where isAllowed: (String) -> Bool = { _ in true }
  ) {
    func found(_ folders: [String]) -> [String] {
      let paths = folders.map { $0 == "." ? "" : $0.hasSuffix("/") ? $0 : $0 + "/" }
        .map { $0 + Self.projectFolder }
      return Set(paths).filter { PatternFolder.isFolder($0) == true && isAllowed($0) }.sorted()
    }
    let beside = found(inputs.map { PatternFolder.isFolder($0) == true ? $0 : Self.folder(of: $0) })
    let hasOwn = beside.map(Self.folder).contains(where: isOwn)
    // A folder that the user names is trusted.
    let named = Set(added.compactMap(FileSystem.resolved(_:)))
    let all = (beside + (hasOwn ? [] : found(["."]))).distinct(by: FileSystem.resolved(_:))
      .filter { !named.contains(FileSystem.resolved($0) ?? $0) }
    ofProject = all.filter { isOwn(Self.folder(of: $0)) }
    ofSender = all.filter { !ofProject.contains($0) }
  }

  /// The same sources, with the sender's folders read like the project's.
  package var includingSender: PatternSources {
    var sources = self
    (sources.ofProject, sources.ofSender) = (ofProject + ofSender, [])
    return sources
  }

  /// Whether these are the built-in patterns and nothing else.
  package var isBuiltIn: Bool { replacement == nil && added.isEmpty && ofProject.isEmpty }

  /// Reads all folders, in order of increasing precedence.
  package var folders: [PatternFolder] {
    [replacement.map { PatternFolder($0) } ?? .builtIn] + added.map { PatternFolder($0) }
      + ofProject.map { PatternFolder($0, isOfProject: true) }
  }

  private static func folder(of path: String) -> String {
    path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
  }
}
