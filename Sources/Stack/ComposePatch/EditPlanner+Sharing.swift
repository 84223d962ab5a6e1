import ComposeFile

/// Edits of a map that other services merge.
extension EditPlanner {
  /// Changes a shared value and writes the old one into each other service that uses it.
  func editSharedMap(
    _ wanted: WantedSetting, _ value: NewSetting?, in service: ComposeService,
    _ list: inout PatchCandidates
  ) {
    guard case .assignment(let section, let name) = wanted.target else { return }
    let users = project.services.filter { $0.name != service.name }.filter { user in
      let own = Set(service.node[section]?.sources.map(\.locationKey) ?? [])
      return user.node[section]?.sources.contains { own.contains($0.locationKey) } ?? false
    }
    guard !users.isEmpty else { return }
    let names = users.map(\.name).joined(separator: ", ")
    list.attempt(
      "\(name): \(names) share what \(service.name) writes, so they keep it by themselves"
    ) { () throws(EditError) in
      var edits: [String: [TextEdit]] = [:]
      let node = wanted.written(in: service)
      if let node {
        let (text, trail) = try files.locate(node)
        edits[text.path] =
          if let value {
            try text.replacing(trail, with: value, name: name, isText: wanted.isText)
          } else { try text.removing(trail) }
      } else if let value, let file = service.node[section]?.origin.file {
        edits = try insertingInService(wanted, value, service, file: file)
      }
      for user in users
      where user.node[section]?[name]?.origin.locationKey == node?.origin.locationKey {
        var kept = wanted
        kept.service = user.name
        let old = user.node[section]?[name].map(NewSetting.init(copying:)) ?? .null
        let more = try insertingInService(kept, old, user, file: user.origin.file)
        edits.merge(more) { $0 + $1 }
      }
      return edits
    }
  }
}

extension ComposeNode.Source {
  fileprivate var locationKey: String { "\(file)#\(offset)" }
}

extension SettingOrigin {
  fileprivate var locationKey: String { "\(file)#\(range.lowerBound)" }
}
