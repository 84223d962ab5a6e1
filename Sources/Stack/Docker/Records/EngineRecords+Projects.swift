extension EngineRecords {
  /// Renames services that exist in several compose projects to `project/service`.
  ///
  /// Otherwise their states and events would mix. The services of the home project, the one that
  /// the compose file describes, keep their plain names.
  package func separatingProjects(home: String?) -> EngineRecords {
    let shared = sharedServices
    guard !shared.isEmpty else { return self }
    func name(_ service: String, _ project: String?) -> String {
      guard let project, project != home, shared.contains(service) else { return service }
      return "\(project)/\(service)"
    }
    var records = self
    for (index, container) in inspections.values.enumerated() {
      records.inspections.values[index].service = name(container.service, container.project)
    }
    let byID = Dictionary(inspections.values.map { ($0.id, $0.project) }) { first, _ in first }
    for (index, event) in events.values.enumerated() {
      let project = event.project ?? byID[event.container] ?? nil
      records.events.values[index].service = name(event.service, project)
    }
    for (index, row) in listed.values.enumerated() {
      records.listed.values[index].service = name(row.service, row.project)
    }
    return records
  }

  /// The names of services that more than one project has.
  private var sharedServices: Set<String> {
    let pairs =
      inspections.values.map { ($0.service, $0.project) }
      + events.values.map { ($0.service, $0.project) }
    var projects: [String: Set<String>] = [:]
    for case (let service, let project?) in pairs { projects[service, default: []].insert(project) }
    return Set(projects.filter { $0.value.count > 1 }.keys)
  }
}
