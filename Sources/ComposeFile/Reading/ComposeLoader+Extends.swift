import Findings

extension ComposeLoader {
  /// The tree with every service merged over the one that it extends.
  mutating func extended(
    _ tree: ComposeNode, path: String, scope: VariableScope, chain: [String]
  ) -> ComposeNode {
    guard let services = tree["services"],
      services.entries.contains(where: { $0.value["extends"] != nil })
    else { return tree }
    var others: [String: ComposeNode] = [:]
    var result = services
    result.content = .map(
      services.entries.map { entry in
        let value = extended(
          entry, in: services, files: &others, scope: scope, chain: chain + [path], visited: [])
        return ComposeNode.Entry(key: entry.key, value: value)
      })
    var tree = tree
    tree.content = .map(
      tree.entries.map { $0.key == "services" ? ComposeNode.Entry(key: $0.key, value: result) : $0 }
    )
    return tree
  }

  private mutating func extended(
    _ entry: ComposeNode.Entry, in services: ComposeNode, files others: inout [String: ComposeNode],
    scope: VariableScope, chain: [String], visited: [String]
  ) -> ComposeNode {
    guard let extends = entry.value["extends"] else { return entry.value }
    let own = entry.value.without("extends")
    guard let name = extends.text ?? extends["service"]?.text else {
      warn(extends.origin, "extends without a service", .reference)
      return own
    }
    var pool: ComposeNode? = services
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
      pool = others[path]?["services"]
    }
    guard !visited.contains(id), visited.count < Self.maxChainDepth else {
      warn(extends.origin, "\(entry.key) extends itself", .reference)
      return own
    }
    guard let pool, let base = pool[name] else {
      let near = pool.flatMap { pool in
        Spelling.nearest(name, in: pool.entries.map(\.key).filter { $0 != entry.key })
      }
      warn(
        extends.origin,
        "extends \(name), which is not there" + (near.map { "; did you mean \($0)?" } ?? ""),
        .reference)
      return own
    }
    let whole = extended(
      ComposeNode.Entry(key: name, value: base), in: pool, files: &others, scope: scope,
      chain: chain, visited: visited + [id])
    return ComposeMerge.merged(whole, own, path: ["services", entry.key])
  }
}

extension ComposeNode {
  /// The map without a key.
  fileprivate func without(_ key: String) -> ComposeNode {
    var node = self
    node.content = .map(entries.filter { $0.key != key })
    return node
  }
}
