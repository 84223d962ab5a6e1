import Diagnosis
import Docker
import Findings
import ReportModel

/// Finds what changed shortly before the root of each incident began to fail.
struct RecentChanges {
  let stack: ObservedStack

  /// A file's time alone, a new image or a new container is a hint for this many seconds.
  private static let recent = 1800.0
  /// Changed lines may wait for the next start, so they count for longer.
  private static let recentLines = 7 * 86_400.0
  private static let maxFiles = 2
  /// Files that were saved within this many seconds belong to one change.
  private static let sameEdit = 20
  /// Files that were saved within this many seconds of each other were copied, and not edited.
  private static let copyTime = 2.0

  func all(in report: TriageReport) -> [RecentChange] {
    report.assessment.incidents.prefix(16).flatMap { incident -> [RecentChange] in
      let service = incident.root
      guard let container = stack.container(of: service),
        let onset = incident.since ?? stack.lastError(of: service)
      else { return [] }
      let failures = [onset, stack.lastError(of: service)].compactMap { $0 }
      let code = report.code.first { $0.service == service }?.file
      let files = files(of: container, before: failures, code: code)
      return files.isEmpty ? renewal(of: container, before: onset).map { [$0] } ?? [] : files
    }
  }

  /// The saved files that the container has got.
  private func files(of container: ContainerInspection, before failures: [Timestamp], code: String?)
    -> [RecentChange]
  {
    guard let known = stack.workspace?.services[container.service] else { return [] }
    let changes = known.files.compactMap { file -> RecentChange? in
      let taken: Timestamp? =
        switch file.role {
        case .settings: container.created
        case .built: known.imageTime
        case .mounted: failures.last
        }
      guard let taken, file.saved <= taken,
        let failure = failures.first(where: { $0 >= file.saved })
      else { return nil }
      let seconds = failure.seconds(since: file.saved)
      let isRecent =
        file.lines.map { !$0.isEmpty && seconds <= Self.recentLines }
        ?? (seconds <= Self.recent && isEdited(file, among: known.files, isCode: file.path == code))
      guard isRecent else { return nil }
      var change = RecentChange(
        service: container.service, kind: .file, name: file.path, time: file.saved,
        secondsBefore: Int(seconds))
      (change.lines, change.commit) = (file.lines ?? [], file.commit)
      return change
    }
    // What was saved long before the newest change has probably worked since.
    let limit = (changes.first?.secondsBefore ?? 0) + Self.sameEdit
    return Array(changes.filter { $0.secondsBefore <= limit }.prefix(Self.maxFiles))
  }

  /// Whether a file is newer than the checkout, in which all files have the same time.
  private func isEdited(_ file: Workspace.File, among files: [Workspace.File], isCode: Bool) -> Bool
  {
    isCode || files.contains { file.saved.seconds(since: $0.saved) > Self.copyTime }
  }

  /// The new image or container, where the events show that the service had another before.
  private func renewal(of container: ContainerInspection, before onset: Timestamp) -> RecentChange?
  {
    let earlier = stack.evidence.engine.events.values.last { event in
      event.action == "destroy" && event.service == container.service
        && event.project == container.project && event.container != container.id
    }
    guard let earlier, let created = container.created,
      (0...Self.recent).contains(onset.seconds(since: created))
    else { return nil }
    let built = stack.workspace?.services[container.service]?.imageTime
    let isFresh = built.map { (0...Self.recent).contains(created.seconds(since: $0)) } ?? false
    let isRenamed =
      !earlier.image.isEmpty && !earlier.image.hasPrefix("sha256:")
      && earlier.image != container.image
    // Without the ids of both images, only a recent build suggests that they differ.
    let ids = [earlier.composeImageID, container.labels[ContainerEvent.imageLabel]].compactMap {
      $0
    }
    let isNewImage = isRenamed || (ids.count == 2 ? ids[0] != ids[1] : isFresh)
    return RecentChange(
      service: container.service, kind: isNewImage ? .image : .container,
      name: isNewImage
        ? container.image + (isRenamed ? " (before: \(earlier.image))" : "") : container.name,
      time: created, secondsBefore: Int(onset.seconds(since: created)))
  }
}
