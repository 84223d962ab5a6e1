import Findings

extension ComposeLoader {
  /// The tree with every service merged over the one that it extends.
  mutating func extended(
    _ tree: ComposeNode, path: String, scope: VariableScope, chain: [String]
  ) -> ComposeNode {
    var others: [String: ComposeNode] = [:]
    return tree.updating("services") { services in
      services.mapEntries {
        extended($0, in: services, files: &others, scope: scope, chain: chain + [path], visited: [])
      }
    }
  }

  private mutating func extended(
    _ entry: ComposeNode.Entry, in services: ComposeNode, files others: inout [String: ComposeNode],
    scope: VariableScope, chain: [String], visited: [String]
  ) -> ComposeNode {
    guard let extends = entry.value["extends"] else { return entry.value }
    let own = entry.value.with(.map(entry.value.entries.filter { $0.key != "extends" }))
    guard let name = extends.text ?? extends["service"]?.text else {
      warn(extends.origin, "extends without a service", .reference)
      return own
    }
    var candidates: ComposeNode? = services
    var id = "\(entry.value.origin.file)#\(entry.key)"
    if let file = extends["file"]?.text {
      let from = folders[extends.origin.file] ?? ""
      guard let path = ProjectPath.joined(from, file) else {
        warn(extends.origin, "\(file) is outside the project; not read")
        return own
      }
      id += ">\(path)"
      if others[path] == nil, !visited.contains(id) {
        // A chain of its own: a file may extend from a file that extends from it (other services).
        others[path] = read(
          path, folder: ProjectPath.folder(of: path), scope: scope,
          chain: chain.filter { $0 != path }, at: extends.origin)
      }
      candidates = others[path]?["services"]
    }
    guard !visited.contains(id), visited.count < Self.maxChainDepth else {
      warn(extends.origin, "\(entry.key) extends itself", .reference)
      return own
    }
    guard let candidates, let base = candidates[name] else {
      let near = candidates.flatMap { candidates in
        Spelling.nearest(name, in: candidates.entries.map(\.key).filter { $0 != entry.key })
      }
      warn(
        ComposeWarning(
          at: extends.origin, kind: .reference, message: "extends \(name), which is not there",
          detail: near.map { "did you mean \($0)?" },
          remedy: near.map { "Write \($0) in place of \(name)." } ?? ""))
      return own
    }
    let whole = extended(
      ComposeNode.Entry(key: name, value: base), in: candidates, files: &others, scope: scope,
      chain: chain, visited: visited + [id])
    return ComposeMerge.merged(whole, own, path: ["services", entry.key])
  }
}
