import ComposeFile
package import Docker
package import Findings

/// The containers that are not what the project's files say.
extension Stack {
  /// Those that still run, although the files no longer have their service.
  package var orphans: [ContainerInspection] {
    // A file that could not be included may have the service.
    let isWhole =
      !project.services.isEmpty && !project.mayDeclareMore
      && project.warnings.allSatisfy { $0.kind != .reference }
    return comparable.filter { isWhole && $0.state.isRunning && service(named: $0.service) == nil }
  }

  /// A finding on each one with other settings, without their values, which may be secrets.
  ///
  /// Advice that is read off the file alone would be about a stack that does not run.
  package var outdatedContainers: [Finding] { comparable.compactMap(otherSettings) }

  package static let outdatedID: String = "compose/container-not-recreated"

  private var comparable: [ContainerInspection] {
    engine.inspections.values.filter { site.hasFiles && !$0.isOneOff }
  }

  private func otherSettings(of container: ContainerInspection) -> Finding? {
    let differences = PendingChanges(of: container, in: project).changes.filter { $0.origin != nil }
    guard !differences.isEmpty else { return nil }
    let paths = differences.map(\.path)
    let samples = differences.prefix(Finding.maxSamples).map { difference in
      Evidence(
        source: difference.origin?.file ?? "inspect.json", line: difference.origin?.line,
        text: "\(difference.path): the container "
          + (difference.old == nil ? "lacks it" : "has another value"))
    }
    return Finding(
      id: Self.outdatedID, kind: .container, severity: .warning,
      title: "The container's settings differ from the compose file",
      proves: "The file was changed and the container was not created again, or it was started "
        + "in another way: \(paths.joined(separator: ", ")).",
      subject: .service(container.service), count: paths.count, samples: samples,
      values: ["setting": paths])
  }
}
