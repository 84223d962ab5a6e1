import ComposeFile
import Findings
import StackModel
import YAML

/// One fact about some environment variables of Weaviate: a row of `weaviate-variables.yaml`.
struct WeaviateVariables: TableRow {
  /// How the server reads a value.
  enum Kind: String {
    case port, positive, number, percentage, `switch`
    case autoSchema = "auto-schema"
    case onByTrue = "on-by-true"
  }

  let names: [String]
  let kind: Kind?
  /// The releases on which the variables have no effect.
  let ignoredIn: VersionRange?
  /// Whether all nodes of a cluster must have the same values.
  let isShared: Bool
  /// The first minor version that reads the variables.
  let since: Int?

  static let table: String = "weaviate-variables"
  static let all: [WeaviateVariables] = builtInRows()

  init(_ row: YAMLNode) throws(TableError) {
    try row.allowKeys("names", "value", "ignored-in", "shared", "since")
    names = try row.requiredList("names")
    kind = try row["value"]?.parsed { Kind(rawValue: $0) }
    ignoredIn = try row["ignored-in"]?.parsed { VersionRange($0) }
    isShared = try row["shared"]?.parsed { Bool($0) } ?? false
    since = try row["since"]?.parsed { Int($0) }
  }

  /// The known variable that an unknown name resembles; nil for known names and unrelated ones.
  ///
  /// With the node's `minor` version, no variable is named that only later versions read.
  static func intended(by name: String, minor: Int? = nil) -> String? {
    resembled(by: name).flatMap { firstMinor[$0] ?? 0 <= minor ?? .max ? $0 : nil }
  }

  /// The known variable with the same letters (`COHERE_API_KEY`), or the only one within one or two
  /// edits (`QUERY_MAXIMUM_RESULT`).
  private static func resembled(by name: String) -> String? {
    guard firstMinor[name] == nil, (8...64).contains(name.utf8.count) else { return nil }
    let letters = lettersOnly(name)
    if let same = byLetters[letters] { return same }
    guard letters.utf8.count >= 12 else { return nil }
    let maxDistance = letters.utf8.count >= 20 ? 2 : 1
    let near = byLetters.filter { other, _ in
      abs(other.utf8.count - letters.utf8.count) <= maxDistance
        && other.utf8.starts(with: letters.utf8.prefix(2))
        && Spelling.distance(letters, other) <= maxDistance
    }
    return near.count == 1 ? near.first?.value : nil
  }

  private static func lettersOnly(_ name: String) -> String {
    name.uppercased().filter { $0 != "_" && $0 != "-" }
  }

  private static let firstMinor: [String: Int] = all.reduce(into: [:]) { minors, row in
    guard let since = row.since else { return }
    for name in row.names { minors[name] = since }
  }
  private static let byLetters: [String: String] = Dictionary(
    firstMinor.keys.map { (lettersOnly($0), $0) }, uniquingKeysWith: min)
}

extension WeaviateNode {
  /// The variables without effect on this release, as the table writes them: `RAFT_*`.
  private var ignoredNames: [String] {
    WeaviateVariables.all.filter { $0.ignoredIn.map(runs) ?? false }.flatMap(\.names)
  }

  /// Whether a variable has no effect on this release; false if the release is unknown.
  func ignores(_ variable: String) -> Bool { ignoredNames.contains { variable.fits($0) } }

  /// The settings of the environment that have no effect on this release.
  var ignoredSettings: [WeaviateSetting] {
    ignoredNames.flatMap { name in service.environment.map(\.name).filter { $0.fits(name) } }
      .compactMap(setting)
  }
}

extension String {
  /// Whether this is a name of the table, where a last `*` stands for any ending.
  fileprivate func fits(_ name: String) -> Bool {
    name.hasSuffix("*") ? hasPrefix(name.dropLast()) : self == name
  }
}
