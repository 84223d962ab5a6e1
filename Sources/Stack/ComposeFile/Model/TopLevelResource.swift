/// A top-level volume, network, secret or config.
package struct TopLevelResource: Sendable {
  /// The name that services use.
  package var name: String
  /// `name:`, the name that the engine sees; nil for the default.
  package var givenName: String?
  package var driverOptions: [String: String]
  /// Made and removed outside compose.
  package var isExternal: Bool
  /// Everything that is written about it.
  package var node: ComposeNode
  package var origin: SettingOrigin { node.origin }
}

extension TopLevelResource {
  init(_ entry: ComposeNode.Entry) {
    (name, node) = (entry.key, entry.value)
    let external = node["external"]
    // Version 3 files: `external: {name: real}`.
    isExternal = external?.text.flatMap(ServiceDecoder.flag) ?? (external?.entries.isEmpty == false)
    givenName = node["name"]?.text ?? external?["name"]?.text
    driverOptions = [:]
    for option in node["driver_opts"]?.entries ?? [] {
      driverOptions[option.key] = option.value.text
    }
  }
}
