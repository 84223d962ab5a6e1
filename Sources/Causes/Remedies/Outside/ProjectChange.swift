import Basics
import Builds
import ComposeFile
import StackModel

/// A project before and after the edits of an outside author.
struct ProjectChange {
  /// The new texts by their paths in the input.
  let files: [String: [UInt8]]
  let text: ProjectText
  let before: Stack
  let after: Stack

  init(_ files: [String: [UInt8]], in text: ProjectText) {
    self.files = files
    self.text = text
    before = text.stack(with: [:])
    after = text.stack(with: files)
  }

  /// The services that it adds, removes or keeps.
  var services: [ServiceChange] {
    (before.services + after.services).map(\.name).distinct().map { name in
      ServiceChange(name: name, old: before.service(named: name), new: after.service(named: name))
    }
  }

  /// Whether a service gets another image from a build.
  func needsBuild(_ service: ServiceChange) -> Bool {
    guard service.new?.build != nil else { return false }
    return service.keys.contains("build")
      || files.keys.contains { path in builds(path, into: service) }
  }

  /// Whether the settings, the image or a mounted file of a service differ.
  func reaches(_ service: ServiceChange) -> Bool {
    !service.keys.isEmpty || needsBuild(service) || redefinesVolume(of: service)
      || files.keys.contains { path in mounts(path, into: service) }
  }

  /// Whether the name of a volume that a service mounts means another one.
  func redefinesVolume(of service: ServiceChange) -> Bool {
    let declared = before.project.volumes.map(\.name)
    let mounted = (service.old?.volumes ?? []).compactMap(\.source).filter(declared.contains)
    return mounted.contains { name in differs(at: ["volumes", name]) }
  }

  /// The edited files that neither Compose nor any service reads.
  var unreadFiles: [String] {
    let services = services
    return files.keys.sorted().filter { path in
      !isReadByCompose(path)
        && !services.contains { service in
          mounts(path, into: service) || builds(path, into: service)
        }
    }
  }

  var environmentFiles: [String] {
    let ofServices = after.services.flatMap(\.environmentFiles).map(\.path)
    return (after.project.environmentFiles + ofServices).distinct()
  }

  private func isReadByCompose(_ path: String) -> Bool {
    after.project.files.contains(path) || environmentFiles.contains(path)
  }

  /// Whether a top-level part of the compose files differs, such as `volumes` or one volume.
  func differs(at keys: [String]) -> Bool {
    before.project.root[path: keys]?.leaves != after.project.root[path: keys]?.leaves
  }

  /// The lines that a file loses and gets.
  func lines(of path: String) -> (removed: [String], added: [String]) {
    let old = text.bytes(path) ?? []
    let changes = LineChange.all(from: old, to: files[path] ?? old)
    let oldLines = old.splitAtLineFeeds()
    func texts(_ lines: [ArraySlice<UInt8>]) -> [String] {
      lines.map { line in String(decoding: line, as: UTF8.self).trimmingBlanks }
    }
    return (
      texts(changes.flatMap { change in oldLines[change.range] }), texts(changes.flatMap(\.lines))
    )
  }

  func mounts(_ path: String, into service: ServiceChange) -> Bool {
    service.new.map(text.mountedFiles)?.contains { file in file.path == path } ?? false
  }

  private func builds(_ path: String, into service: ServiceChange) -> Bool {
    guard let options = service.new.flatMap(after.project.buildOptions),
      !after.project.files.contains(path)
    else {
      return false
    }
    // Where Compose passes nothing of an env file on, the program may read its own copy.
    if environmentFiles.contains(path), services.contains(where: { other in !other.keys.isEmpty }) {
      return false
    }
    let build = after.build(of: service.name)
    if path == options.dockerfile || path == build?.ignoreFile?.path { return true }
    guard let inContext = ImagePath.remainder(of: path, below: options.context) else {
      return false
    }
    guard let build, !build.mountsContext else { return true }
    guard build.copies(path) else { return false }
    guard mounts(path, into: service) else { return true }
    // A mount hides the copy, but not what a later step has installed or compiled from it.
    return build.neededStages.contains { stage in
      let later = stage.steps.drop { step in step.copy?.takes(inContext) != true }
      return later.contains { step in step.keyword == "RUN" }
    }
  }
}

/// The resolved settings of one service before and after; nil where it does not exist.
struct ServiceChange {
  let name: String
  @Indirect var old: ComposeService?
  @Indirect var new: ComposeService?

  /// The names of the variables that differ, also through env files.
  var variables: [String] {
    let all = (old?.environment ?? []) + (new?.environment ?? [])
    return all.map(\.name).distinct().filter { name in
      old?[environment: name]?.value != new?[environment: name]?.value
    }
  }

  /// The keys of the service that differ, such as `ports`.
  var keys: [String] {
    let all = (old?.node.entries ?? []) + (new?.node.entries ?? [])
    let written = all.map(\.key).filter { key in old?.node[key]?.leaves != new?.node[key]?.leaves }
    return (written + (variables.isEmpty ? [] : ["environment"])).distinct()
  }
}

extension ComposeNode {
  /// Its scalars behind their keys, whatever the layout and the order of the keys.
  var leaves: [String] {
    switch content {
    case .null: [""]
    // The shell may set a variable that is empty here.
    case .scalar(let text): [text, written].compactMap(\.self)
    case .list(let items): items.flatMap(\.leaves)
    case .map(let entries):
      entries.sorted { left, right in left.key < right.key }.flatMap { entry in
        entry.value.leaves.map { leaf in "\(entry.key): \(leaf)" }
      }
    }
  }
}
