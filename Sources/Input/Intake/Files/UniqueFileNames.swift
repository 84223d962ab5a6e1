/// Makes file names unique across several input paths.
enum UniqueFileNames {
  /// Returns each name prefixed with as many folders of its root as make it unique.
  ///
  /// - Parameter files: For each file the path that the user named, and its name below that.
  /// - Returns: The names in the same order; equal ones only where the same file was named twice.
  static func of(_ files: [(root: String, name: String)]) -> [String] {
    var names = files.map(\.name)
    let parents = files.map { parts(above: $0.name, in: $0.root) }
    var depth = 0
    while depth < 64 {
      let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
      // All files of a root get the same prefix, so that a bundle is still recognised.
      let roots = Set(
        names.indices.filter { counts[names[$0], default: 0] > 1 }.map { files[$0].root })
      let alike = names.indices.filter { roots.contains(files[$0].root) }
      depth += 1
      var isLonger = false
      for index in alike where parents[index].count >= depth {
        isLonger = true
        names[index] = (parents[index].suffix(depth) + [files[index].name]).joined(separator: "/")
      }
      if !isLonger { break }
    }
    return names
  }

  /// The name of a file relative to a folder above the path that the user named; as it is where the
  /// path does not lie below the folder.
  static func below(_ folder: String, _ path: String, _ name: String) -> String {
    func parts(_ text: String) -> [String] {
      text.split(separator: "/").map(String.init).filter { $0 != "." }
    }
    let (above, whole) = (parts(folder), parts(path))
    guard path.hasPrefix("/") == folder.hasPrefix("/"), whole.starts(with: above) else {
      return name
    }
    let inner = Array(whole.dropFirst(above.count))
    let isItself = inner.last == name
    return (inner + (isItself ? [] : [name])).joined(separator: "/")
  }

  /// The folders of a root in front of a name; a file that is its own root is not one of them.
  private static func parts(above name: String, in root: String) -> [String] {
    var parts: [String] = root.split(separator: "/").map(String.init)
    parts.removeAll { part in part == "." || part == ".." }
    return parts.last == name ? Array(parts.dropLast()) : parts
  }
}
