import Basics
package import ComposeFile
import Diagnosis
import StackModel

/// The files of a compose project as text, with the lines that configure each service.
package struct ProjectText {
  let project: ComposeProject
  /// The path in the project of each file that a bundle keeps under another name.
  package var movedFiles: [String: String] = [:]
  private let paths: [String]
  private let readFile: ComposeProject.FileReader

  /// The maximum size of a configuration file; larger files are data.
  private static let maxBytes = 256 << 10

  /// Paths are those of the input; `paths` lists the files that mounted folders may hold.
  package init(
    _ project: ComposeProject, paths: [String], readFile: @escaping ComposeProject.FileReader
  ) {
    self.project = project
    self.paths = paths.sorted()
    self.readFile = readFile
  }

  /// The folder of the compose file within the input, with its slash.
  package var folder: String { project.mainFiles.first?.folderPrefix ?? "" }

  func bytes(_ path: String) -> [UInt8]? { readFile(path) }

  /// A path of the input as seen from the folder of the compose file.
  func projectPath(_ path: String) -> String {
    let relative = String(path.trimmingPrefix(folder))
    if let moved = movedFiles[relative] { return moved }
    let isMounted = project.services.flatMap(\.volumes).contains { mount in
      mount.projectSource.map { path.isWithin($0) } ?? false
    }
    let isCopy = relative.hasPrefix("files/") && !isMounted && !project.files.contains(path)
    return isCopy ? String(relative.dropFirst("files/".count)) : relative
  }

  /// The path in the input of a file of the project's folder.
  func inputPath(_ path: String) -> String {
    folder + (movedFiles.first { _, original in original == path }?.key ?? path)
  }

  /// The project with the present text of some files, and a reader of those that the input lacks.
  func including(_ files: [Remedy.EditedFile], readFile other: @escaping ComposeProject.FileReader)
    -> ProjectText
  {
    // Only so many mounted files are looked at, and the edited ones must be among them.
    let listed = files.map(\.path).map(inputPath) + paths.filter(ConfigurationFile.matches)
    var text = ProjectText(project, paths: listed.distinct()) { path in
      guard let file = files.first(where: { file in inputPath(file.path) == path }) else {
        return readFile(path) ?? other(projectPath(path))
      }
      return file.isNew ? nil : file.before
    }
    text.movedFiles = movedFiles
    return text
  }

  /// The path by which a diff names a file of the input.
  func shownPath(_ path: String) -> String {
    let relative = String(path.trimmingPrefix(folder))
    return movedFiles[relative].map { $0 == relative ? path : $0 } ?? path
  }

  // MARK: Reading

  /// The lines of a text file without their line ends; empty for any other file.
  package func lines(of path: String) -> [SettingLine] {
    guard let bytes = readFile(path), bytes.count <= Self.maxBytes, bytes.isUTF8Text
    else { return [] }
    return bytes.splitAtLineFeeds().enumerated().map {
      let text = $0.element.last == 0x0d ? $0.element.dropLast() : $0.element
      return SettingLine(
        file: path, number: $0.offset + 1, text: String(decoding: text, as: UTF8.self))
    }
  }

  /// The line on which a setting is written.
  package func line(at origin: SettingOrigin) -> SettingLine? {
    lines(of: origin.file).first { $0.number == origin.line }
  }

  /// The lines that hold the settings of a service: in compose files, `.env`, its `env_file`s and
  /// the configuration files that it mounts, without comments.
  func lines(of service: ComposeService) -> [SettingLine] {
    let mounted = mountedFiles(of: service).filter { ConfigurationFile.matches($0.path) }
    return (writtenLines(of: service) + mounted.flatMap { lines(of: $0.path) })
      .filter { !$0.isComment }
  }

  /// The lines of a service in compose files, `.env` and its `env_file`s.
  package func writtenLines(of service: ComposeService) -> [SettingLine] {
    var origins: [(key: String, origin: SettingOrigin)] = []
    func walk(_ node: ComposeNode, key: String) {
      if node.text != nil { origins.append((key, node.origin)) }
      for use in node.variables {
        if case .set(let origin) = use.outcome { origins.append((key, origin)) }
      }
      for child in node.items + node.entries.map(\.value) { walk(child, key: key) }
    }
    for entry in service.node.entries { walk(entry.value, key: entry.key) }
    origins += service.environment.map { ("environment", $0.origin) }
    var files: [String: (lines: [SettingLine], bytes: [UInt8])] = [:]
    var result: [SettingLine] = []
    var seen: Set<SettingLine> = []
    for (key, origin) in origins where origin.kind != .shell && origin.line > 0 {
      let file = files[origin.file] ?? (lines(of: origin.file), readFile(origin.file) ?? [])
      files[origin.file] = file
      let entry = file.bytes[origin.range.clamped(to: file.bytes.indices)]
      let count = entry.dropLast().count { $0 == 0x0a } + 1
      for var line in file.lines.dropFirst(origin.line - 1).prefix(count) {
        line.key = key
        // In flow style one line holds several keys; it counts once for all that the program reads.
        var identity = line
        if line.isProgramSetting { identity.key = nil }
        if seen.insert(identity).inserted { result.append(line) }
      }
    }
    return result
  }

  /// The files of the input that a service mounts, alone or with their folder.
  func mountedFiles(of service: ComposeService) -> [(path: String, target: String)] {
    InputFiles(paths: paths, readFile: readFile).mounted(by: service, in: project)
  }

  /// The likely intended source of a bind mount whose source is missing or empty.
  func intendedSource(of mount: VolumeMount) -> (wrong: String, right: String)? {
    guard let source = mount.projectSource, !source.isEmpty, source.hasPrefix(folder),
      !paths.contains(where: { $0.isWithin(source) })
    else { return nil }
    let used = project.services.flatMap(\.volumes).compactMap(\.projectSource) + project.files
    var unused: Set<String> = []
    for path in paths where path.hasPrefix(folder) {
      let parts = path.dropFirst(folder.count).split(separator: "/").prefix(8)
      unused.formUnion(parts.indices.map { parts[...$0].joined(separator: "/") })
    }
    unused.subtract(used.map { String($0.dropFirst(folder.count)) })
    let wrong = String(source.dropFirst(folder.count))
    return MountSource.intended(by: wrong, among: unused).map { (wrong, $0) }
  }

  // MARK: Editing

  /// The files with these lines replaced; line ends are preserved.
  func files(with changed: [SettingLine]) -> [String: [UInt8]] {
    Dictionary(grouping: changed, by: \.file).compactMapValues { changed in
      guard let bytes = readFile(changed[0].file) else { return nil }
      var lines = bytes.splitAtLineFeeds().map(Array.init)
      for line in changed where lines.indices.contains(line.number - 1) {
        let end = lines[line.number - 1].last == 0x0d ? "\r" : ""
        lines[line.number - 1] = Array((line.text.replacing("\n", with: end + "\n") + end).utf8)
      }
      return Array(lines.joined(separator: [0x0a]))
    }
  }

  /// The project as compose reads it with some files edited.
  func project(with edited: [String: [UInt8]], from files: [String]? = nil) -> ComposeProject {
    ComposeProject(
      files: files ?? project.mainFiles, environment: GeneratedSecret.standIns, profiles: ["*"],
      environmentFiles: project.environmentFiles
    ) { edited[$0] ?? readFile($0) }
  }

  /// The model of the stack with some files edited.
  func stack(with edited: [String: [UInt8]], from files: [String]? = nil) -> Stack {
    Stack(
      project(with: edited, from: files),
      files: InputFiles(paths: paths) { [readFile] in edited[$0] ?? readFile($0) })
  }

  /// The services whose compose settings differ once some files are edited.
  func servicesChanged(by edited: [String: [UInt8]]) -> [String] {
    func settings(_ service: ComposeService) -> Set<[String]> {
      Set(service.settings.map { [$0.path, $0.value] } + service.node.entries.map { [$0.key] })
    }
    let before = project(with: [:])
    return project(with: edited).services.filter {
      settings($0) != before[service: $0.name].map(settings)
    }.map(\.name)
  }
}
