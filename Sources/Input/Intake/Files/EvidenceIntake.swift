import FileMismatches
import Basics
package import Docker
package import EvidenceFiles
package import Findings
import LogImport
import LogStream

/// The listed and classified inputs, before analysis.
package struct EvidenceIntake {
  package private(set) var files: [EvidenceFile] = []
  /// The files that the source policy withholds; only their secrets are read.
  private(set) var privateFiles: [EvidenceFile] = []
  /// Unused inputs, with the reason.
  package private(set) var refused: [InputSummary] = []
  /// Error messages for standard error.
  package private(set) var problems: [String] = []
  /// The bytes of each paste that are in none of its pieces, by path.
  private(set) var skippedBytes: [String: Int] = [:]
  /// The logs that were analysed while they arrived; they are not read again.
  package private(set) var streamedLogs: [LogPart] = []
  /// Each paste and each output of compose with all its lines, by path.
  private var wholeTexts: [String: EvidenceFile] = [:]
  /// The folder in which the sources of the logs may lie.
  package private(set) var project: LocalProject?
  /// Whether a compose file comes from a bundle, a paste, or a folder other than the current project.
  package private(set) var hasSendersComposeFile: Bool = false
  private let input: EvidenceEntry?
  private let takesPastesApart: Bool
  private var limits = EvidenceTree.Limits()

  /// Lists and classifies the files at each path; `-` is standard input.
  package init(paths: [String], root: String? = nil) {
    self.init(paths.map(EvidenceSource.path), root: root)
  }

  /// Lists and classifies the files of each source.
  ///
  /// Names are relative to `root`; without one each path is its own. `input` stands for `-`.
  package init(
    _ sources: [EvidenceSource], root: String? = nil, input: EvidenceEntry? = nil,
    temporaryFolder: String? = nil, takesPastesApart: Bool = true
  ) {
    self.input = input
    self.takesPastesApart = takesPastesApart
    if let temporaryFolder { limits.temporaryFolder = temporaryFolder }
    var found: [Found] = []
    for source in sources where !source.isDoubtful {
      guard let tree = list(source) else { continue }
      let contents = source.contents
      let isNamed = tree.entries.count == 1 && tree.entries.first?.path.contains("/") == false
      let layout = BundleLayout(paths: tree.entries.map(\.path))
      let containers = EngineContainers(tree)
      found += tree.entries.map { entry in
        Found(
          root: source.name, entry: entry, isNamed: isNamed,
          content: contents[entry.path] ?? containers.contents[entry.path] ?? .unknown,
          role: layout.role(of: entry.path).map { role in
            guard case .log(let id) = role else { return role }
            return .log(container: containers.names[id] ?? id)
          })
      }
    }
    // Two folders may hold files of the same name; evidence needs unique names.
    let names =
      root.map { root in found.map { UniqueFileNames.below(root, $0.root, $0.entry.path) } }
      ?? UniqueFileNames.of(found.map { ($0.root, $0.entry.path) })
    // A single log of a bundle is identified by its path below the bundle's root.
    let layout = root.map { _ in BundleLayout(paths: names) }
    let named = Set(sources.filter(\.isPath).map(\.name))
    for (file, name) in zip(found, names) {
      var file = file
      file.entry.path = name
      file.role = file.role ?? layout?.role(of: name)
      if !file.isNamed, name.split(separator: "/").contains(where: Self.codeFolders.contains) {
        file.role = .foreign("a part of a repository or of installed packages")
      }
      let known = files.count
      add(file)
      if named.contains(file.root), files[known...].contains(where: \.isSendersComposeFile) {
        hasSendersComposeFile = true
      }
    }
    parseInspectOutput()
    placeEnvironmentFiles(among: zip(found, names).filter(\.0.isNamed).map(\.1))
    files.sort { $0.path < $1.path }
    markProjectFiles()
    let withheld = withheldPaths
    privateFiles = files.filter { file in withheld.contains(file.path) }
    files.removeAll { file in withheld.contains(file.path) }
    setLettersAside()
    findOwnersOfLogs()
    readFailedBuilds()
    for case .collected(let stack) in sources { join(stack) }
    let empty = files(.empty)
    if !hasEvidence, problems.isEmpty, !empty.isEmpty {
      problems.append("\(empty.map(\.path).listed(max: 1)): \(Self.empty)")
    }
  }

  /// Adds the files of the project that was found for the logs.
  package mutating func add(project: CollectedStack) {
    let added = EvidenceIntake([.collected(project)])
    files += added.files
    refused += added.refused
    join(project)
  }

  /// Takes the folder of a stack, and the services that it knows for logs.
  private mutating func join(_ stack: CollectedStack) {
    project = stack.project ?? project
    for (index, file) in files.enumerated() where file.kind == .log && file.container == nil {
      files[index].container = stack.logOwners[file.path]
    }
  }

  private mutating func readFailedBuilds() {
    for (index, file) in files.enumerated() where file.kind == .composeOutput {
      let limit = EvidenceReader.maxFileBytes
      guard let source = try? file.entry.open(), let bytes = try? source.bytes(limit: limit + 1),
        bytes.count <= limit
      else { continue }
      files[index].failedBuild = FailedBuild(bytes, source: file.path) { line in
        source.rewritten?.fileLine(of: line) ?? line
      }
    }
  }

  /// Folders whose files may have no ending, like a log, and never are one.
  private static let codeFolders: Set<Substring> = [".git", "node_modules", "site-packages"]

  /// Parses the saved output of `docker inspect`, once for all who need its containers.
  private mutating func parseInspectOutput() {
    for (index, file) in files.enumerated() where file.kind == .inspect && file.inspected == nil {
      guard let (bytes, isCut) = try? file.contents(limit: EvidenceReader.maxFileBytes), !isCut
      else { continue }
      files[index].inspected = InspectOutput.parse(bytes)
    }
  }

  /// Puts env files that the user named beside a bundle where compose had them.
  private mutating func placeEnvironmentFiles(among named: [String]) {
    let places = ProjectEnvironmentFiles.places(of: named, in: self)
    for (index, file) in files.enumerated() {
      if let place = places[file.path] { files[index].entry.path = place }
    }
  }

  /// Classifies the env files and the mounted files of the project, whose names prove nothing.
  private mutating func markProjectFiles() {
    // Of a mounted folder, `collect` takes nothing but configuration.
    let isCollected = !files(.workspace).isEmpty
    let own = EvidenceReader(self).projectFiles.filter { file in
      let isEvidence =
        !file.name.contains("/") || ["logs", "api"].contains(where: file.name.isWithin)
      return file.isConfiguration || isCollected && file.role == .inMountedFolder && !isEvidence
    }
    let byPath = Dictionary(own.map { ($0.path, $0) }) { first, _ in first }
    for (index, file) in files.enumerated() {
      guard let known = byPath[file.path] else { continue }
      files[index].projectFile = known
      switch (known.role, file.kind) {
      case (.environment, .other), (.environment, .empty), (.environment, .log):
        files[index].kind = .environmentFile
        refused.removeAll { $0.path == file.path }
      case (_, .log) where file.container == nil && file.piece == nil:
        files[index].kind = .other(why: EvidenceKind.mounted)
        refused.append(
          Self.unused(file.path, "other", EvidenceKind.mounted, bytes: file.entry.size))
      default: break
      }
    }
  }

  /// The logs of one service that nothing but their file's name tells apart.
  private var looseLogs: [Int] {
    files.indices.filter { index in
      let file = files[index]
      return file.kind == .log && file.container == nil && file.piece == nil && file.path != "-"
        && !file.entry.isPipe && !file.entry.isStream
    }
  }

  /// Leaves out notes beside other logs; one that is the only text may quote all there is.
  private mutating func setLettersAside() {
    let logCount = files.count(where: \.kind.isLog)
    let letters = looseLogs.filter { index in
      let file = files[index]
      guard logCount > 1, file.entry.size <= CoverNoteDetector.maxBytes,
        let (bytes, isCut) = try? file.contents(limit: CoverNoteDetector.maxBytes), !isCut
      else { return false }
      return CoverNoteDetector.matches(name: file.path.lastPathPart ?? "", bytes)
    }
    guard letters.count < logCount else { return }
    for index in letters {
      files[index].kind = .other(why: CoverNoteDetector.reason)
      refused.append(
        Self.unused(
          files[index].path, "other", CoverNoteDetector.reason, bytes: files[index].entry.size))
    }
  }

  /// Gives logs whose names are no service's to the services that lack one.
  private mutating func findOwnersOfLogs() {
    // `collect` names each log after its service.
    guard files(.workspace).isEmpty, !looseLogs.isEmpty else { return }
    var (inputs, ignored): ([InputSummary], [String]) = ([], [])
    let reader = EvidenceReader(self)
    let project = reader.composeProject(reader.labels, &inputs, &ignored)
    let logs = LogSet.all(of: files).sets.map(\.name)
    let names = ContainerServices.joined(StackFacts.serviceNames(containers, project), logs: logs)
    guard !names.isEmpty else { return }
    let (singles, services) = (LogChoice(logs) { names[$0] }.singles, Set(names.values))
    let strays = singles.filter { !services.contains($0.service) && !$0.service.contains("/") }
    let strayPaths = Set(strays.flatMap(\.log.paths))
    let unknown = looseLogs.filter { strayPaths.contains(files[$0].path) }.prefix(Self.maxLooseLogs)
    let owners = LogOwners(project, containers)
      .owners(of: unknown.map { files[$0] }, logged: Set(singles.map(\.service)))
    for index in unknown { files[index].container = owners[files[index].path] }
  }

  /// Nobody names more files by hand.
  private static let maxLooseLogs = 200

  /// The compose files, env files and mounted configuration files, with their bytes.
  package var projectTexts: [(file: ProjectFile, bytes: [UInt8])] {
    files.compactMap { file in
      guard let known = file.projectFile, let (bytes, isCut) = try? file.contents(limit: 256 << 10),
        !isCut, !bytes.contains(0)
      else { return nil }
      return (known, bytes)
    }
  }

  private mutating func list(_ source: EvidenceSource) -> EvidenceTree? {
    let path = source.name
    if path == "-", let input { return EvidenceTree(input) }
    let tree: EvidenceTree
    do {
      tree = try source.tree(limits: limits)
    } catch {
      problems.append("\(path): \(error.reason); name a folder, a log, a bundle or -")
      refused.append(Self.unused(path, "missing", error.reason))
      return nil
    }
    for skipped in tree.skipped {
      refused.append(Self.unused(skipped.path, "refused", skipped.reason))
    }
    problems += LeftOut.problems(of: tree)
    if tree.entries.isEmpty, tree.skipped.isEmpty {
      problems.append("\(path): the folder is empty; name a folder with logs, or a log file")
    }
    return tree
  }

  /// An entry of one of the paths that the user named.
  private struct Found {
    var root: String
    var entry: EvidenceEntry
    var isNamed: Bool
    var content: CollectedStack.Content
    var role: BundleLayout.Role?
  }

  private mutating func add(_ found: Found) {
    do {
      if case .foreign(let why) = found.role {
        return add(found.entry, .other(why: why), found, isNamed: false)
      }
      if let kind = found.content.kind { return add(found.entry, kind, found, isNamed: false) }
      guard let known = try recognise(found) else { return }
      add(known.entry, known.kind, found, isNamed: found.isNamed)
    } catch {
      let (entry, why) = (found.entry, error.reason)
      problems.append("\(entry.path): \(why); it is skipped")
      refused.append(Self.unused(entry.path, "unreadable", why, bytes: entry.size))
    }
  }

  /// Classifies a file; nil for a paste, whose pieces are added instead.
  private mutating func recognise(
    _ found: Found
  ) throws(LogStreamError) -> (entry: EvidenceEntry, kind: EvidenceKind)? {
    var start = try EvidenceStart(found.entry)
    var known = RecognisedFile(start, isNamed: found.isNamed, found.role)
    let mayBePaste =
      takesPastesApart && found.role == nil
      && (known.kind.isLog || known.kind.isEngineResponse || known.kind == .composeOutput)
    let style = mayBePaste ? PasteStyle(head: start.text, path: found.entry.path) : nil
    // Anything but a log is read more than once, which a pipe allows only from memory.
    if !start.isComplete, style != nil || found.entry.isPipe && !known.kind.isLog {
      start = try start.extended(to: Paste.maxBytes)
      known = RecognisedFile(start, isNamed: found.isNamed, found.role)
    }
    // What the tools of a build print looks like logs, prompts and prose, and is none of them.
    let mayBeBuild =
      known.kind == .composeOutput || style?.isComposeOutput == true
      || FailedBuild.beginsWithinStep(start.text)
      || known.kind == .log && style == nil && found.role == nil
        && FailedBuild.endsLikeFailure(start.text)
    let isBuild = mayBeBuild && start.isComplete && FailedBuild.isAll(of: start.text)
    if isBuild { known = RecognisedFile(start.entry, head: [], kind: .composeOutput) }
    if !isBuild, let style, let paste = PastedFile(start, style: style, kind: known.kind) {
      guard !paste.files.isEmpty else { return (start.entry, .other(why: Self.prose)) }
      files += paste.files
      wholeTexts[found.entry.path] = PastedFile.whole(start.entry, style: style)
      skippedBytes[found.entry.path] = paste.skippedBytes
      if let failure = start.failure {
        problems.append(Self.damaged(found.entry.path, failure.reason))
      }
      return nil
    }
    if known.kind == .composeOutput {
      wholeTexts[found.entry.path] = PastedFile.whole(
        start.entry, style: style ?? .composeOutput, container: LineSource.compose.rawValue)
    }
    // A truncated log is usable; a truncated document is not.
    if let failure = start.failure, !known.kind.isLog, known.kind != .events { throw failure }
    // Standard input has no file name, and its reader reports why it is not a log.

    let isKnown = known.kind.isLog || (known.kind.isEngineResponse || isBuild) && start.isComplete
    return (known.entry, found.entry.path == "-" && !isKnown ? .log : known.kind)
  }

  private mutating func add(
    _ entry: EvidenceEntry, _ kind: EvidenceKind, _ found: Found, isNamed: Bool
  ) {
    var file = EvidenceFile(entry: entry, kind: kind)
    switch kind {
    case .empty: refused.append(Self.unused(entry.path, "empty", Self.empty, bytes: entry.size))
    case .other(let why):
      refused.append(Self.unused(entry.path, "other", why, bytes: entry.size))
      if isNamed || why == EvidenceKind.tooDeep {
        problems.append("\(entry.path): \(why); nothing in it can be analysed")
      }
    default: if case .log(let container) = found.role { file.container = container }
    }
    switch found.content {
    case .containers(let list): file.inspected = .success(InspectOutput(containers: list))
    case .unreadLog(let stream): file.entry = EvidenceEntry(path: entry.path, stream: stream)
    case .checks(let checks): file.checks = checks
    case .log(let streamed?): streamedLogs.append(streamed)
    default: break
    }
    files.append(file)
  }

  private static let prose = "text without a log: put the log between two lines of ```"

  /// The message for a file that is read up to its damage.
  package static func damaged(_ path: String, _ reason: String) -> String {
    "\(path): \(reason); what was read before is analysed"
  }

  /// Why a log may be empty; most programs write what goes wrong to standard error.
  static let empty =
    "empty: the container printed nothing, or only its standard output was saved; "
    + "`docker logs CONTAINER > FILE 2>&1` saves both"

  /// The files of one kind, in the order of their paths.
  package func files(_ kind: EvidenceKind) -> [EvidenceFile] { files.filter { $0.kind == kind } }

  /// The logs for a reader, who also gets the lines of builds, of compose and of the terminal.
  package var viewedLogs: [EvidenceFile] {
    let logs = files.filter { $0.kind.isLog && wholeTexts[$0.path] == nil }
    return logs + wholeTexts.values.filter(\.entry.isRereadable).sorted { $0.path < $1.path }
  }

  /// The containers of all saved output of `docker inspect`.
  package var containers: [ContainerInspection] {
    files.flatMap { (try? $0.inspected?.get().containers) ?? [] }
  }

  /// Whether anything can be analysed.
  package var hasEvidence: Bool {
    files.contains { file in
      switch file.kind {
      case .other, .empty, .environmentFile: false
      default: true
      }
    }
  }

  /// Accounts for the text between the pieces of each paste, in the first input with its path.
  package func noteSkippedText(in inputs: inout [InputSummary]) {
    var rest = skippedBytes
    for index in inputs.indices {
      guard let bytes = rest.removeValue(forKey: inputs[index].path), bytes > 0 else { continue }
      inputs[index].bytes += bytes
      inputs[index].skipped.append(
        InputSummary.Region(offset: 0, bytes: bytes, why: "prompts, prose or progress"))
    }
  }

  /// An input that is listed and not used.
  package static func unused(
    _ path: String, _ format: String, _ note: String, bytes: Int = 0
  ) -> InputSummary {
    InputSummary(path: path, format: format, bytes: bytes, used: false, note: note)
  }
}
