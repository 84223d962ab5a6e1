import Builds
import Basics
import CauseSources
import ComposeFile
import EvidenceFiles
import Findings
import Intake
import Interpretation
import Places
import StackModel

/// The project files that one service is made from: its settings, its mounts and its build.
struct ServiceFiles {
  private let service: ComposeService
  private let folder: ProjectFolder
  private let quotable: SourceFolder
  let settings: [String]
  private(set) var mounted: [String] = []
  /// The Dockerfile, and the files that it copies and no mount covers.
  private(set) var built: [String] = []
  /// The build's folder or Dockerfile, if it does not exist.
  private(set) var missingBuildFile: String?
  private var build: Build?

  private static let maxSearchedBytes = 4 << 20
  /// So many files of each role are remembered; a folder with more holds code or data.
  private static let maxRemembered = 48
  private static let dataEndings: Set<Substring> = [
    "log", "csv", "tsv", "jsonl", "db", "pid", "lock", "bak", "md", "sql", "pem", "crt", "key",
  ]

  /// Files with dependencies, which have no ending of source code or configuration.
  private static let manifests: Set<String> = [
    "requirements.txt", "package.json", "package-lock.json", "yarn.lock", "go.mod", "Gemfile",
    "Gemfile.lock", "Pipfile", "poetry.lock", "uv.lock", "composer.json", "composer.lock",
    "Cargo.lock",
  ]

  init(of service: ComposeService, in project: ComposeProject, _ folder: ProjectFolder) {
    (self.service, self.folder) = (service, folder)
    quotable = folder.sources(of: project)
    let variables = project.environmentFiles + service.environmentFiles.map(\.path)
    settings = (project.files + variables).compactMap { ProjectPath.joined("", $0) }.distinct()
    for source in Self.mountSources(of: service) {
      // A folder also holds what the program writes, so only code and configuration count there.
      mounted += folder.files(below: source).filter {
        $0 == source || Self.isWrittenByHand($0)
          || ConfigurationFile.matches($0) && !Self.isWritable($0, in: project)
      }
    }
    mounted = mounted.distinct().filter { !settings.contains($0) }
    if let options = project.buildOptions(of: service) {
      readBuild(options, besides: Set(mounted + settings))
    }
  }

  /// The files that exist: the settings, the mounted ones and those of the build.
  var byRole: [[Workspace.File]] {
    [dated(settings, .settings), dated(mounted, .mounted), dated(built, .built)]
  }

  /// The files of a good state; in a small folder that no service writes to, names do not matter.
  func remembered(in project: ComposeProject) -> [Workspace.File] {
    let others = Self.mountSources(of: service).filter { !$0.isEmpty }.map(folder.files)
      .filter { $0.count <= Self.maxRemembered }.joined()
      .filter { !Self.isWritable($0, in: project) && !settings.contains($0) }
    func kept(_ names: [String]) -> [String] {
      let all = names.distinct().filter {
        !Self.dataEndings.contains($0.split(separator: ".").last ?? "")
      }
      return Array(
        (all.filter { !Self.isSourceCode($0) } + all.filter(Self.isSourceCode)).prefix(
          Self.maxRemembered))
    }
    return dated(settings, .settings) + dated(kept(mounted + others), .mounted)
      + dated(kept(built), .built)
  }

  private func dated(_ names: [String], _ role: Workspace.File.Role) -> [Workspace.File] {
    names.compactMap { name in
      folder.timeOfSaving(name).map { Workspace.File(path: name, role: role, saved: $0) }
    }
  }

  /// Whether any service can write to a file.
  static func isWritable(_ file: String, in project: ComposeProject) -> Bool {
    project.services.flatMap(\.volumes).filter { $0.kind == .bind && !$0.isReadOnly }
      .compactMap { $0.source.flatMap(path) }.contains { $0.isEmpty || file.isWithin($0) }
  }

  /// Whether a file is code; `settings.py` and `config.inc.php` are settings in a program's language.
  static func isSourceCode(_ path: String) -> Bool {
    let parts = (path.lastPathPart ?? "").lowercased().split(separator: ".").map(String.init)
    let isSettings = parts.dropLast().contains {
      ["conf", "config", "configuration", "settings"].contains(where: $0.hasSuffix)
    }
    let ending = parts.dropFirst().last ?? ""
    return !isSettings
      && (StackFrame.fileEndings.contains(ending)
        || ["jsp", "html", "css", "vue", "lua", "pl"].contains(ending))
  }

  private static func mountSources(of service: ComposeService) -> [String] {
    service.volumes.filter { $0.kind == .bind }.compactMap { $0.source.flatMap(path) }
  }

  /// A path relative to the project, empty for its folder; nil for one outside of it.
  private static func path(_ written: String) -> String? {
    ProjectPath.joined("", written + "/-").map { String($0.dropLast(2)) }
  }

  static func isWrittenByHand(_ path: String) -> Bool {
    let ending = String(path.split(separator: ".").last ?? "")
    return StackFrame.fileEndings.contains(ending) || manifests.contains(path.lastPathPart ?? "")
      || ConfigurationFile.matches(path) && !["json", "xml"].contains(ending)
  }

  private mutating func readBuild(_ options: Build.Options, besides others: Set<String>) {
    missingBuildFile = [options.context, options.dockerfile].first { path in !folder.exists(path) }
    guard let build = folder.build(options) else { return }
    self.build = build
    missingBuildFile = nil
    let named = Set(build.contextCopies.flatMap(\.sources).map(\.path).map(build.projectPath))
    let sources = Self.mountSources(of: service)
    let files = folder.files(below: options.context).filter { file in
      (named.contains(file) || Self.isWrittenByHand(file)) && build.copies(file)
        // The build installs what a manifest lists, so a mount does not bring that up to date.
        && (Self.manifests.contains(file.lastPathPart ?? "")
          || !others.contains(file) && !sources.contains(where: file.isWithin))
    }
    built = ([build.options.dockerfile] + files).distinct()
    mounted.removeAll(where: Set(built).contains)
  }

  /// What the project has on the errors at the end of a log, in which a word precedes each message.
  func examined(for log: ArraySlice<UInt8>) -> Workspace.Service {
    var known = Workspace.Service()
    known.misplacedFiles = folder.misplacedFiles(of: service, namedIn: log)
    guard !mounted.isEmpty || !built.isEmpty else { return known }
    known.sources = sourceLines(at: LogEnd(log))
    let failed = FailedImport.all(in: log)
    guard !failed.isEmpty || build != nil else { return known }
    known.modules = failed.compactMap { failure in
      (mounted + built).first { failure.folder(holding: $0) != nil }
    }
    let buildFiles = build.map { build in folder.files(below: build.options.context) } ?? []
    let paths = (buildFiles + mounted).filter(Manifest.matches).distinct().prefix(
      Self.maxRemembered)
    known.manifests = paths.compactMap { path in
      guard let bytes = folder.bytes(of: path, limit: 128 << 10) else { return nil }
      let text = String(decoding: PlainText.utf8(bytes).filter { $0 != 0x0D }, as: UTF8.self)
      var manifest = Manifest(path: path, text: text)
      manifest.saved = folder.timeOfSaving(path)
      if let build, build.copies(path) || build.mountsContext {
        manifest.note(dockerfile: build.dockerfile)
      }
      return manifest
    }
    return known
  }

  /// Whether the service's code wrote the errors of a log; false if it is too large to be sure.
  func isAuthor(of log: LogEnd) -> Bool {
    let code = sources((mounted + built).filter(Self.isSourceCode))
    return log.evidence(in: code).showsAuthor && !code.isPartial
  }

  private func sources(_ paths: [String]) -> ProjectSources {
    ProjectSources(paths: paths, maxSearchedBytes: Self.maxSearchedBytes, read: quotable.text(of:))
  }

  /// The lines of project files that the frames name; a withheld file gives only its name.
  private func sourceLines(at log: LogEnd) -> [Workspace.SourceLine] {
    let ofImage = sources(built)
    let all = sources(built + mounted)
    func file(of frame: StackFrame) -> String? {
      let path = frame.path
      guard !path.split(separator: "/").contains("..") else { return nil }
      if service.mount(holding: path)?.kind == .bind { return service.projectFile(mountedAt: path) }
      if let source = build?.image?.files[path]?.source, built.contains(source) { return source }
      return (path.hasPrefix("/") ? ofImage : all).source(of: frame, in: log.traceLines)?.file
    }
    return log.frames.compactMap { frame in
      guard let name = file(of: frame), folder.regularFile(name) != nil,
        let saved = folder.timeOfSaving(name)
      else { return nil }
      let line = all.line(frame.line, of: name)
      // A part of a secret would not be recognised as one, so a long line is left out whole.
      return Workspace.SourceLine(
        path: frame.path, line: frame.line,
        file: Workspace.File(
          path: name, role: built.contains(name) ? .built : .mounted, saved: saved),
        text: line.flatMap { text in text.count <= 400 ? text.trimmingBlanks : nil })
    }
  }
}
