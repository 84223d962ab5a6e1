import Basics
import Builds
import LogStream
import Platform

/// Tells which paths of a project git ignores.
///
/// It asks git. Where git cannot answer, it reads the ignore files itself.
final class IgnoredFiles {
  /// What decides about the entries of one folder.
  private enum Source {
    /// The ignored paths from the project's folder; those of folders end with a slash.
    case git(Set<String>)
    case rules(GitIgnore)
    case ignoredFolder
  }

  private let root: String
  private let environment: [String: String]
  private var sources: [String: Source] = [:]
  private var remainingRepositories = 16

  private static let maxDepth = 32
  private static let listing = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard"]
  /// Before this version, a listing of folders omits the ignored files in untracked folders.
  private static let completeListingVersion = [2, 32]

  init(in root: String, _ environment: [String: String]) {
    self.root = root
    self.environment = environment
  }

  /// Whether git ignores a relative path, or a folder above it.
  func contains(_ path: String, isFolder: Bool) -> Bool {
    let folder = ImagePath.parent(of: path)
    return switch source(for: folder) {
    case .git(let ignored): ignored.contains(isFolder ? path + "/" : path)
    case .rules(let rules):
      rules.ignores(path.lastPathPart ?? "", in: ImagePath.joined(root, folder), isFolder: isFolder)
    case .ignoredFolder: true
    }
  }

  /// Whether git would ignore a file or a folder at a path that does not exist.
  ///
  /// The list of git has only existing paths, so the ignore files decide.
  func wouldContain(_ path: String) -> Bool {
    let names = path.split(separator: "/").map(String.init)
    guard !path.hasPrefix("/"), !names.contains(".."), names.count <= Self.maxDepth else {
      return false
    }
    var rules = rules(above: root, upTo: GitCheckout(at: root, environment)?.root ?? root)
    var folder = root
    for (index, name) in names.enumerated() {
      rules.add(Self.text(at: folder + "/.gitignore"), in: folder)
      if rules.ignores(name, in: folder, isFolder: true) { return true }
      if index == names.count - 1 { return rules.ignores(name, in: folder, isFolder: false) }
      folder = ImagePath.joined(folder, name)
    }
    return false
  }

  private func source(for folder: String) -> Source {
    if let known = sources[folder] { return known }
    guard !folder.hasPrefix("/"), folder.split(separator: "/").count <= Self.maxDepth,
      folder.isEmpty || !contains(folder, isFolder: true)
    else { return .ignoredFolder }
    let absolute = ImagePath.joined(root, folder)
    // The answer of git does not cover submodules and nested repositories.
    let isTop = folder.isEmpty || FileSystem.kind(of: absolute + "/.git") != nil
    var found = isTop ? source(atTop: folder) : source(for: ImagePath.parent(of: folder))
    if case .rules(var rules) = found {
      rules.add(Self.text(at: absolute + "/.gitignore"), in: absolute)
      found = .rules(rules)
    }
    sources[folder] = found
    return found
  }

  private func source(atTop folder: String) -> Source {
    let absolute = ImagePath.joined(root, folder)
    let checkout = GitCheckout(at: absolute, environment)
    remainingRepositories -= 1
    let paths = remainingRepositories < 0 ? nil : checkout.flatMap(Self.ignoredPaths)
    // A repository that ignores the whole project says nothing about its single files.
    guard let paths, !paths.contains("./") else {
      return .rules(rules(above: absolute, upTo: checkout?.root ?? absolute))
    }
    return .git(Set(paths.map { path in ImagePath.joined(folder, path) }))
  }

  /// Nil if git cannot answer.
  private static func ignoredPaths(in checkout: GitCheckout) -> [String]? {
    func paths(_ options: [String]) -> [String]? {
      checkout.output(of: listing + options, maxBytes: 4 << 20)?.split(separator: 0).map { path in
        String(decoding: path, as: UTF8.self)
      }
    }
    guard let outermost = paths(["--directory"]) else { return nil }
    let banner = String(
      decoding: checkout.output(of: ["version"], maxBytes: 256) ?? [], as: UTF8.self)
    let version = banner.split { character in !character.isNumber }.compactMap { part in Int(part) }
    guard version.lexicographicallyPrecedes(completeListingVersion) else { return outermost }
    return paths([]).map { files in outermost + files }
  }

  /// The user's global rules, and those of a repository above a folder.
  private func rules(above folder: String, upTo top: String) -> GitIgnore {
    var rules = GitIgnore()
    let settings =
      environment["XDG_CONFIG_HOME"] ?? environment["HOME"].map { home in home + "/.config" }
    if let settings { rules.add(Self.text(at: settings + "/git/ignore"), in: top) }
    rules.add(Self.text(at: top + "/.git/info/exclude"), in: top)
    var current = top
    for name in folder.dropFirst(top.count).split(separator: "/") {
      rules.add(Self.text(at: current + "/.gitignore"), in: current)
      current = ImagePath.joined(current, String(name))
    }
    return rules
  }

  private static func text(at path: String) -> String {
    guard FileSystem.kind(of: path) == .file,
      let bytes = try? DescriptorSource(path: path).bytes(limit: SourcePolicy.maxFileBytes)
    else { return "" }
    return String(decoding: SourceFolder.utf8(bytes), as: UTF8.self)
  }
}
