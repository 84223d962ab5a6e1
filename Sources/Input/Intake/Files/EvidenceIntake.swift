import FileMismatches
import Basics
package import Docker
package import EvidenceFiles
package import Findings
import LogImport
import LogStream

/// The listed and classified inputs, before analysis.
package struct EvidenceIntake {
  package internal(set) var files: [EvidenceFile] = []
  /// The files that the source policy withholds; only their secrets are read.
  private(set) var privateFiles: [EvidenceFile] = []
  /// Unused inputs, with the reason.
  package internal(set) var refused: [InputSummary] = []
  /// Error messages for standard error.
  package internal(set) var problems: [String] = []
  /// The bytes of each paste that are in none of its pieces, by path.
  var skippedBytes: [String: Int] = [:]
  /// The logs that were analysed while they arrived; they are not read again.
  package internal(set) var streamedLogs: [LogPart] = []
  /// Each paste and each output of compose with all its lines, by path.
  var wholeTexts: [String: EvidenceFile] = [:]
  /// The folder in which the sources of the logs may lie.
  package private(set) var project: LocalProject?
  /// Whether a compose file comes from a bundle, a paste, or a folder other than the current project.
  package private(set) var hasSendersComposeFile: Bool = false
  private let input: EvidenceEntry?
  let takesPastesApart: Bool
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
    temporaryFolder: String? = nil, takesPastesApart: Bool = true, keepsPipes: Bool = false
  ) {
    limits.keepsPipes = keepsPipes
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
    setCoverNotesAside()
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
