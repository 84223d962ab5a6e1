extension ServiceDecoder {
  /// Decodes the image, the command and how the process is run.
  mutating func decodeProcess(_ node: ComposeNode, _ service: inout ComposeService) {
    service.image = text(node, "image")
    service.platform = text(node, "platform")
    service.command = words(node, "command")
    service.entrypoint = words(node, "entrypoint")
    service.workingDirectory = text(node, "working_dir")
    service.user = text(node, "user")
    service.containerName = text(node, "container_name")
    service.hostname = text(node, "hostname")
    service.restart = text(node, "restart")
    service.stopSignal = text(node, "stop_signal")
    service.stopGracePeriod = span(node, "stop_grace_period")
    service.build = build(node)
    for item in node["label_file"]?.items ?? [] {
      if let (file, _) = environmentFile(item, scope, named: "label_file") {
        service.labelFiles.append(file)
      }
    }
    service.profiles = list(node, "profiles")
    service.isActive =
      service.profiles.isEmpty || activeProfiles.contains("*")
      || service.profiles.contains { activeProfiles.contains($0.value) }
    if let logging = node["logging"], !logging.isNull {
      service.logging = ServiceLogging(
        driver: text(logging, "driver")?.value,
        options: named(logging["options"]).mapValues(\.value), origin: logging.origin)
    }
  }

  private func build(_ node: ComposeNode) -> ComposeBuild? {
    guard let build = node["build"], !build.isNull else { return nil }
    // A context that is not written is the folder of the service's own file, not of one that it extends.
    let context = build.text == nil ? build["context"] : build
    return ComposeBuild(
      context: context?.text, dockerfile: build["dockerfile"]?.text, target: build["target"]?.text,
      folder: folders[(context ?? node).origin.file])
  }

  /// The texts of a map by key; nulls are empty.
  func named(_ node: ComposeNode?) -> [String: Sourced<String>] {
    let pairs = (node?.entries ?? []).map {
      ($0.key, Sourced($0.value.text ?? "", $0.value.origin))
    }
    return Dictionary(pairs) { _, last in last }
  }
}
