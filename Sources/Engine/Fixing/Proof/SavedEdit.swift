import Basics
import Docker
import Findings
import Intake

/// A file that was saved after a fault was seen, and whether one service runs with it.
package struct SavedEdit: Equatable, Sendable {
  package enum State: Sendable {
    case deployed, needsBuild, needsRecreation
    /// The container sees the file, and its program has not been started since.
    case mounted
  }

  let path: String
  let service: String
  package let state: State

  package var sentence: String {
    switch state {
    case .deployed: "\(path) is deployed in \(service)."
    case .needsBuild: "\(path) is not deployed: \(service) runs an image that was built before it."
    case .needsRecreation: "\(path) is not deployed in \(service), whose container is older."
    case .mounted: "\(path) is mounted in \(service), which needs a restart unless it has reloaded."
    }
  }

  static func all(
    since time: Timestamp, in workspace: Workspace?, _ containers: [ContainerInspection]
  )
    -> [SavedEdit]
  {
    let edits = containers.filter { container in !container.isOneOff }.flatMap {
      container -> [SavedEdit] in
      guard let known = workspace?.services[container.service] else { return [] }
      return known.files.filter { file in file.saved > time }.compactMap { file in
        state(of: file, in: container, known).map { state in
          SavedEdit(path: file.path, service: container.service, state: state)
        }
      }
    }
    return edits.distinct(by: \.sentence)
  }

  /// Nil for settings that leave this service as it is.
  private static func state(
    of file: Workspace.File, in container: ContainerInspection, _ known: Workspace.Service
  ) -> State? {
    func follows(_ time: Timestamp?) -> Bool { time.map { time in time >= file.saved } ?? false }
    switch file.role {
    case .settings:
      if follows(container.created) { return .deployed }
      return known.hasOtherSettings == false ? nil : .needsRecreation
    case .mounted:
      return follows(container.state.started) || file.isReloaded == true ? .deployed : .mounted
    case .built:
      return follows(known.imageTime) && !known.hasNewerImage ? .deployed : .needsBuild
    }
  }
}
