import LogImport
import EvidenceFiles
import Diagnosis
import Basics
import ComposeChecks
import ComposeFile
import Docker
import FileMismatches
import Findings
import Intake
import LogStream
import Places
import StackModel

/// The facts by which some logs belong to a project: a service's name, a step of a build, a frame or
/// a message of the sources, or an error that the files bear out.
struct LogFit {
  /// The end of a log or of Compose's output.
  struct Input {
    let file: EvidenceFile
    /// The service that the file's name or first lines show.
    let owner: String?
    /// The lines behind each prefix of Compose; those without one have the empty key.
    private(set) var lines: [String: [String]] = [:]
    /// Whether it was piped or saved in the project; anybody may send a file from elsewhere.
    var isOwn: Bool = false
    private var firstPrefix: String?

    init(_ file: EvidenceFile, tail: [UInt8], namedAfter owner: String?) {
      self.owner = owner
      self.file = file
      guard file.failedBuild == nil else { return }
      for line in EngineMessage.withoutColours(String(decoding: tail, as: UTF8.self)).split(
        whereSeparator: \.isNewline)
      {
        let word = line.prefix { character in character.isAlphanumeric(or: "_.-") }
        let rest = line[word.endIndex...].drop { character in character == " " }
        let hasPrefix = word.first?.isLetter == true && rest.first == "|"
        if hasPrefix, lines.isEmpty { firstPrefix = String(word) }
        lines[hasPrefix ? String(word) : "", default: []].append(
          String(hasPrefix ? rest.dropFirst(2) : line))
      }
    }

    /// Without the rest of a prefix that was cut at the start of the text.
    var prefixes: [String] {
      let all = lines.keys.filter { prefix in !prefix.isEmpty }.sorted()
      guard let first = firstPrefix, lines[first]?.count == 1,
        all.contains(where: { other in other != first && other.hasSuffix(first) })
      else { return all }
      return all.filter { prefix in prefix != first }
    }
  }

  /// What the project has on the errors of each service that the logs are about.
  private(set) var services: [String: Workspace.Service] = [:]
  /// The service of each log whose lines name none, by its path.
  private(set) var owners: [String: String] = [:]
  /// The message with which Compose has refused the files.
  private(set) var refusal: String?

  private let stack: Stack
  private let folder: ProjectFolder

  private static let maxServices = 64
  private static let maxErrorLines = 40

  /// Nil unless each input fits.
  ///
  /// The service of a lone Dockerfile has no name that could be trusted.
  init?(_ inputs: [Input], _ project: ComposeProject, _ folder: ProjectFolder, trustsNames: Bool) {
    var files = InputFiles(isComplete: true) { path in folder.bytes(of: path, limit: 256 << 10) }
    if project.services.contains(where: { service in service.build != nil }) {
      files.listing = folder.listing
    }
    stack = Stack(project, files: files)
    self.folder = folder

    var fitting: Set<String> = []
    for input in inputs {
      let path = input.file.path
      let isPrefixed = trustsNames && input.file.kind == .composeLog
      if (trustsNames && addPrefixed(input)) || addBuild(of: input) || addMessage(of: input)
        || (!isPrefixed && addUnnamed(input, owner: trustsNames ? input.owner : nil))
        || (!isPrefixed && trustsNames && addByNames(input))
      {
        fitting.insert(path)
      }
    }
    guard inputs.map(\.file.path).allSatisfy(fitting.contains) else { return nil }
  }

  /// `ServiceFiles` expects a word, such as the engine's time, before each message.
  private static func stamped(_ lines: [String]) -> ArraySlice<UInt8> {
    ArraySlice(
      lines.map { line in (line.first?.isNumber == true ? "" : "- ") + line + "\n" }.joined().utf8)
  }

  private func examined(_ name: String, _ lines: [String] = []) -> Workspace.Service? {
    files(of: name)?.examined(for: Self.stamped(lines))
  }

  private func files(of name: String) -> ServiceFiles? {
    stack.service(named: name).map { service in ServiceFiles(of: service, in: stack.project, folder)
    }
  }

  private mutating func addPrefixed(_ input: Input) -> Bool {
    let logs = input.prefixes.map { prefix in
      LogName(paths: [], isCombined: false, container: prefix)
    }
    let names = ContainerServices.joined(StackFacts.serviceNames([], stack.project), logs: logs)
    let known = input.prefixes.filter { prefix in names[prefix] != nil }
    // Another project has a `db` too.
    guard known.count * 2 > input.prefixes.count else { return false }
    for (name, prefixes) in Dictionary(
      grouping: known.prefix(Self.maxServices), by: { prefix in names[prefix] ?? "" })
    {
      services[name] = examined(name, prefixes.flatMap { prefix in input.lines[prefix] ?? [] })
    }
    return true
  }

  private mutating func addBuild(of input: Input) -> Bool {
    guard let failure = input.file.failedBuild,
      let name = BuildDiagnosis(failure, in: stack).service
    else { return false }
    services[name] = examined(name)
    return true
  }

  /// A last message of Compose or of the engine that is about this project.
  private mutating func addMessage(of input: Input) -> Bool {
    let lines = (input.lines[""] ?? []).suffix(4).map { text in
      Evidence(source: input.file.path, text: text)
    }
    let errors = lines.compactMap(StatedError.init)
    let isExternal = errors.contains { error in
      error.kind == .external && !stack.project.externalResources(named: error.name).isEmpty
    }
    let refused = errors.first { error in
      error.kind == .refusal && error.isBorneOut(by: stack.project, mistakes: mistakes)
    }
    let service = lines.firstResult(serviceOfFailedStart)
    guard isExternal || refused != nil || service != nil else { return false }
    if let service, services[service] == nil { services[service] = examined(service) }
    refusal = refused?.line.text
    owners[input.file.path] = service ?? LineSource.compose.rawValue
    return true
  }

  private var mistakes: [String] {
    let findings = CheckList.general(skippingHostsIn: []).findings(in: stack).all.filter {
      finding in finding.severity == .error
    }
    let warnings = stack.project.warnings.filter { warning in warning.kind != .notRead }
    return findings.map { finding in "\(finding.service ?? "") \(finding.title)" }
      + warnings.map { warning in
        warning.kind == .variable ? warning.message : "\(warning.service ?? "") \(warning)"
      }
  }

  private func serviceOfFailedStart(_ line: Evidence) -> String? {
    guard let message = EngineMessage.list(output: Array(line.text.utf8)).first, message.isFailure
    else { return nil }
    guard message.name.isEmpty else {
      return ContainerServices.service(of: message.name, in: stack.project)
    }
    return StartDiagnosis(line, of: nil, in: stack) { name in
      examined(name)?.manifests?.dependencies ?? []
    }?.service
  }

  /// The one service after which a log is named, or whose sources or start it shows.
  private mutating func addUnnamed(_ input: Input, owner: String?) -> Bool {
    guard input.file.kind.isLog else { return false }
    let lines = ([""] + input.prefixes).flatMap { prefix in input.lines[prefix] ?? [] }
    let names =
      owner.map { name in [name] } ?? stack.project.services.prefix(Self.maxServices).map(\.name)
    let log = Self.stamped(lines)
    let end = LogEnd(log)
    let hasOwnFrames = end.frames.contains { frame in frame.path.first == "/" }
    let found = names.compactMap { name -> (name: String, known: Workspace.Service)? in
      guard let files = files(of: name) else { return nil }
      let known = files.examined(for: log)
      if owner != nil || !known.sources.isEmpty { return (name, known) }
      // Frames of which the project has none are those of another program.
      guard !hasOwnFrames, files.isAuthor(of: end) || explainsError(in: lines, of: name, known)
      else { return nil }
      return (name, known)
    }
    let longest = found.map { _, known in known.agreeingPathParts }.max()
    let best = found.filter { _, known in known.agreeingPathParts == longest }
    guard best.count == 1, let (name, known) = best.first else { return false }
    // Somebody has joined the logs of two services, and nothing says which wrote a line.
    let frames = Set(known.sources.map(\.path))
    let hasOtherWriter = found.contains { _, other in
      !other.sources.isEmpty && frames.isDisjoint(with: other.sources.map(\.path))
    }
    guard !hasOtherWriter else { return false }
    services[name] = services[name] ?? known
    owners[input.file.path] = name
    return true
  }

  /// The one service whose variable, container or image a log names, or else the project's only one.
  private mutating func addByNames(_ input: Input) -> Bool {
    guard input.file.kind.isLog, input.prefixes.isEmpty, let lines = input.lines[""] else {
      return false
    }
    // A message of Compose that the files do not bear out is about another project.
    let kinds = lines.suffix(4).compactMap { text in
      StatedError(Evidence(source: "", text: text))?.kind
    }
    guard !kinds.contains(.refusal), !kinds.contains(.external) else { return false }
    let words = lines.suffix(Self.maxErrorLines).flatMap { line in
      line.split { character in !character.isAlphanumeric(or: "_-./") }
    }
    let logged = Set(words.map { word in String(word.trimming(while: "./".contains)) })
    let all = stack.project.services
    let named = all.prefix(Self.maxServices).filter { service in
      !logged.isDisjoint(with: service.distinctNames(isAlone: all.count == 1))
    }
    let fitting = named.isEmpty && input.isOwn ? all : named
    guard fitting.count == 1, let files = files(of: fitting[0].name) else { return false }
    // The frames of a service with code of its own would have been found in that code.
    let log = Self.stamped(lines)
    guard
      !LogEnd(log).frames.contains(where: { frame in frame.path.first == "/" })
        || !(files.mounted + files.built).contains(where: ServiceFiles.isSourceCode)
    else { return false }
    services[fitting[0].name] = services[fitting[0].name] ?? files.examined(for: log)
    owners[input.file.path] = fitting[0].name
    return true
  }

  /// A start command or a runtime is common to many projects, so the files must also explain an error.
  private func explainsError(in lines: [String], of name: String, _ known: Workspace.Service)
    -> Bool
  {
    var process = FailingProcess(containerOf: name, in: stack)
    process.dependencies = known.manifests?.dependencies ?? []
    let last = lines.suffix(Self.maxErrorLines).distinct()
    return process.isShown(in: last.joined(separator: "\n"))
      && last.contains { text in process.mismatch(for: Evidence(source: "", text: text)) != nil }
  }
}

extension Workspace.Service {
  /// How many parts at the ends of its frames' paths are those of its files.
  fileprivate var agreeingPathParts: Int {
    sources.reduce(0) { sum, source in sum + PathMatch(source.file.path, logged: source.path).depth
    }
  }
}

extension ComposeService {
  /// The names that hardly another project has; a variable such as `PORT` or `DATABASE_URL` is in most.
  ///
  /// Among several services, an error that quotes a value may be a server's complaint about its client.
  fileprivate func distinctNames(isAlone: Bool) -> [String] {
    let variables = environment.map(\.name).filter { name in
      name.split(separator: "_").count > 2 || name.contains("_") && name.count >= 14
    }
    let values = environment.map(\.value).filter { value in
      isAlone && build == nil && value.count >= 10 && value.first?.isLetter == true
    }
    let names = [
      containerName?.value, image.map { image in ImageReference(image.value).repository },
    ]
    return variables
      + (names.compactMap(\.self) + values).filter { name in name.contains(where: "._-/".contains) }
  }
}
