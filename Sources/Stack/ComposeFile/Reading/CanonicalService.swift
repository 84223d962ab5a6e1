/// Normalizes the service settings that have both a list and a map form to the map.
struct CanonicalService {
  private(set) var warnings: [ComposeWarning] = []

  mutating func canonical(_ service: ComposeNode) -> ComposeNode {
    service.mapEntries { entry in
      let value = entry.value
      switch entry.key {
      case "environment", "labels", "sysctls", "annotations":
        return assignments(value, separators: "=")
      case "extra_hosts": return assignments(value, separators: "=:")
      case "depends_on":
        return names(value) { item in
          let condition = ComposeNode(content: .scalar("service_started"), origin: item.origin)
          return ComposeNode(
            content: .map([ComposeNode.Entry(key: "condition", value: condition)]),
            origin: item.origin)
        }
      case "networks": return names(value) { ComposeNode(content: .null, origin: $0.origin) }
      case "env_file", "label_file", "tmpfs", "dns":
        return value.text == nil ? value : value.with(.list([value]))
      default: return value
      }
    }
  }

  /// The `- NAME=VALUE` items as a map: the last of a name wins, a name alone becomes null.
  private mutating func assignments(_ list: ComposeNode, separators: String) -> ComposeNode {
    guard case .list(let items) = list.content else { return list }
    var entries: [ComposeNode.Entry] = []
    var indexByName: [String: Int] = [:]
    for item in items {
      if let entry = item.entries.first, item.entries.count == 1, let text = entry.value.text {
        mapItem(entry.key, text, item.origin)
        entries.append(entry)
        continue
      }
      guard let text = item.text else { continue }
      if item.plain == .number || item.plain == .flag { plainItem(text, item.origin) }
      let cut = text.firstIndex { separators.contains($0) }
      let name = String(text[..<(cut ?? text.endIndex)])
      var value = item
      value.content = cut.map { .scalar(String(text[text.index(after: $0)...])) } ?? .null
      value.isQuoted = true
      value.isAssignment = true
      if let written = item.written,
        let cut = written.firstIndex(where: { separators.contains($0) })
      {
        value.written = String(written[written.index(after: cut)...])
      }
      if let index = indexByName[name] {
        entries[index].value = value
      } else {
        indexByName[name] = entries.count
        entries.append(ComposeNode.Entry(key: name, value: value))
      }
    }
    return list.with(.map(entries))
  }

  private mutating func names(_ list: ComposeNode, value: (ComposeNode) -> ComposeNode)
    -> ComposeNode
  {
    guard case .list(let items) = list.content else { return list }
    var entries: [ComposeNode.Entry] = []
    for item in items {
      if let entry = item.entries.first, item.entries.count == 1 {
        warnings.append(
          ComposeWarning(
            at: item.origin, kind: .wrongType,
            message: "\(entry.key.prefix(60)) is a map inside a list",
            remedy: "Leave out the dash before \(entry.key.prefix(60)) and those beside it."))
        entries.append(entry)
      }
      guard let name = item.text, !entries.contains(where: { $0.key == name }) else { continue }
      entries.append(ComposeNode.Entry(key: name, value: value(item)))
    }
    return list.with(.map(entries))
  }

  /// Warns about `- 80`, a number where a string is required.
  private mutating func plainItem(_ text: String, _ origin: SettingOrigin) {
    warnings.append(
      ComposeWarning(
        at: origin, kind: .wrongType, message: "the item \(text.prefix(60)) is no text",
        remedy: "Write - NAME=\(text.prefix(60)), or put quotes around it."))
  }

  /// Warns about `- NAME: value`, a map where a string is required.
  private mutating func mapItem(_ name: String, _ value: String, _ origin: SettingOrigin) {
    let shown = SecretName.isSecret(name) ? "…" : String(value.prefix(60))
    warnings.append(
      ComposeWarning(
        at: origin, kind: .wrongType, message: "\(name.prefix(60)) is a map inside a list",
        remedy: "Write - \(name.prefix(60))=\(shown), or leave out the dashes of the whole list."))
  }
}
