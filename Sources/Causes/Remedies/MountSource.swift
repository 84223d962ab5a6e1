import Findings

/// Finds the file or folder that a bind mount with an empty source was meant to have.
package enum MountSource {
  /// The only path with a similar name beside the source, or else with its name in another folder.
  ///
  /// `paths` are the project's files and folders that no service mounts.
  package static func intended(by source: String, among paths: Set<String>) -> String? {
    let (folder, name) = split(source)
    let others = paths.subtracting([source]).map(split)
    let siblings = others.filter { $0.folder == folder }.map(\.name).sorted()
    // `node1.conf` and `node2.conf` are two files, not one misspelt.
    if name.count >= 4, let near = Spelling.nearest(name, in: siblings),
      Spelling.distance(name.lowercased(), near.lowercased()) <= (name.count < 10 ? 1 : 2),
      near.filter(\.isNumber) == name.filter(\.isNumber)
    {
      return folder + near
    }
    let moved = others.filter { $0.name == name }
    return name.contains(".") && moved.count == 1 ? moved[0].folder + name : nil
  }

  private static func split(_ path: String) -> (folder: String, name: String) {
    let start = path.lastIndex(of: "/").map(path.index(after:)) ?? path.startIndex
    return (String(path[..<start]), String(path[start...]))
  }
}
