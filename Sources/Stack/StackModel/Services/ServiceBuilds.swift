import Basics
package import Builds
package import ComposeFile

extension ComposeProject {
  /// How Compose builds a service; nil if its Dockerfile or its context is no part of the project.
  package func buildOptions(of service: ComposeService) -> Build.Options? {
    guard let build = service.build, let node = service.node["build"],
      node["dockerfile_inline"] == nil,
      case let written = build.context ?? ".", !written.contains(":")
    else { return nil }
    let folder = build.folder ?? ProjectPath.folder(of: mainFiles.first ?? "")
    guard let context = ProjectPath.joined(folder, written + "/Dockerfile").map(ProjectPath.folder),
      let dockerfile = ProjectPath.joined(context, build.dockerfile ?? "Dockerfile")
    else { return nil }
    var options = Build.Options(dockerfile: dockerfile, context: context)
    options.target = build.target
    options.namedContexts = node["additional_contexts"].map { contexts in
      contexts.entries.map(\.key) + contexts.items.compactMap(\.text?.assignment?.name)
    }
    for entry in node["args"]?.entries ?? [] {
      options.arguments[entry.key] = Self.argument(entry.value.text, from: entry.value)
    }
    for item in node["args"]?.items ?? [] {
      guard let text = item.text else { continue }
      options.arguments[text.assignment?.name ?? text] = Self.argument(
        text.assignment?.value, from: item)
    }
    return options
  }

  /// A value that the shell would give stays an unknown variable.
  private static func argument(_ text: String?, from node: ComposeNode) -> String {
    guard let text, !node.variables.contains(where: { use in use.outcome == .unset }) else {
      return "${}"
    }
    return text
  }
}

extension ImageState {
  /// The configuration of nginx that the build copies, and that no mount of the service covers.
  package func copiedConfiguration(for service: ComposeService) -> [(path: String, target: String)]
  {
    let folder = "/etc/nginx"
    guard steps.contains(where: { step in step.copy?.destination?.isWithin(folder) == true }) else {
      return []
    }
    let targets = files.keys.filter { target in
      target.isWithin(folder) && ConfigurationFile.matches(target)
        && service.mount(holding: target) == nil
    }
    return targets.sorted().prefix(16).compactMap { target in
      files[target].map { file in (file.source, target) }
    }
  }
}

extension Stack {
  /// The ports of a service by its files, where a configuration of nginx outranks the default.
  package func listeningPorts(of service: ComposeService) -> ListeningPorts? {
    let own = mountedFiles(of: service).filter { file in file.target.isWithin("/etc/nginx") }
    let directives = settings(of: service.name).filter { setting in
      own.contains { file in file.path == setting.origin.file }
    }
    let keepsDefaultSite = directives.contains { setting in
      setting.name == "include" && setting.text.contains("*")
    }
    let replacesDefaultSite = own.contains { file in
      file.target == "/etc/nginx/conf.d/default.conf"
        || (file.target == "/etc/nginx/nginx.conf" && !keepsDefaultSite)
    }
    let listeners = directives.filter { setting in setting.name == "listen" }
    return ListeningPorts(listeners, of: service, areAll: replacesDefaultSite)
      ?? ListeningPorts(service)
  }

  /// Whether a service's sockets, or else its log, show no listener that others can reach.
  package func isSeenOnlyOnLoopback(_ service: String) -> Bool {
    let seen = observation(of: service)
    let listeners = seen.listeners ?? seen.loggedListeners
    return !listeners.isEmpty && listeners.allSatisfy { listener in listener.isLoopback == true }
  }

  /// Whether a file reaches a service through its image, so that an edit needs a build.
  package func isBuilt(into service: String, _ path: String) -> Bool {
    guard let build = build(of: service) else { return false }
    if path == build.options.dockerfile || path == build.ignoreFile?.path { return true }
    guard !project.files.contains(path), !path.contains(".env") else { return false }
    // No mount renews what a step has made of a file, such as the packages of a manifest.
    let isReadByStep =
      build.image?.lastRun(of: [path.lastPathPart ?? path]) != nil && path.hasSuffix(".txt")
    return (build.image?.files ?? [:]).contains { target, file in
      file.source == path && (isReadByStep || byName[service]?.mount(holding: target) == nil)
    }
  }
}
