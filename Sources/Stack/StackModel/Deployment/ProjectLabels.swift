import Basics
import Findings
package import ComposeFile
package import Docker

extension ContainerInspection {
  /// How compose made the container; nil if it did not.
  package var invocation: ComposeInvocation? { ComposeInvocation(labels: labels, container: name) }
}

/// What the labels of some containers say about their compose project.
package struct ProjectLabels {
  /// The project's name; nil without containers, and where they are of several projects.
  package let name: String?
  /// The invocation whose files are analysed: that with the most files, and of those the newest.
  package let invocation: ComposeInvocation?
  /// The number of containers of each service.
  private let counts: [String: Int]

  /// The profiles that the user named.
  private let namedProfiles: [String]

  /// Reads the labels; `planned` has the user's options, which stand in where there is no container.
  package init(_ inspections: [ContainerInspection], planned: ComposeInvocation? = nil) {
    namedProfiles = planned?.profiles ?? []
    if inspections.isEmpty, let project = planned?.project {
      (name, invocation, counts) = (project, planned, [:])
      return
    }
    let names = Set(inspections.compactMap(\.project))
    name = names.count == 1 ? names.first : nil
    let first = inspections.lazy.compactMap(\.project).first
    let own = inspections.filter { $0.project == first && !$0.isOneOff }
    func rank(_ container: ContainerInspection) -> (Int, Int64) {
      (container.invocation?.files.count ?? 0, container.created?.nanoseconds ?? 0)
    }
    invocation = own.max { rank($0) < rank($1) }?.invocation
    counts = Dictionary(grouping: own, by: \.service).mapValues(\.count)
  }

  /// The folder that the project was started in; empty where the labels name none.
  package var folder: String { invocation?.folder ?? "" }

  /// The profiles that were active, which no label names: one of each service with a container.
  package func profiles(in project: ComposeProject) -> [String] {
    let running = project.services.filter { counts[$0.name] != nil }
    return (namedProfiles + running.compactMap(\.profiles.first?.value)).distinct().sorted()
  }

  /// The services with more containers than the files say; fewer may be all that was selected.
  func scale(in project: ComposeProject?) -> [String: Int] {
    counts.filter { $0.value > project?[service: $0.key]?.replicas?.value ?? 1 }
  }

  /// Reads a project with the profiles that its containers show.
  package func project(
    files: [String], environment: [String: String] = [:], environmentFiles: [String]?,
    folder: String?, readFile: ComposeProject.FileReader
  ) -> ComposeProject {
    func read(_ profiles: [String]) -> ComposeProject {
      ComposeProject(
        files: files, environment: environment, profiles: profiles,
        environmentFiles: environmentFiles, folder: name ?? folder, readFile: readFile)
    }
    let project = read(namedProfiles)
    let isComplete = project.services.allSatisfy { $0.isActive || counts[$0.name] == nil }
    return isComplete ? project : read(profiles(in: project))
  }

  /// Finds some of the labelled files in a bundle or a copy of the project folder.
  ///
  /// - Returns: Their paths in the input; nil for one that is not there.
  package func paths(of files: [String], in copy: String, exists: (String) -> Bool) -> [String?] {
    let names = invocation?.bundleNames ?? [:]
    return files.map { file in [names[file] ?? file, file].map { copy + $0 }.first(where: exists) }
  }
}
