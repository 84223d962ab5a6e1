import Analysis
import Basics
import Findings
import Intake
import Redaction

extension [SupportBundle.Member] {
  /// Removes the project files that the policy withholds, and returns their texts, whose secrets a log may repeat.
  mutating func removePrivateFiles(of folder: SourceFolder) -> [String] {
    // A file that is a secret as a whole is never quoted.
    let removed = filter { member in !member.isSecret && folder.withholdsMounted(member.name) }
    let names = Set(removed.map(\.name))
    removeAll { member in names.contains(member.name) }
    return removed.map { member in String(decoding: member.bytes, as: UTF8.self) }
  }

  /// Removes the data files among some members, the rows of SQL scripts, and the edited lines of both.
  mutating func removeData(among names: Set<String>, by policy: SourcePolicy) -> [SupportBundle
    .Omission]
  {
    var omissions: [SupportBundle.Omission] = []
    self = compactMap { original in
      guard names.contains(original.name), !original.isSecret else { return original }
      if policy.isDataFile(original.name, original.bytes) {
        omissions.append(.init(name: original.name, reason: .data))
        return nil
      }
      guard let script = DataFiles.withoutRows(original.name, original.bytes) else {
        return original
      }
      omissions.append(.init(name: original.name, reason: .rows))
      var member = original
      member.bytes = script
      return member
    }
    let omitted = Set(omissions.map(\.name))
    updateChanges { change in
      if omitted.contains(change.name) || DataFiles.isNamedLikeRecords(change.name) {
        change.lines = []
      }
    }
    return omissions
  }

  /// The members without any line of source code; file names and line numbers stay.
  var withoutSource: [SupportBundle.Member] {
    var members = filter { member in
      let isScript = member.bytes.starts(with: "#!".utf8)
      return !isScript && !SourcePolicy.isCode(member.name)
    }
    let names = Set(members.map(\.name))
    members.updateChanges { change in
      if SourcePolicy.isCode(change.name) || ServiceFiles.isSourceCode(change.name) {
        change.lines = []
      }
    }
    members.updateSightings { sighting in sighting.place = nil }
    members.updateWorkspace { workspace in
      workspace.buildFiles?.removeAll { path in !names.contains(path) }
      for (name, var service) in workspace.services {
        for index in service.sources.indices { service.sources[index].text = nil }
        workspace.services[name] = service
      }
    }
    return members
  }

  /// Redacts the single source lines of the workspace, each with knowledge of its whole file.
  mutating func redactSourceLines(from folder: SourceFolder, by redactor: inout Redactor) {
    updateWorkspace { workspace in
      for (name, var service) in workspace.services.sorted(by: { one, other in one.key < other.key }
      ) {
        for path in service.sources.map(\.file.path).distinct() {
          redactor.learn(file: path, [UInt8]((folder.text(of: path) ?? "").utf8), isSecret: false)
        }
        for (index, source) in service.sources.enumerated() {
          service.sources[index].text = source.text.map { text in redactor.redact(text) }
        }
        workspace.services[name] = service
      }
    }
  }

  /// Hides the values of env files that the redactor has not recognised.
  mutating func hide(_ values: EnvironmentValues, by redactor: inout Redactor) {
    for (index, member) in enumerated() {
      var text: String { String(decoding: member.bytes, as: UTF8.self) }
      if values.covers(member.name) {
        self[index].bytes = [UInt8](values.hidden(inFile: text, by: &redactor).utf8)
      } else if member.name == "inspect.json" {
        self[index].bytes = [UInt8](values.hidden(inInspection: text, by: &redactor).utf8)
      }
    }
    updateChanges { change in
      for index in change.lines.indices where values.covers(change.name) {
        change.lines[index].text = values.hidden(inFile: change.lines[index].text, by: &redactor)
      }
    }
  }

  /// Edits the present and past changes; an edited one loses its undo, which has the same lines.
  private mutating func updateChanges(_ update: (inout RecentChange) -> Void) {
    updateWorkspace { workspace in
      for (index, original) in (workspace.difference?.changes ?? []).enumerated() {
        var change = original
        update(&change.shown)
        guard change != original else { continue }
        change.undo = nil
        change.isHidden = true
        workspace.difference?.changes[index] = change
      }
    }
    updateSightings { sighting in
      guard var change = sighting.change else { return }
      update(&change)
      sighting.change = change
    }
  }

  private mutating func updateSightings(_ update: (inout Sighting) -> Void) {
    guard let position = firstIndex(where: { member in member.name == StackHistory.name }),
      var history = StackHistory(json: self[position].bytes)
    else { return }
    for index in history.sightings.indices { update(&history.sightings[index]) }
    self[position].bytes = history.json
  }

  private mutating func updateWorkspace(_ update: (inout Workspace) -> Void) {
    guard let index = firstIndex(where: { member in member.name == Workspace.name }),
      var workspace = Workspace(json: self[index].bytes)
    else { return }
    update(&workspace)
    self[index].bytes = workspace.json
  }
}
