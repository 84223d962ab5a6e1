package import ComposeFile
package import Docker

/// Which of several compose projects on one machine the analysis is about.
package enum HomeProject {
  /// The project that the compose file describes: the one with most of its services and images.
  ///
  /// Nil without a file, and where no project fits better than the others.
  package static func name(_ inspections: [ContainerInspection], _ project: ComposeProject?)
    -> String?
  {
    let projects = Set(inspections.compactMap(\.project))
    guard projects.count > 1 else { return projects.first }
    guard let project else { return nil }
    let images = Dictionary(project.services.map { ($0.name, $0.image?.value) }) { first, _ in first
    }
    var points: [String: Int] = [:]
    for container in inspections {
      guard let name = container.project, let image = images[container.service] else { continue }
      points[name, default: 0] += image == container.image ? 3 : 1
    }
    let best = points.values.max() ?? 0
    let leaders = points.filter { $0.value == best }.keys
    return leaders.count == 1 ? leaders.first : nil
  }
}
