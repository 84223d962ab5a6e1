import Analysis
import Basics
import ComposeFile
package import Diagnosis
import Docker
import Live
import Remedies
import StackModel

/// Asks the engine and compose what a remedy's new containers would change or lose besides the
/// fault.
///
/// It changes nothing.
package struct RepairReview {
  private let site: ProjectSite
  /// Whether a check that does not end in time is an obstacle, as it must be before a change.
  private let isStrict: Bool

  private static let maxCheckedFiles = 24
  private static let maxListedFiles = 3
  /// Some storage drivers compare every file of the image.
  private var seconds: Double { isStrict ? 180 : 5 }

  package init(_ site: ProjectSite, isStrict: Bool) {
    self.site = site
    self.isStrict = isStrict
  }

  /// The remedies with the obstacles that the running stack shows.
  ///
  /// Compose's answer on other changes replaces what was derived from the files, which do not tell
  /// the variables of the shell.
  package func reviewed(_ remedies: [Remedy]) -> [Remedy] {
    var changes: [String: Remedy.Obstacle?] = [:]
    var losses: [String: [Remedy.Obstacle]] = [:]
    return remedies.map { remedy in
      var remedy = remedy
      let saved = remedy.operations.filter(\.savesData).map(\.service.service)
      let renewing = remedy.operations.filter { $0.recreates || $0.action == .update }
      for operation in renewing.distinct(by: \.service.service) {
        let name = operation.service.service
        let containers = site.containers.filter { $0.service == name }
        guard !containers.isEmpty else {
          remedy.obstacles += operation.recreates ? unseen(operation) : []
          continue
        }
        let change = changes[name] ?? otherChanges(of: containers, operation)
        changes[name] = change
        if !remedy.appliesUsersEdits {
          remedy.obstacles.removeAll { $0.service == name && $0.kind == .otherChanges }
          remedy.obstacles += [change].compactMap { $0 }
        }
        guard operation.recreates || change != nil, !saved.contains(name),
          !remedy.obstacles.contains(where: { $0.service == name && $0.kind == .unsavedData })
        else { continue }
        let lost = losses[name] ?? containers.compactMap { unsavedData(in: $0, operation) }
        losses[name] = lost
        remedy.obstacles += lost
      }
      return remedy
    }
  }

  /// The obstacles for a service whose containers exist, and were not among those analysed.
  private func unseen(_ operation: ContainerOperation) -> [Remedy.Obstacle] {
    let name = operation.service.service
    let ids = site.output(
      of: compose(operation) + ["ps", "--all", "--quiet", name], seconds: seconds)
    guard ids?.isEmpty != true else { return [] }
    let warning =
      "\(name) would be recreated too, and was not checked; name the whole project, \(site.name)."
    return [.otherChanges, .unsavedData].map { Remedy.Obstacle($0, service: name, warning) }
  }

  // MARK: Other changes

  private func compose(_ operation: ContainerOperation) -> [String] {
    ["compose"] + (operation.invocation?.options(isAbsolute: true) ?? [])
  }

  /// The project as compose resolves it with the variables of this shell.
  private func resolvedProject(_ operation: ContainerOperation) -> ComposeProject? {
    site.output(of: compose(operation) + ["config"], seconds: seconds).map { text in
      ComposeProject(files: ["config"], profiles: ["*"]) { $0 == "config" ? text : nil }
    }
  }

  private func otherChanges(of containers: [ContainerInspection], _ operation: ContainerOperation)
    -> Remedy.Obstacle?
  {
    let (container, name) = (containers[0], operation.service.service)
    let project = resolvedProject(operation)
    let known = RunningContainer(container, written: nil)
    var others = PendingChanges(of: known, in: project ?? ComposeProject { _ in nil })
    let isSame = isUnchanged(containers, operation)
    if isSame == true {
      // The hash covers the name that a service calls a volume by, not the volume behind it.
      others.changes.removeAll { !$0.isOfVolume }
    } else if let written = project?[service: name] {
      others.changes += removedVariables(container, written)
    }
    others.changes += newImage(of: containers, operation).map { [$0] } ?? []
    if let obstacle = others.obstacle { return obstacle }
    guard isSame == false || isSame == nil && isStrict else { return nil }
    let warning =
      isSame == false && operation.invocation?.program == .compose
      ? "A new container of \(name) would also get other settings: by compose, its files or "
        + "variables have changed since it was made."
      : "Compose cannot prove that a new container of \(name) would differ by the repair alone."
    return Remedy.Obstacle(.otherChanges, service: name, warning)
  }

  /// Whether the unedited project gives these containers; nil if compose does not say.
  private func isUnchanged(_ containers: [ContainerInspection], _ operation: ContainerOperation)
    -> Bool?
  {
    let name = operation.service.service
    // The hash that compose prints differs from the label where a service shares a namespace, and
    // says nothing about changed networks. A dry run decides those cases.
    var trial = operation
    trial.action = .recreate(.same)
    if operation.invocation?.program != .podman,
      let call = ContainerOperation.calls(of: [trial], isAbsolute: true)?.first
    {
      let result = site.run(["compose", "--dry-run"] + call.dropFirst(), seconds: seconds)
      let words = String(decoding: result.output, as: UTF8.self).split(
        whereSeparator: \.isWhitespace)
      if result.status == 0, words.contains(containers[0].name[...]) {
        return Set(words).isDisjoint(with: ["Recreate", "Creating", "Removing"])
      }
    }
    guard
      let line = site.output(
        of: compose(operation) + ["config", "--hash", name], seconds: seconds),
      let hash = String(decoding: line, as: UTF8.self).split(whereSeparator: \.isWhitespace).last
    else { return nil }
    return containers.allSatisfy { $0.labels["com.docker.compose.config-hash"] == String(hash) }
  }

  /// The lines that a template makes of an image; nil if the engine does not have it.
  private func image(_ name: String, _ template: String) -> [String]? {
    guard ShellWord.quoted(name) != nil else { return nil }
    return site.output(of: ["image", "inspect", "--format", template, name], seconds: seconds).map {
      String(decoding: $0, as: UTF8.self).split(separator: "\n").map(String.init)
    }
  }

  /// The variables that the container has from neither its image nor the present files.
  private func removedVariables(_ container: ContainerInspection, _ written: ComposeService)
    -> [PendingChanges.Change]
  {
    guard let own = image(container.imageID, "{{range .Config.Env}}{{println .}}{{end}}") else {
      return []
    }
    return container.assignments.filter { name, value in
      written[environment: name] == nil && !own.contains("\(name)=\(value)") && name != "PATH"
        && !written.unsetPassThroughs.contains { $0.value == name }
    }.map { PendingChanges.Change($0.0, old: $0.1, new: nil) }
  }

  /// The change of the image, if its name now means another one and the repair does not ask for it.
  private func newImage(of containers: [ContainerInspection], _ operation: ContainerOperation)
    -> PendingChanges.Change?
  {
    if case .recreate(let image, _) = operation.action, image == .built || image == .newest {
      return nil
    }
    func short(_ id: String) -> String { String(id.trimmingPrefix("sha256:").prefix(12)) }
    let now = image(containers[0].image, "{{.Id}}")?.first.map(short)
    return containers.first { !$0.imageID.isEmpty && short($0.imageID) != now }.map {
      PendingChanges.Change("image under the name \($0.image)", old: short($0.imageID), new: now)
    }
  }

  // MARK: Unsaved data

  /// What the container has written into itself; nil where nothing of it may be data.
  private func unsavedData(in container: ContainerInspection, _ operation: ContainerOperation)
    -> Remedy.Obstacle?
  {
    let name = container.service
    let diff = site.run(["diff", container.id], seconds: seconds)
    guard diff.status == 0 else {
      let warning = "\(name) may hold data that is on no volume (\(diff.lastLine))."
      return isStrict ? Remedy.Obstacle(.unsavedData, service: name, warning) : nil
    }
    let changes = ContainerChanges(String(decoding: diff.output, as: UTF8.self))
    var kept = container.mounts.map(\.destination)
    let folder = operation.service.dataFolder
    guard !changes.possibleData(beside: kept, dataFolder: folder).isEmpty else { return nil }
    // Compose copies configs with inline content into each new container.
    let configs = resolvedProject(operation)?[service: name]?.node["configs"]?.items ?? []
    kept += configs.compactMap { $0["target"]?.text ?? ($0["source"] ?? $0).text.map { "/" + $0 } }
    var filled: [String] = []
    for (index, path) in changes.possibleData(beside: kept, dataFolder: folder).enumerated()
    where filled.count < Self.maxListedFiles {
      if index >= Self.maxCheckedFiles || !isEmpty(path, in: container) { filled.append(path) }
    }
    guard !filled.isEmpty else { return nil }
    return Remedy.Obstacle(
      .unsavedData, service: name,
      "\(container.name) holds files on no volume, which a new container would not have: "
        + filled.joined(separator: ", ") + ".")
  }

  /// The archive of an empty file or folder is one header and the closing blocks.
  private func isEmpty(_ path: String, in container: ContainerInspection) -> Bool {
    let archive = site.run(["cp", "\(container.id):\(path)", "-"], seconds: 30, limit: 4096)
    return archive.status != nil && archive.output.count <= 1536
  }
}
