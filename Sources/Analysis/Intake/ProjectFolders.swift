import Docker

/// Bundles of several compose projects that lie side by side: a file belongs to the project of the
/// `docker inspect` in its bundle's folder, since their services may be called alike.
package struct ProjectFolders {
  private var folders: [(path: String, project: String)] = []

  /// Notes the containers that a file describes.
  mutating func add(_ inspections: [ContainerInspection], at path: String) {
    let projects = Set(inspections.map(\.project))
    guard projects.count == 1, let project = inspections.first?.project,
      let slash = path.lastIndex(of: "/")
    else { return }
    folders.append((String(path[...slash]), project))
  }

  /// Nil unless the folders above a file name one project.
  func project(of path: String) -> String? {
    let projects = Set(folders.filter { path.hasPrefix($0.path) }.map(\.project))
    return projects.count == 1 ? projects.first : nil
  }

  /// The service that a name in a file stands for; `known` knows `PROJECT-SERVICE` too.
  func service(_ name: String, in path: String, _ known: (String) -> String?) -> String? {
    project(of: path).flatMap { known("\($0)-\(name)") } ?? known(name)
  }
}
