import Basics
import Builds
import BuiltInPatterns
package import ComposeFile
import Platform
import Redaction
import StackModel

/// Decides which files of a project any output may quote: no keys, data, logs or generated files.
package struct SourcePolicy {
  /// Why a path is withheld; the raw value is the explanation for a reader.
  package enum Refusal: String {
    case secret = "it holds a key or a password"
    case data = "it may hold data"
    case generated = "it is hidden, generated or a dependency"
    case ignored = "git ignores it"
    case outside = "it is a link, or outside of the project"
    case content = "it is binary, data, or too large"
  }

  /// The files that the stack names itself; they count even where git ignores them.
  private(set) var namedFiles: Set<String> = []
  /// Those of them that may be quoted.
  package private(set) var settings: Set<String> = []
  private var composeFiles: Set<String> = []
  private var environmentFiles: Set<String> = []
  private var secretFiles: Set<String> = []
  /// The paths that are mounted under the name of a secret; a folder of that name may still hold code.
  private var secretTargets: Set<String> = []
  /// The folders to which somebody else's program writes.
  private var volumes: [String] = []
  /// The mounts in which a container keeps data, and those from which it reads its configuration.
  private var dataMounts: [String] = []
  private var configurationMounts: [String] = []
  /// The configuration mounts in which every file is a setting, whatever its name.
  private var settingsMounts: [String] = []

  package static let maxFileBytes: Int = 256 << 10
  private static let maxJSONBytes = 32 << 10
  private static let codeEndings = set("code-endings")
  private static let dataEndings = set("data-endings").union(DataFiles.recordEndings)
  private static let configurationEndings = set("configuration-endings")
  private static let storageFolders = set("storage-folders")
  private static let dataFolders = storageFolders.union(set("data-folders"))
  private static let generatedFolders = set("generated-folders")
  private static let outputFolders = set("output-folders")
  private static let secretFolders = set("secret-folders")
  private static let credentialWords = set("credential-words")
  private static let accountLists = set("account-lists")
  private static let keyWords = set("key-words")
  private static let secretNames = BuiltInPatterns.sourceWords("secret-files")
  private static let generatedNames = BuiltInPatterns.sourceWords("generated-files")
  private static let openNames = BuiltInPatterns.sourceWords("open-names")

  static func set(_ name: String) -> Set<String> {
    Set(BuiltInPatterns.sourceWords(name))
  }

  package init(_ project: ComposeProject?) {
    guard let project else { return }
    let mounts = project.services.flatMap(\.volumes).compactMap(\.projectSource)
    for file in ProjectFile.all(of: project, paths: mounts) {
      namedFiles.insert(file.path)
      if file.role == .compose { composeFiles.insert(file.path) }
      if file.role == .environment { environmentFiles.insert(file.path) }
      if file.isSecret {
        secretFiles.insert(file.path)
      } else if [.compose, .environment].contains(file.role)
        || Self.refusal(ofName: file.path) == nil
      {
        settings.insert(file.path)
      }
    }
    for service in project.services {
      if let options = project.buildOptions(of: service) { settings.insert(options.dockerfile) }
      let named = service.environment.filter { variable in variable.name.hasSuffix("_FILE") }
      secretFiles.formUnion(named.map(\.value).compactMap(service.projectFile))
      for mount in service.volumes { classify(mount) }
      guard service.build == nil else { continue }
      volumes += service.volumes.filter { mount in !mount.isReadOnly }.compactMap(\.projectSource)
    }
  }

  private mutating func classify(_ mount: VolumeMount) {
    guard let source = mount.projectSource, !source.isEmpty else { return }
    let parts = mount.target.split(separator: "/").map(String.init)
    if SecretFiles.isSecret(mount.target), !Self.isCode(source) { secretTargets.insert(source) }
    if ProjectFile.holdsCredentials(mount.target + "/") || SecretFiles.isSecret(mount.target + "/-")
    {
      secretFiles.insert(source)
    } else if parts.contains("etc") || mount.target.contains("conf") {
      configurationMounts.append(source)
      if Self.holdsOnlySettings(mount) { settingsMounts.append(source) }
    } else if mount.target.hasPrefix("/var/lib/")
      || parts.contains(where: Self.storageFolders.contains)
    {
      dataMounts.append(source)
    }
  }

  /// Whether every file of a mount is a setting, whatever its name; a writable `/config` has data.
  package static func holdsOnlySettings(_ mount: VolumeMount) -> Bool {
    let parts = mount.target.split(separator: "/").map(String.init)
    let isConfiguration = mount.target.contains("conf") && (mount.isReadOnly || parts.count > 1)
    return credentialWords.isDisjoint(with: parts) && (parts.contains("etc") || isConfiguration)
  }

  // MARK: Kinds of files

  /// Whether a folder is hidden or filled by tools, so that no listing enters it.
  package static func isGenerated(folderNamed name: String) -> Bool {
    name.hasPrefix(".") || generatedFolders.contains(name)
  }

  /// Whether even the file names in a folder are private, because users or secrets are behind them.
  package static func isStorage(folderNamed name: String) -> Bool {
    storageFolders.contains(name) || secretFolders.contains(name)
  }

  package static func isReadme(_ path: String) -> Bool {
    path.lastPathPart?.lowercased().hasPrefix("readme") == true
  }

  /// Whether a file is named like a list of users with their passwords, such as `userlist.txt`.
  static func isAccountList(_ path: String) -> Bool {
    accountLists.contains(path.lastPathPart?.split(separator: ".").first?.lowercased() ?? "")
  }

  /// Whether an env file is an example without real values.
  package static func isTemplate(_ path: String) -> Bool {
    ["example", "sample", "template"].contains(where: path.hasSuffix)
  }

  /// The size above which a file is taken for data; source code may be larger than settings.
  package static func maxBytes(of path: String) -> Int { isCode(path) ? 1 << 20 : maxFileBytes }

  /// Whether a file is written in a programming language.
  package static func isCode(_ path: String) -> Bool { codeEndings.contains(ending(of: path)) }

  static func ending(of path: String) -> String {
    let bytes = path.utf8
    guard
      let mark = bytes.lastIndex(where: { byte in
        byte == UInt8(ascii: ".") || byte == UInt8(ascii: "/")
      }),
      bytes[mark] == UInt8(ascii: ".")
    else { return "" }
    return path[bytes.index(after: mark)...].lowercased()
  }

  /// Whether a file holds variables, of which only the names and the harmless values are shown.
  package func isEnvironment(_ path: String) -> Bool {
    let parts = (path.lastPathPart ?? "").split(whereSeparator: ".-_".contains)
    return environmentFiles.contains(path) || (parts.contains("env") && !Self.isCode(path))
  }

  /// Whether the stack names a file or mounts it as configuration, so that git's rules do not apply.
  func isStackSetting(_ path: String) -> Bool {
    namedFiles.contains(path) || settings.contains(path) || isInSettingsMount(path)
      || configurationMounts.contains(where: path.isWithin) && ConfigurationFile.matches(path)
  }

  /// Whether a file is mounted where only settings are, and is neither code nor a list of accounts.
  private func isInSettingsMount(_ path: String) -> Bool {
    settingsMounts.contains(where: path.isWithin) && !Self.isCode(path)
      && !Self.mayHoldCredentials(path)
  }

  /// Whether a path suggests keys or passwords in a form that redaction does not know.
  package static func mayHoldCredentials(_ path: String) -> Bool {
    SecretFiles.isSecret(path) || !credentialWords.isDisjoint(with: words(of: path))
  }

  static func words(of path: String) -> [String] {
    path.lowercased().split(whereSeparator: "/._-".contains).map(String.init)
  }

  // MARK: Decisions

  /// Whether the names in a folder may be the users' data.
  package func holdsData(_ folder: String) -> Bool {
    dataMounts.contains(where: folder.isWithin)
      || folder.split(separator: "/").map(String.init).contains(where: Self.isStorage)
  }

  func refusal(ofFolder path: String) -> Refusal? {
    if secretFiles.contains(where: path.isWithin) { return .secret }
    for name in path.split(separator: "/").map(String.init) {
      if Self.secretFolders.contains(name) { return .secret }
      let isGenerated = Self.isGenerated(folderNamed: name) || Self.outputFolders.contains(name)
      if isGenerated, !Self.dataFolders.contains(name), !Self.isOpen(name) { return .generated }
    }
    return nil
  }

  /// Judges a file by its path from the project's folder; nil if it may be read.
  package func refusal(ofFile path: String) -> Refusal? {
    if secretFiles.contains(where: path.isWithin) || secretTargets.contains(path) { return .secret }
    if settings.contains(path) { return nil }
    let folder = ImagePath.parent(of: path)
    if let refusal = refusal(ofFolder: folder) ?? Self.refusal(ofName: path) { return refusal }
    // `src/storage` holds code, and `storage` what the users have stored.
    if Self.isCode(path) || Manifest.matches(path) || isInSettingsMount(path) { return nil }
    let ending = Self.ending(of: path)
    let isData =
      folder.split(separator: "/").map(String.init).contains(where: Self.dataFolders.contains)
      || dataMounts.contains(where: path.isWithin) && !Self.configurationEndings.contains(ending)
      || volumes.contains(where: path.isWithin) && ["json", "xml", "html"].contains(ending)
    return isData ? .data : nil
  }

  /// Whether a mounted file holds what a program works on, and not its settings or its code.
  package func isDataFile(_ path: String, _ bytes: [UInt8]) -> Bool {
    let name = (path.lastPathPart ?? "").lowercased()
    guard !composeFiles.contains(path), !isEnvironment(path), !Self.isCode(path),
      !Manifest.matches(path), !Self.isOpen(name), !bytes.starts(with: "#!".utf8),
      !bytes.starts(with: "-----BEGIN ".utf8),
      !ProjectFile.isNamedLikeLog(path) || path.hasSuffix(".jsonl")
    else { return false }
    return Self.dataEndings.contains(Self.ending(of: path)) || DataFiles.holdsRecords(path, bytes)
  }

  private static func refusal(ofName path: String) -> Refusal? {
    let name = (path.lastPathPart ?? "").lowercased()
    if secretNames.contains(where: { pattern in name.matches(glob: pattern) }) { return .secret }
    if generatedNames.contains(where: { pattern in name.matches(glob: pattern) }) {
      return .generated
    }
    if isCode(name) && !name.hasPrefix(".") || isOpen(name) { return nil }
    if SecretFiles.isSecret(path) || !keyWords.isDisjoint(with: words(of: name)) { return .secret }
    if name.hasPrefix(".") { return .generated }
    return dataEndings.contains(ending(of: name)) ? .data : nil
  }

  private static func isOpen(_ name: String) -> Bool {
    openNames.contains { pattern in name.matches(glob: pattern) }
  }

  /// The text of an allowed file; nil if its content is binary, data, or a report of logtriage.
  package func text(of path: String, _ bytes: [UInt8]) -> String? {
    let text = String(decoding: bytes, as: UTF8.self)
    guard bytes.count <= Self.maxBytes(of: path), !text.hasZeroByte else { return nil }
    let head = String(decoding: bytes.prefix(400), as: UTF8.self)
    let isReport = { !text.lines(containing: "logtriage", limit: 1).isEmpty }
    let isAllowed =
      switch Self.ending(of: path) {
      case "":
        head.hasPrefix("#!") || isEnvironment(path) || isInSettingsMount(path)
          || Self.isOpen(path.lastPathPart?.lowercased() ?? "")
      case "json":
        Manifest.matches(path)
          || (bytes.count <= Self.maxJSONBytes && !head.hasPrefix("[") && !isReport())
      case "html", "xml": !isReport()
      case "sql": !head.lowercased().contains(" dump")
      default: true
      }
    return isAllowed && !head.hasPrefix("-----BEGIN ") ? text : nil
  }
}
