/// Paths as text; nothing here looks at the file system.
extension StringProtocol {
  /// `b` of `a/b` and of `a/b/`; nil where there are only slashes.
  package var lastPathPart: String? { split(separator: "/").last.map { String($0) } }

  /// The path up to and including its last slash; empty without one.
  package var folderPrefix: String { lastIndex(of: "/").map { String(self[...$0]) } ?? "" }
}

extension String {
  /// Whether the path is a folder or lies below it; the folder has no slash at its end.
  package func isWithin(_ folder: String) -> Bool { self == folder || hasPrefix(folder + "/") }
}
