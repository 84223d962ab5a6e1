extension ComposeLoader {
  /// Loads an entry of `include`, with the variables of its own `.env`.
  mutating func load(included item: ComposeNode, scope: VariableScope, chain: [String])
    -> ComposeNode?
  {
    let from = folders[item.origin.file] ?? ""
    let written = item["path"]?.texts.map(\.value) ?? item.texts.map(\.value)
    guard let first = written.first, let firstPath = ProjectPath.joined(from, first) else {
      warn(unreadFileAt: item.origin, "an include without a path inside the project; not read")
      return nil
    }
    var folder = ProjectPath.folder(of: firstPath)
    if let given = item["project_directory"]?.text {
      folder = given == "." ? from : ProjectPath.joined(from, given) ?? folder
    }
    var scope = scope
    for file in item["env_file"]?.texts.map(\.value) ?? [".env"] {
      let path =
        item["env_file"] == nil ? ProjectPath.joined(folder, file) : ProjectPath.joined(from, file)
      guard let path, let bytes = readFile(path) else { continue }
      scope = DotEnvFile(bytes, file: path, scope: scope).scope
      includedEnvironmentFiles.append(path)
    }
    scope.settle()
    var tree: ComposeNode?
    for name in written {
      guard let path = ProjectPath.joined(from, name) else {
        warn(unreadFileAt: item.origin, "\(name) is outside the project; not read")
        continue
      }
      guard
        let next = load(path, folder: folder, scope: scope, chain: chain, at: item.origin)
      else { continue }
      tree = tree.map { ComposeMerge.merged($0, next) } ?? next
    }
    return tree.map { Self.passingOn(scope, to: $0) }
  }

  /// Fills `- NAME` items from the included project's variables; map entries are not filled.
  private static func passingOn(_ scope: VariableScope, to tree: ComposeNode) -> ComposeNode {
    tree.updating("services") { services in
      services.mapEntries { service in
        service.value.updating("environment") { variables in
          variables.mapEntries { entry in
            guard entry.value.isNull, entry.value.isAssignment, let value = scope[entry.key]
            else { return entry.value }
            return ComposeNode(content: .scalar(value.text), origin: value.origin, isQuoted: true)
          }
        }
      }
    }
  }

  /// Adds included services and resources; the including file takes precedence.
  func withIncluded(_ included: ComposeNode, _ tree: ComposeNode) -> ComposeNode {
    var entries = tree.entries
    for section in included.entries where ValueShape.sections.contains(section.key) {
      guard let index = entries.firstIndex(where: { $0.key == section.key }) else {
        entries.append(section)
        continue
      }
      var own = entries[index].value.entries
      for entry in section.value.entries {
        if let same = own.firstIndex(where: { $0.key == entry.key }) {
          own[same].value = ComposeMerge.merged(
            entry.value, own[same].value, path: [section.key, entry.key])
        } else {
          own.append(entry)
        }
      }
      entries[index].value.content = .map(own)
    }
    return tree.with(.map(entries))
  }
}
