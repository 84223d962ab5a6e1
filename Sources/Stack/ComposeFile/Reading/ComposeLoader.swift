/// Reads the files of a project and combines them: include, extends, overrides.
///
/// Order of work per file as in compose-spec/compose-go `loader/loader.go`: parse, interpolate,
/// include, extends, merge into what came before.
struct ComposeLoader {
  static let maxFiles = 128
  /// The depth limit of `include` and `extends`.
  static let maxChainDepth = 16

  let readFile: ComposeProject.FileReader
  private(set) var warnings: [ComposeWarning] = []
  private(set) var files: [String] = []
  /// The env files of included projects.
  var includedEnvironmentFiles: [String] = []
  /// The base folder for the relative paths of each file.
  private(set) var folders: [String: String] = [:]
  /// How many more nodes the files may have.
  private(set) var budget = ComposeFileReader.maxNodes

  /// The merged tree of the files, or null.
  mutating func load(_ paths: [String], scope: VariableScope) -> ComposeNode {
    let folder = ProjectPath.folder(of: paths.first ?? "")
    let origin = SettingOrigin(file: paths.first ?? "", line: 1)
    var tree = ComposeNode(content: .null, origin: origin)
    for path in paths {
      guard let next = load(path, folder: folder, scope: scope, chain: [], at: origin) else {
        continue
      }
      tree = ComposeMerge.merged(tree, next)
    }
    return tree
  }

  mutating func load(
    _ path: String, folder: String, scope: VariableScope, chain: [String], at origin: SettingOrigin
  ) -> ComposeNode? {
    guard var tree = read(path, folder: folder, scope: scope, chain: chain, at: origin) else {
      return nil
    }
    if let include = tree["include"] {
      for item in include.text == nil ? include.items : [include] {
        guard let included = load(included: item, scope: scope, chain: chain + [path]) else {
          continue
        }
        tree = withIncluded(included, tree)
      }
    }
    return extended(tree, path: path, scope: scope, chain: chain)
  }

  /// Reads one file, with its services in canonical form.
  mutating func read(
    _ path: String, folder: String, scope: VariableScope, chain: [String], at origin: SettingOrigin
  ) -> ComposeNode? {
    guard !chain.contains(path) else {
      warn(
        origin, "\(path) includes itself: \((chain + [path]).joined(separator: " > "))", .reference)
      return nil
    }
    guard chain.count < Self.maxChainDepth, files.count < Self.maxFiles else {
      warn(unreadFileAt: origin, "\(path) is not read: too many files")
      return nil
    }
    guard let bytes = readFile(path) else {
      if path.contains(":/") || path.contains("git@") {
        warn(unreadFileAt: origin, "a remote file is not read", isRemote: true)
      } else {
        warn(origin, "\(path) cannot be read", .reference)
      }
      return nil
    }
    if !files.contains(path) { files.append(path) }
    if folders[path] == nil { folders[path] = folder }
    var reader = ComposeFileReader(file: path, scope: scope, budget: budget)
    let trees = reader.read(bytes).map { canonical($0) }
    budget = max(0, reader.budget)
    warnings += reader.warnings
    guard let first = trees.first, trees.allSatisfy({ $0.isMap || $0.isNull }) else {
      if reader.warnings.isEmpty {
        warn(SettingOrigin(file: path, line: 1), "no map of services", .noServices)
      }
      return nil
    }
    return trees.dropFirst().reduce(first) { ComposeMerge.merged($0, $1) }
  }

  private mutating func canonical(_ tree: ComposeNode) -> ComposeNode {
    var forms = CanonicalService()
    defer { warnings += forms.warnings }
    return tree.updating("services") { $0.mapEntries { forms.canonical($0.value) } }
  }

  mutating func warn(
    _ origin: SettingOrigin, _ message: String, _ kind: ComposeWarning.Kind = .notRead
  ) {
    warn(ComposeWarning(at: origin, kind: kind, message: message))
  }

  mutating func warn(unreadFileAt origin: SettingOrigin, _ message: String, isRemote: Bool = false)
  {
    var warning = ComposeWarning(at: origin, kind: .notRead, message: message)
    (warning.isOfUnreadFile, warning.isOfRemoteFile) = (true, isRemote)
    warn(warning)
  }

  mutating func warn(_ warning: ComposeWarning) {
    if warnings.count < 200 { warnings.append(warning) }
  }
}
