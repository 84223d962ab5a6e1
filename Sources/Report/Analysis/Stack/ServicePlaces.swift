import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Places
import Remedies
import StackModel

/// Gathers the text in which the errors of a service are looked up.
final class ServicePlaces {
  private typealias Line = SearchedSettings.Line

  private let model: Stack
  private let engine: EngineRecords
  private let text: ProjectText
  private let secretFiles: Set<String>
  private var searches: [String: PlaceSearch] = [:]

  /// So many services are searched, each with the files of so many others.
  static let maxServices: Int = 32
  private static let maxLines = 100_000
  /// The keys of a service whose values its program sees.
  private static let keys: Set<String?> = [
    "environment", "command", "entrypoint", "labels", "volumes", "user", "working_dir",
  ]

  init(_ model: Stack, _ evidence: StackEvidence) {
    (self.model, engine) = (model, evidence.engine)
    secretFiles = Set(
      ProjectFile.all(of: model.project, paths: evidence.paths).filter(\.isSecret).map(\.path))
    text = ProjectText(
      model.project, paths: evidence.paths, readFile: evidence.readFile)
  }

  /// Nil for a service that the compose files do not have.
  func search(of name: String) -> PlaceSearch? {
    searches[name] = searches[name] ?? model.service(named: name).map(makeSearch)
    return searches[name]
  }

  private func makeSearch(of service: ComposeService) -> PlaceSearch {
    let name = service.name
    var settings = SearchedSettings()
    let servers = model.dependencies(of: name)
    var (written, files): ([Line], [String: SearchedSettings.Owner]) = ([], [:])
    let others = model.services.filter { $0.name != name }.prefix(Self.maxServices)
    for other in [service] + others {
      let owner: SearchedSettings.Owner =
        other.name == name ? .service : servers.contains(other.name) ? .server : .other
      written += text.writtenLines(of: other).map {
        let isForProxy = $0.key == "labels" && owner == .other
        return Line($0, isForProxy ? .server : Self.keys.contains($0.key) ? owner : .other)
      }
      for (path, target) in textFiles(of: other) + model.copiedFiles(of: other)
      where settings.lines.count < Self.maxLines && files[path] == nil {
        files[path] = owner
        if owner == .service { settings.targets[path] = target }
        settings.lines += text.lines(of: path).map { Line($0, owner) }
      }
    }
    let environment = model.project.environmentFiles.flatMap(text.lines).map { Line($0, .other) }
    let own = written.filter { $0.owner == .service } + comments(of: service)
    let all = (own + written + environment).distinct { "\($0.file):\($0.number)" }
    settings.lines = all.filter { files[$0.file] == nil } + settings.lines
    let used = Set(
      model.project.variables.map(\.name) + model.services.flatMap(\.environment).map(\.name))
    settings.environment = (
      model.project.environmentFiles.first ?? ".env",
      environment.filter { !used.contains($0.text.prefix { $0 != "=" }.trimmingBlanks) }
    )
    func line(_ origin: SettingOrigin, with word: String) -> Line? {
      own.first { $0.file == origin.file && $0.number >= origin.line && $0.text.contains(word) }
    }
    settings.mounts = service.volumes.compactMap { mount in
      line(mount.origin, with: mount.target).map { (mount.target, $0) }
    }
    settings.variables = variables(of: service).compactMap { variable in
      guard let use = line(variable.origin, with: variable.name) else { return nil }
      if variable.outcome == .unset { return (variable.name, use, nil) }
      guard case .set(let origin) = variable.outcome else { return nil }
      return line(origin, with: variable.name).map { (variable.name, use, $0) }
    }
    let program = service.commandWords.prefix(1).filter { $0.first?.isLetter == true }
    settings.ordinaryWords = Set([name] + program)
    let items = service.node["command"]?.items.compactMap(\.text) ?? []
    if !service.commandWords.contains("-c") {
      settings.joinedArguments = items.filter {
        $0.contains(" ") && !$0.contains(where: "\"'".contains)
      }
    }
    return PlaceSearch(service: name, settings)
  }

  func keys(of name: String) -> ComposeKeys {
    func origins(_ node: ComposeNode) -> [SettingOrigin] {
      node.text == nil ? (node.items + node.entries.map(\.value)).flatMap(origins) : [node.origin]
    }
    return ComposeKeys { [model, text] key in
      guard let service = model.service(named: name) else { return [] }
      let variables = service.environment.filter { "environment." + $0.name.lowercased() == key }
      let node = service.node[path: key.split(separator: ".").map(String.init)]
      let all = key.isEmpty ? [service.origin] : node.map(origins) ?? variables.map(\.origin)
      return all.prefix(Self.maxServices).compactMap(text.line).map { Line($0, .service) }
    }
  }

  /// Where the server's port is set, for a cause about a closed port: either side may be wrong.
  func facts(on cause: FoundCause) -> [String] {
    let mismatch = cause.mismatch.map { model.mismatches[$0] }
    let isClosed =
      mismatch?.kind == .port || cause.supporting.contains("check/published-port-closed")
    guard isClosed, let server = mismatch?.server ?? cause.service,
      let place = search(of: server)?.unusedPort(among: model.directory.observedPorts(of: server))
    else { return [] }
    return [place.note]
  }

  /// The variables in the environment and the command, unless the container has other values.
  ///
  /// The shell that started it may have set a variable that is unset here.
  private func variables(of service: ComposeService) -> [VariableUse] {
    let container = engine.inspections.values.first { $0.service == service.name && !$0.isOneOff }
    var uses = service.environment.filter { variable in
      container?.assignments.contains { $0 == (variable.name, variable.value) } ?? true
    }.flatMap(\.variables)
    if (service.command?.value ?? []).allSatisfy({ container?.command.contains($0) ?? true }) {
      service.node["command"]?.collect(&uses)
    }
    return uses
  }

  /// The comments in a service's block and env files, which may be settings that are switched off.
  private func comments(of service: ComposeService) -> [Line] {
    let indent = service.origin.column ?? 1
    let block = text.lines(of: service.origin.file).dropFirst(service.origin.line)
      .map { Line($0, .service) }
      .prefix { $0.isComment || $0.text.prefix(indent).allSatisfy(\.isWhitespace) }
    let files = service.environmentFiles.compactMap { ProjectPath.joined("", $0.path) }
    return (block + files.flatMap(text.lines).map { Line($0, .service) }).filter(\.isComment)
  }

  /// The mounted files without secrets and logs.
  private func textFiles(of service: ComposeService) -> [(path: String, target: String)] {
    model.files.mounted(by: service, in: model.project).filter { path, target in
      // In a saved stack, the project's folder also holds the evidence.
      let source = service.mount(holding: target)?.projectSource
      let isBesideEvidence = source.map { text.folder.isWithin($0) } ?? false
      return !secretFiles.contains(path)
        && !path.hasSuffix(".log")
        && (!isBesideEvidence || ConfigurationFile.matches(path) && !path.hasSuffix(".json"))
    }
  }
}

extension SearchedSettings.Line {
  fileprivate init(_ line: SettingLine, _ owner: SearchedSettings.Owner) {
    self.init(file: line.file, number: line.number, text: line.text, owner: owner)
  }
}
