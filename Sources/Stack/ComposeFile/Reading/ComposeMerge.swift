/// Merges a later file, or an extending service, over an earlier tree.
///
/// The rules are those of compose-spec/compose-go `override/merge.go` and `override/uncity.go`.
enum ComposeMerge {
  static func merged(_ base: ComposeNode, _ over: ComposeNode, path: [String] = []) -> ComposeNode {
    if over.tag == "!reset" {
      return ComposeNode(content: .null, origin: over.origin, tag: over.tag)
    }
    if over.tag == "!override" || base.isNull { return over }
    if replaced.contains(path.dropFirst(2).joined(separator: ".")) { return over }
    if over.isNull { return isVariable(path) ? over : base }

    switch (base.content, over.content) {
    case (.map(let lower), .map(let upper)):
      if path.count == 3, path[2] == "logging", let driver = over["driver"]?.text,
        let other = base["driver"]?.text, driver != other
      {
        return over
      }
      var node = over.with(.map(mergedEntries(lower, upper, path: path)))
      node.sources = over.sources + base.sources
      return node
    case (.list(let lower), .list(let upper)):
      var node = over.with(.list(mergedItems(lower, upper, path: path)))
      node.sources = over.sources + base.sources
      return node
    case (.scalar, .map) where isBuild(path): return merged(buildMap(base), over, path: path)
    case (.map, .scalar) where isBuild(path): return merged(base, buildMap(over), path: path)
    default:
      return over
    }
  }

  private static func isBuild(_ path: [String]) -> Bool { path.count == 3 && path[2] == "build" }

  /// `build: ./app` as `build: {context: ./app}`.
  private static func buildMap(_ text: ComposeNode) -> ComposeNode {
    ComposeNode(
      content: .map([ComposeNode.Entry(key: "context", value: text)]), origin: text.origin)
  }

  private static func mergedEntries(
    _ lower: [ComposeNode.Entry], _ upper: [ComposeNode.Entry], path: [String]
  ) -> [ComposeNode.Entry] {
    var entries = lower
    let indexByKey = Dictionary(
      lower.enumerated().map { ($1.key, $0) }, uniquingKeysWith: { $1 })
    for entry in upper {
      if let index = indexByKey[entry.key] {
        entries[index].value = merged(
          entries[index].value, entry.value, path: path + [entry.key])
      } else {
        entries.append(entry)
      }
    }
    return entries.filter { $0.value.tag != "!reset" }
  }

  private static func mergedItems(
    _ lower: [ComposeNode], _ upper: [ComposeNode], path: [String]
  ) -> [ComposeNode] {
    let key = identity(path)
    var items = lower
    for item in upper {
      if let id = key(item), let index = items.firstIndex(where: { key($0) == id }) {
        items[index] = item
      } else {
        items.append(item)
      }
    }
    return items
  }

  /// The identity of the items of a list; a later item replaces one with the same identity.
  private static func identity(_ path: [String]) -> (ComposeNode) -> String? {
    switch path.count == 3 && path[0] == "services" ? path[2] : "" {
    case "volumes":
      { $0["target"]?.text ?? $0.text.map { VolumeMount.shortTarget($0) } }
    case "secrets", "configs": { $0["target"]?.text ?? $0["source"]?.text ?? $0.text }
    case "devices": { $0["target"]?.text ?? $0.text.map(deviceTarget) }
    case "env_file": { $0["path"]?.text ?? $0.text }
    case "ports": { PortMapping($0)?.identity ?? $0.text }
    case "cap_add", "cap_drop", "dns", "dns_search", "expose", "profiles", "tmpfs",
      "security_opt", "links", "group_add":
      { $0.text }
    default: { _ in nil }
    }
  }

  /// The path in the container of `HOST[:CONTAINER[:PERMISSIONS]]`.
  private static func deviceTarget(_ text: String) -> String {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    return String(parts.count > 1 ? parts[1] : parts.first ?? "")
  }

  /// Settings of a service that a later one replaces, also with nothing.
  private static let replaced: Set<String> = ["command", "entrypoint", "healthcheck.test"]

  /// Whether a null at the path has a meaning of its own (a variable taken from the shell).
  private static func isVariable(_ path: [String]) -> Bool {
    path.count == 4 && path[2] == "environment"
  }
}
