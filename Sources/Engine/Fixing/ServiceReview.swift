import Basics
import Collecting
import ComposeFile
import Diagnosis
import Docker
import Findings
import Live
import Platform
import Remedies
import StackModel

/// How a new container of one service would differ from the present ones before any repair.
///
/// Each question goes to the engine once. Those that depend on no other answer are asked side by side.
final class ServiceReview {
  private let site: ProjectSite
  private let operation: ContainerOperation
  private let containers: [ContainerInspection]
  private let container: ContainerInspection
  private let seconds: Double
  /// The setting in which the new container is meant to differ.
  private let deployed: String?
  private let movedFolders: [String]
  /// For each container: the engine's description.
  private let descriptions: [Background<String?>]
  private let pendingImage: Background<String?>?

  /// Nil if the service has no container.
  init?(
    _ operation: ContainerOperation, of remedy: Remedy, _ site: ProjectSite,
    seconds: Double
  ) {
    deployed = remedy.deployedSetting
    movedFolders = [remedy.dataMove?.source].compactMap(\.self)
    let own = site.containers.filter { $0.service == operation.service.service && !$0.isOneOff }
    guard let first = own.first else { return nil }
    (containers, container) = (own, first)
    (self.operation, self.site, self.seconds) = (operation, site, seconds)
    descriptions = own.map { container in
      site.pendingText(of: ["container", "inspect", container.id], seconds: seconds)
    }
    let request = ["image", "inspect", "--format", "{{.Id}}", first.image]
    pendingImage =
      ShellWord.isSafe(first.image) ? site.pendingText(of: request, seconds: seconds) : nil
    if operation.recreates, !remedy.operations.contains(where: \.savesData) { _ = diffs }
  }

  private lazy var diffs: [Background<String?>] = containers.map { container in
    UnsavedFiles.pendingDiff(of: container, site, seconds: seconds)
  }

  private var name: String { container.service }
  private var written: ComposeService? { project?[service: name] }

  /// The project as compose resolves it with the variables of this shell.
  private lazy var project: ComposeProject? = {
    guard !isOfPodmanCompose else {
      guard let files = LocalProjectFiles(ProjectLabels(containers)) else { return nil }
      return ComposeProject(
        files: files.composeFiles, environment: site.environment, readFile: files.read)
    }
    return compose("config").map { text in
      ComposeProject(files: ["config"], profiles: ["*"]) { $0 == "config" ? Array(text.utf8) : nil }
    }
  }()

  /// podman-compose has no dry run that compares, and no hash of one service.
  private var isOfPodmanCompose: Bool { operation.invocation?.program == .podman }

  private func compose(_ words: String...) -> String? {
    site.text(of: operation.compose + words, seconds: seconds)
  }

  /// The files on no volume of each container; nil if the engine does not list them.
  lazy var unsavedFiles: [UnsavedFiles]? = {
    let files = zip(containers, diffs).compactMap { container, diff in
      UnsavedFiles(
        in: container, diff: diff, beside: copiedFiles.map(\.path) + movedFolders,
        dataFolder: operation.service.dataFolder, site)
    }
    return files.count == containers.count ? files : nil
  }()

  /// The obstacles that other changes make; nil if none was found, and none is ruled out.
  lazy var otherChanges: [Remedy.Obstacle]? = {
    var others = PendingChanges(of: container, in: project ?? ComposeProject { _ in nil })
    var isSame = isOfPodmanCompose || deployed != nil ? nil : isSameByCompose
    if isSame == true {
      // The hash covers the name that a service calls a volume by, not the volume behind it.
      others.changes.removeAll { !$0.replacesVolume }
      others.changes += engineSettings.flatMap(\.manualChanges).distinct(by: \.path)
    } else if isOfPodmanCompose {
      if written != nil, isNewerThanFiles { isSame = true }
    } else if let written, let settings = engineSettings.first {
      others.changes += settings.changes + removedVariables(written)
      if isSame == nil, settings.isComplete && !getsVariables || isNewerThanFiles { isSame = true }
    }
    others.changes.removeAll { $0.path == deployed }
    if let change = newImage {
      // Without an answer the image is neither the same nor known to be another.
      if change.new != nil { others.changes.append(change) } else if isSame == true { isSame = nil }
    }
    let obstacles = copiedFiles.compactMap(obstacle) + others.obstacles
    guard others.changes.isEmpty, isSame != true else { return obstacles }
    guard isSame == false || !obstacles.isEmpty else { return nil }
    let warning =
      "Recreating \(name) \(isSame == nil ? "may" : "would") also change other settings."
    return obstacles + [Remedy.Obstacle(.otherChanges, service: name, warning)]
  }()

  // MARK: Settings

  private var engineSettings: [EngineSettings] {
    guard let written, let project else { return [] }
    return descriptions.compactMap(\.value).map { description in
      EngineSettings(of: written, in: project, inspected: description)
    }
  }

  /// Whether a provider or a model adds variables at the start; even a dry run calls those.
  private var getsVariables: Bool {
    !operation.service.providers.isEmpty || written?.node["models"] != nil
  }

  /// Whether the unedited project gives these containers; nil if compose cannot tell.
  private var isSameByCompose: Bool? {
    // The hash that compose prints differs from the label where a service shares a namespace, and
    // says nothing about changed networks. A dry run decides those cases.
    var trial = operation
    trial.action = .recreate(.same)
    if project != nil, !getsVariables,
      let call = ContainerOperation.calls(of: [trial], isAbsolute: true)?.first
    {
      let result = site.run(["compose", "--dry-run"] + call.dropFirst(), seconds: seconds)
      let words = Set(
        String(decoding: result.output, as: UTF8.self).split(whereSeparator: \.isWhitespace))
      if result.status == 0, words.contains(container.name[...]) {
        guard words.isDisjoint(with: ["Creating", "Removing"]) else { return false }
        guard words.contains("Recreate") else { return true }
        // Releases of compose hash the same settings differently, and older ones go by image ids.
        let isOwn = compose("version", "--short").map(container.isMade(byCompose:)) ?? true
        if isOwn, !container.networks.isEmpty, namedImage == Self.short(container.imageID) {
          return false
        }
      }
    }
    let hash = compose("config", "--hash", name)?.split(whereSeparator: \.isWhitespace).last ?? ""
    return containers.allSatisfy { $0.labels["com.docker.compose.config-hash"] == String(hash) }
      ? true : nil
  }

  /// Whether no compose file or env file was saved after the containers were made.
  private var isNewerThanFiles: Bool {
    guard let files = LocalProjectFiles(ProjectLabels(containers)),
      let invocation = operation.invocation,
      let created = containers.compactMap(\.created).min()
    else { return false }
    let read = ComposeProject(files: files.composeFiles, readFile: files.read)
    var paths = invocation.files + read.files
    // Variables are compared singly, so an edit of theirs matters only in other settings.
    let fillsOthers = read[service: name]?.settings.contains { setting in
      setting.written != nil && !setting.path.hasPrefix("environment.")
    }
    if deployed == nil || fillsOthers != false {
      paths += invocation.environmentFiles ?? [".env"]
      paths += read[service: name]?.environmentFiles.map(\.path) ?? []
    }
    return paths.compactMap { try? FileMetadata(path: invocation.absolute($0)) }
      .allSatisfy { $0.modified * 1e9 < Double(created.nanoseconds) }
  }

  /// The variables that the container has from neither its image nor the present files.
  private func removedVariables(_ written: ComposeService) -> [PendingChanges.Change] {
    // The containerd store forgets an id when its name is given to another image.
    let template = "{{range .Config.Env}}{{println .}}{{end}}"
    guard !getsVariables,
      let own = image(container.imageID, template) ?? image(container.image, template)
    else { return [] }
    return container.assignments.filter { name, value in
      written[environment: name] == nil && !own.contains("\(name)=\(value)") && name != "PATH"
        && !written.unsetPassThroughs.contains { $0.value == name }
    }.map { PendingChanges.Change("environment.\($0.0)", old: $0.1, new: nil) }
  }

  // MARK: Image

  /// The lines that a template makes of an image; nil if the engine does not have it.
  private func image(_ name: String, _ template: String) -> [String]? {
    guard ShellWord.isSafe(name) else { return nil }
    return site.text(of: ["image", "inspect", "--format", template, name], seconds: seconds)?
      .split(separator: "\n").map(String.init)
  }

  private static func short(_ id: String) -> String {
    String(id.trimmingPrefix("sha256:").prefix(12))
  }

  /// The id that the name of the container's image means now.
  private var namedImage: String? {
    pendingImage?.value?.split(separator: "\n").first.map { id in Self.short(String(id)) }
  }

  /// The change of the image, if its name now means other content and the repair does not ask for it.
  private var newImage: PendingChanges.Change? {
    if case .recreate(let image, _) = operation.action, image == .built || image == .newest {
      return nil
    }
    return containers.first {
      !$0.imageID.isEmpty && Self.short($0.imageID) != namedImage
        && !site.program.hasSameImage(as: $0, seconds: seconds)
    }.map {
      PendingChanges.Change("build of \($0.image)", old: Self.short($0.imageID), new: namedImage)
    }
  }

  // MARK: Secrets and configs

  /// A secret or config that compose copies into a container; no hash covers its content.
  private typealias CopiedFile = (path: String, source: ComposeNode)

  private var copiedFiles: [CopiedFile] {
    [("secrets", "/run/secrets/"), ("configs", "/")].flatMap { kind, folder in
      (written?.node[kind]?.items ?? []).compactMap { item -> CopiedFile? in
        guard let key = (item["source"] ?? item).text,
          let source = project?.root[path: [kind, key]],
          source["environment"] ?? source["content"] != nil
        else { return nil }
        let target = item["target"]?.text ?? key
        return (target.hasPrefix("/") ? target : folder + target, source)
      }
    }
  }

  /// `NAME=value` of each variable that compose sees, between line breaks.
  private lazy var variables: String =
    "\n"
    + (compose("config", "--environment")
      ?? site.environment.map { "\($0.key)=\($0.value)\n" }.joined())

  private func obstacle(_ file: CopiedFile) -> Remedy.Obstacle? {
    let variable = file.source["environment"]?.text
    if let variable, !variables.contains("\n\(variable)=") {
      let warning =
        "A new container of \(name) could not start: \(file.path) comes from \(variable), which is not set here."
      return Remedy.Obstacle(.unsetVariable, service: name, warning, isDestructive: true)
    }
    guard container.state.started != nil else { return nil }
    let head = ArchiveHead(site.archive(of: file.path, in: container, limit: 1 << 20).output)
    let content = String(decoding: head?.content ?? [], as: UTF8.self)
    if variable.map({ variables.contains("\n\($0)=\(content)\n") })
      ?? (file.source["content"]?.text == content)
    {
      return nil
    }
    let warning =
      "Recreating \(name) \(head == nil ? "may" : "would") also change the content of \(file.path)."
    return Remedy.Obstacle(.otherChanges, service: name, warning)
  }
}
