import Basics
import BuiltInPatterns
package import Findings
import Matching
import YAML

/// A line that matches a row of `Patterns/tables/file-errors.yaml`, or a rule that `states` its kind.
package struct StatedError {
  /// What the error says is missing or wrong.
  package enum Kind: String, Sendable {
    case refusal, group, user, external, instruction, target, package, release, confirmation
    case table, network, member, attribute, uninstalled
    case lockFile = "lock-file"
    case runtime, library, program, bundler, module, denied, path, argument, setting
    case mountTarget = "mount-target"
    case buildFile = "build-file"
    case copySource = "copy-source"
    case baseImage = "base-image"
    case packageVersion = "package-version"
    case packageLists = "package-lists"
    case needsRoot = "needs-root"
    case exactRuntime = "exact-runtime"
    case classVersion = "class-version"
    case lineEnds = "line-ends"
    case notExecutable = "not-executable"
    case execFormat = "exec-format"
    case pythonModule = "python-module"
  }

  package let line: Evidence
  /// The position of its row; an earlier one says more.
  let rank: Int
  private let values: [String: String]

  static let rows: [(node: YAMLNode, templates: [Template])] = BuiltInPatterns.table("file-errors")
    .map { row in
      (row, wordings(of: row).compactMap { text in try? Template(text) })
    }

  /// The templates of the rules that a row refers to, with their object as `name`, and then its own.
  static func wordings(of row: YAMLNode) -> [String] {
    let ids = row["rules"]?.texts ?? []
    let files = BuiltInPatterns.files.filter { file in ids.contains(file.id) }
    let rules = files.flatMap { file in file.document.node["rules"]?.items ?? [] }
    let stating = rules.filter { rule in rule["states"]?.text == row["kind"]?.text }
    let shared = stating.flatMap { rule in rule["match"]?.texts ?? [] }.map { text in
      text.replacing("{path", with: "{name").replacing("{file", with: "{name")
    }
    return shared.filter { text in text.contains("{name") } + (row["match"]?.texts ?? [])
  }

  package init?(_ line: Evidence) {
    let text = line.text.trimmingBlanks
    for (rank, row) in Self.rows.enumerated() {
      for template in row.templates {
        guard let captures = template.captures(in: text) else { continue }
        self.line = line
        self.rank = rank
        let unquoted = captures.map { capture in String(capture.trimming(while: "';".contains)) }
        values = Dictionary(zip(template.placeholders.map(\.name), unquoted)) { first, _ in first }
        return
      }
    }
    return nil
  }

  /// The known errors among the lines of one output, the most telling first.
  ///
  /// A package manager only warns of a failed download, and then calls each package unknown.
  static func ranked(_ lines: [Evidence], warnings: [Evidence]) -> [StatedError] {
    let errors = lines.reversed().compactMap(StatedError.init).sorted { one, other in
      one.rank < other.rank
    }
    guard errors.first?["needs-network"] != nil else { return errors }
    let all = errors + warnings.reversed().compactMap(StatedError.init)
    return all.filter { error in error.kind == .network }.prefix(1) + errors
  }

  /// The tables that a log misses; the name is empty where an error has none.
  package static func missingTables(in text: String) -> [String] {
    let templates = rows.filter { row in row.node["kind"]?.text == Kind.table.rawValue }.flatMap(
      \.templates)
    return templates.compactMap { template in template.captures(in: text) }.map { names in
      names.first ?? ""
    }
  }

  /// Whether a text has a failed import; this tries only a few rows.
  package static func hasFailedImport(_ text: String) -> Bool {
    importTemplates.contains { template in template.captures(in: text) != nil }
  }

  private static let importTemplates: [Template] = rows.filter { row in row.node["ecosystem"] != nil
  }.flatMap(\.templates)

  package var kind: Kind? { self["kind"].flatMap(Kind.init) }
  package var name: String { self["name"] ?? "" }
  var version: String { self["version"] ?? "" }

  /// A captured value, or a text of the row with the captured values filled in.
  package subscript(key: String) -> String? {
    values[key]
      ?? Self.rows[rank].node[key]?.text.map { text in
        values.reduce(text) { text, value in text.replacing("{\(value.key)}", with: value.value) }
      }
  }
}

extension StringProtocol {
  /// Whether a name from a log may be written into a file: it means nothing to a shell or to YAML.
  var isPlainName: Bool {
    !isEmpty && first != "-" && allSatisfy { character in character.isAlphanumeric(or: "/._-@+") }
  }
}
