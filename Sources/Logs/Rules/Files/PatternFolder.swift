import Essentials
import BuiltInPatterns
import Findings
import Platform

/// The files of one folder of patterns.
package struct PatternFolder: Sendable {
  /// The parsed rule files.
  package private(set) var ruleFiles: [RuleFile] = []
  /// The files below `causes/`; their ids lack that prefix.
  package private(set) var causes: [PatternFile] = []
  /// The files that could not be read or have a wrong extension.
  package private(set) var problems: [PatternProblem] = []
  /// Whether it is a `.logtriage` folder, which comes with the input and is not trusted.
  package let isOfProject: Bool

  private static let maxDepth = 8
  private var entriesLeft = 20_000
  private var bytesLeft: Int

  /// The patterns that are a part of the program, read once for each process.
  package static let builtIn = PatternFolder(BuiltInPatterns.files.map(PatternFile.init))

  /// Creates a folder of files that are in memory.
  package init(_ files: [PatternFile], isOfProject: Bool = false) {
    self.isOfProject = isOfProject
    bytesLeft = isOfProject ? PatternFile.maxBytes : 64 << 20
    ruleFiles = Self.parsed(files.filter(\.hasRules))
    for file in files where !file.hasRules { add(file) }
  }

  /// The rules that have `states`, in their order; a signature goes before the first of its kind.
  package var statingRules: [Rule] {
    var rules = ruleFiles.flatMap(\.fileErrors)
    for file in ruleFiles {
      for signature in file.signatures {
        guard let kind = signature.statement?.kind else { continue }
        let first = rules.firstIndex { rule in rule.statement?.kind == kind }
        rules.insert(signature, at: first ?? rules.endIndex)
      }
    }
    return rules
  }

  /// Parses rule files on a few threads, since every run waits for them.
  private static func parsed(_ files: [PatternFile]) -> [RuleFile] {
    Threads.map(files, threads: min(4, Machine.processorCount)) { RuleFile($0) }
  }

  /// Reads a folder, or one file in a product's folder; a path that is neither is a problem.
  package init(_ path: String, isOfProject: Bool = false) {
    self.init([], isOfProject: isOfProject)
    switch Self.isFolder(path) {
    case nil: report(path, "no such file or folder")
    case true?:
      read(path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path, [])
    case false?: read(path, path.split(separator: "/").suffix(2).map(String.init))
    }
  }

  /// Whether a path is a folder; nil when nothing is there.
  package static func isFolder(_ path: String) -> Bool? {
    FileSystem.kind(of: path).map { $0 == .folder }
  }

  /// Reads the file or folder at `path`, which has the `names` below the top folder.
  private mutating func read(_ path: String, _ names: [String]) {
    // A link of a project could lead to any file of this machine, which messages would then quote.
    let attributes = try? FileMetadata(path: path, followsLinks: !isOfProject)
    if attributes?.kind == .folder { return readFolder(path, names) }
    if attributes?.kind == .link { return report(path, "not read: it is a link") }
    if path.hasSuffix(".yml") { return report(path, "name it .yaml") }
    guard path.hasSuffix(".yaml") else { return }
    guard let attributes, attributes.kind == .file else {
      return report(path, "cannot be read")
    }
    guard attributes.size <= min(bytesLeft, PatternFile.maxBytes) else {
      return report(path, "not read: the file or its folder is too large")
    }
    guard let data = try? FileDescriptor(reading: path).contents() else {
      return report(path, "cannot be read")
    }
    bytesLeft -= data.count
    let id = String(names.joined(separator: "/").dropLast(".yaml".count))
    add(PatternFile(path: path, id: id, bytes: data))
  }

  private mutating func readFolder(_ path: String, _ names: [String]) {
    guard let entries = try? FileManager.default.contentsOfDirectory(atPath: path) else {
      return report(path, "cannot be read")
    }
    guard names.count < Self.maxDepth, entries.count <= entriesLeft else {
      return report(path, "not read: too deep, or too many files")
    }
    entriesLeft -= entries.count
    for name in entries.sorted() where !name.hasPrefix(".") {
      read("\(path)/\(name)", names + [name])
    }
  }

  private mutating func add(_ file: PatternFile) {
    if file.id.hasPrefix("causes/") {
      var cause = file
      cause.id.removeFirst("causes/".count)
      causes.append(cause)
    } else if file.hasRules {
      ruleFiles.append(RuleFile(file))
    }
  }

  private mutating func report(_ path: String, _ message: String) {
    problems.append(PatternProblem(path: path, line: 1, message: message))
  }
}

extension PatternFile {
  fileprivate var hasRules: Bool { !id.hasPrefix("causes/") && !id.hasPrefix("tables/") }
}
