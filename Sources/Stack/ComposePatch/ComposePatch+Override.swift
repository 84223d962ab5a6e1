package import ComposeFile
package import Findings

extension ComposePatch {
  /// One compose file with a setting in the service's own lines, whatever the service inherits.
  ///
  /// The value is written as it is, with its `${NAME}`. The caller has to read the result back.
  package static func overriding(
    _ change: SettingChange, in file: String, of project: ComposeProject,
    readFile: @escaping ComposeProject.FileReader
  ) -> [UInt8]? {
    let files = EditedFiles(
      files: project.mainFiles, environment: [:], environmentFiles: project.environmentFiles,
      readFile: readFile)
    guard let wanted = try? WantedSetting(change), let value = change.value.map(NewSetting.scalar),
      let service = files.first[service: change.service], let text = try? files.text(file),
      let services = text.root.slot("services")
    else { return nil }
    let edits: [TextEdit]?
    if let node = wanted.written(in: service), node.origin.file == file, node.origin.anchor == nil,
      let trail = text.trail(to: node.origin.range.lowerBound)
    {
      edits = try? text.replacing(trail, with: value, name: wanted.assignmentName, isText: true)
    } else if let trail = text.trail(service: service.name) {
      edits = try? EditPlanner.inserting(
        wanted.keys[...], value, below: trail, service.node, text, wanted)
    } else {
      edits = try? text.inserting(
        service.name, .nested(wanted.keys[...], value), below: [services], copied: nil, isText: true
      )
    }
    return edits.flatMap { files.applying([file: $0]) }?.bytes(file)
  }
}
