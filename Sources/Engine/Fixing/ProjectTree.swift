import Platform

/// The files below a project's folder on this machine.
struct ProjectTree {
  /// Absolute.
  let folder: String

  /// The path from the folder, without links; nil if it leads outside.
  ///
  /// The file need not exist.
  func projectPath(of path: String) -> String? {
    let absolute = path.hasPrefix("/") ? path : "\(folder)/\(path)"
    guard let top = FileSystem.resolved(allowingMissing: folder),
      let real = FileSystem.resolved(allowingMissing: absolute), real.hasPrefix(top + "/")
    else { return nil }
    return String(real.dropFirst(top.count + 1))
  }
}
