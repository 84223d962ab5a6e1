import ComposeFile
package import Docker
package import Findings

/// The image of a service that is built, and the files that go into it.
package struct ImageBuild: Sendable {
  let time: Timestamp
  let sources: [(path: String, saved: Timestamp)]

  package init(time: Timestamp, sources: [(path: String, saved: Timestamp)]) {
    (self.time, self.sources) = (time, sources)
  }
}

/// A container that is not what the project's files say.
package struct RunningMismatch: Sendable {
  package enum Kind: Sendable {
    /// A new container would have other settings.
    case edited([PendingChanges.Change])
    /// It still runs, and the files no longer have its service.
    case orphan
    /// These files of its build were saved after its image was built.
    case olderImage(sources: [String])
  }

  package let container: ContainerInspection
  package let kind: Kind

  /// The id of the findings on containers with other settings; one per service.
  package static let editedID: String = "compose/container-not-recreated"

  static func all(in stack: Stack, builds: [String: ImageBuild]) -> [RunningMismatch] {
    guard stack.site.hasFiles else { return [] }
    let project = stack.project
    // A file that could not be included may have the service.
    let isWhole = !project.services.isEmpty && project.warnings.allSatisfy { $0.kind != .reference }
    return stack.engine.inspections.values.filter { !$0.isOneOff }.flatMap { container -> [Self] in
      guard let written = project[service: container.service] else {
        return isWhole && container.state.isRunning
          ? [Self(container: container, kind: .orphan)] : []
      }
      let build = written.node["develop"] == nil ? builds[written.name] : nil
      let newer = build.map { build in build.sources.filter { $0.saved > build.time } } ?? []
      let changes = PendingChanges(of: container, in: project).changes
      let kinds: [Kind] =
        (changes.isEmpty ? [] : [.edited(changes)])
        + (newer.isEmpty ? [] : [.olderImage(sources: newer.map(\.path))])
      return kinds.map { Self(container: container, kind: $0) }
    }
  }

  /// The finding on its other settings, without their values, which may be secrets.
  ///
  /// Advice that is read off the file alone would be about a stack that does not run.
  package var finding: Finding? {
    guard case .edited(let changes) = kind else { return nil }
    let differences = changes.filter { $0.origin != nil }
    guard !differences.isEmpty else { return nil }
    let paths = differences.map(\.path)
    let samples = differences.prefix(Finding.maxSamples).map { difference in
      Evidence(
        source: difference.origin?.file ?? "inspect.json", line: difference.origin?.line,
        text: "\(difference.path): the container "
          + (difference.old == nil ? "lacks it" : "has another value"))
    }
    return Finding(
      id: Self.editedID, kind: .container, severity: .warning,
      title: "The container runs with other settings than the compose file says",
      proves: "The file was changed and the container was not created again, or it was started "
        + "in another way: \(paths.joined(separator: ", ")).",
      subject: .service(container.service), count: paths.count, samples: samples,
      values: ["setting": paths])
  }
}
