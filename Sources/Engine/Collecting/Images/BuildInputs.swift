import Basics
import Builds
import ComposeFile
package import Docker
package import Findings
import StackModel

/// The project files that the build of one container's service reads.
package struct BuildInputs {
  private let folder: ProjectFolder
  private let build: Build
  /// The services whose files name the image, with or without a container.
  package let servicesWithImage: [String]

  /// Nil if the Dockerfile or the context is no part of the project.
  package init?(of container: ContainerInspection, _ environment: [String: String]) {
    guard let files = LocalProjectFiles(ProjectLabels([container])) else { return nil }
    let project = ComposeProject(
      files: files.composeFiles, environment: environment,
      environmentFiles: files.environmentFiles, readFile: files.read)
    let folder = ProjectFolder(files.folder)
    guard let service = project[service: container.service],
      let build = project.buildOptions(of: service).flatMap(folder.build)
    else { return nil }
    self.folder = folder
    self.build = build
    servicesWithImage = project.services.filter { other in
      ImageTags.isSameName(other.image?.value ?? "", container.image)
    }.map(\.name)
  }

  /// False for a folder that is too large to list.
  package var isComplete: Bool { !folder.listing.unvisited.contains("") }

  package func files(savedAfter time: Timestamp) -> [String] {
    func isNewer(_ path: String) -> Bool { folder.timeOfSaving(path) ?? time > time }
    let recipe = [build.options.dockerfile, build.ignoreFile?.path].compactMap(\.self)
    let copied = folder.listing.files.filter { path in
      let isInContext = build.options.context.isEmpty || path.isWithin(build.options.context)
      return isInContext && isNewer(path) && (build.mountsContext || build.copies(path))
    }
    return (copied + recipe.filter(isNewer)).distinct()
  }
}
