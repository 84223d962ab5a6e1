extension ServiceDecoder {
  mutating func decodeStorage(_ node: ComposeNode, _ service: inout ComposeService) {
    for item in node["volumes"]?.items ?? [] {
      let mount = item.text.map { VolumeMount(short: $0, origin: item.origin) } ?? mount(item)
      if let mount {
        service.volumes.append(mount)
      } else if let text = item.text {
        warn(
          item, "volumes: \"\(text.prefix(60))\" names no path in the container", .wrongValue,
          "Write SOURCE:TARGET, or a path alone.")
      }
    }
    for item in list(node, "tmpfs") {
      let target = item.value.split(separator: ":").first ?? ""
      service.volumes.append(
        VolumeMount(
          kind: .tmpfs, source: nil, target: String(target), isReadOnly: false, origin: item.origin)
      )
    }
    service.secrets = grants(node, "secrets")
    service.configs = grants(node, "configs")
  }

  /// The long form of a mount.
  private mutating func mount(_ item: ComposeNode) -> VolumeMount? {
    guard let target = text(item, "target")?.value else { return nil }
    let source = text(item, "source")?.value
    let type = text(item, "type")?.value ?? "volume"
    guard var kind = VolumeMount.Kind(rawValue: type) else { return nil }
    if kind == .volume, source == nil { kind = .anonymous }
    return VolumeMount(
      kind: kind, source: source, target: target,
      isReadOnly: flag(item, "read_only")?.value ?? false, origin: item.origin)
  }

  private func grants(_ node: ComposeNode, _ key: String) -> [FileGrant] {
    (node[key]?.items ?? []).compactMap { item in
      guard let source = item.text ?? item["source"]?.text else { return nil }
      return FileGrant(source: source, target: item["target"]?.text, origin: item.origin)
    }
  }
}
