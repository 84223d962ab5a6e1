import Basics

/// Paths as Docker cleans them: `..` never leads above the top.
package enum ImagePath {
  /// The path without `.`, `..` and outer slashes; empty for the top.
  package static func relative(_ path: String) -> String {
    var parts: [Substring] = []
    for part in path.split(separator: "/") where part != "." {
      if part == ".." { _ = parts.popLast() } else { parts.append(part) }
    }
    return parts.joined(separator: "/")
  }

  /// The absolute path; nil if it depends on an unknown variable or an unknown folder.
  package static func absolute(_ path: String, in folder: String?) -> String? {
    guard !path.contains("$"), let start = path.hasPrefix("/") ? "" : folder else { return nil }
    return "/" + relative(start + "/" + path)
  }

  /// What follows a folder in a path: empty for the folder itself, and nil outside of it.
  package static func remainder(of path: String, below folder: String) -> String? {
    if path == folder { return "" }
    let prefix = folder.isEmpty || folder.hasSuffix("/") ? folder : folder + "/"
    return path.hasPrefix(prefix) ? String(path.utf8.dropFirst(prefix.utf8.count)) : nil
  }

  package static func joined(_ folder: String, _ path: String) -> String {
    folder.isEmpty || path.isEmpty || folder == "/" ? folder + path : folder + "/" + path
  }

  /// The folder that holds a path.
  package static func parent(of path: String) -> String {
    path.folderPrefix == "/" ? "/" : String(path.folderPrefix.dropLast())
  }
}
