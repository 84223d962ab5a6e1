import ComposeFile

extension EditPlanner {
  /// Adds the edits that remove a setting from a service.
  func remove(
    _ wanted: WantedSetting, in service: ComposeService, _ list: inout PatchCandidates
  ) {
    if let node = wanted.written(in: service), !node.isNull || wanted.assignmentName == nil {
      list.attempt { () throws(EditError) in
        guard agreement.isWanted(wanted) else {
          throw EditError("\(node.origin): other services that share it keep it")
        }
        let (text, trail) = try files.locate(node)
        return [text.path: try text.removing(trail)]
      }
    } else if case .assignment("environment", let name) = wanted.target,
      let variable = service[environment: name], variable.origin.kind == .environmentFile
    {
      let file = variable.origin.file
      list.attempt("\(name) is set in \(file)") { () throws(EditError) in
        guard let bytes = files.bytes(file) else { throw EditError("\(file) cannot be read") }
        return [file: try DotEnvEdit.removing(name, in: bytes, file: file)]
      }
    }
    // A variable without a value hides the shared one, as long as the shell does not set it.
    guard case .assignment("environment", let name) = wanted.target else { return }
    for file in project.files {
      list.attempt("\(wanted.service) must not get \(name) from the shell either") {
        () throws(EditError) in
        try insertingInService(wanted, .null, service, file: file)
      }
    }
    editSharedMap(wanted, nil, in: service, &list)
  }
}
