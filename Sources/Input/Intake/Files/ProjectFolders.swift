package import Docker

/// Maps files to compose projects when the bundles of several projects are analysed together.
///
/// A file belongs to the project of the `docker inspect` output in its folder.
package struct ProjectFolders {
  private var folders: [(path: String, project: String)] = []

  /// Notes the containers that a file describes.
  package mutating func add(_ inspections: [ContainerInspection], at path: String) {
    let projects = Set(inspections.map(\.project))
    guard projects.count == 1, let project = inspections.first?.project,
      let slash = path.lastIndex(of: "/")
    else { return }
    folders.append((String(path[...slash]), project))
  }

  /// The project of a file; nil unless its parent folders name exactly one.
  package func project(of path: String) -> String? {
    let projects = Set(folders.filter { path.hasPrefix($0.path) }.map(\.project))
    return projects.count == 1 ? projects.first : nil
  }

  /// The service for a name in a file; `known` also resolves `PROJECT-SERVICE`.
  package func service(_ name: String, in path: String, _ known: (String) -> String?) -> String? {
    project(of: path).flatMap { known("\($0)-\(name)") } ?? known(name)
  }
}
