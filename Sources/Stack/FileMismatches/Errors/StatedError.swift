import Basics
import BuiltInPatterns
package import Findings
import Matching
import YAML

/// A line that matches a row of `Patterns/tables/file-errors.yaml`.
package struct StatedError {
  /// What the error says is missing or wrong.
  package enum Kind: String, Sendable {
    case refusal, group, user, external, instruction, target, package, release, confirmation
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
      (row, (row["match"]?.texts ?? []).compactMap { text in try? Template(text) })
    }

  package init?(_ line: Evidence) {
    let text = line.text.trimmingBlanks
    for (rank, row) in Self.rows.enumerated() {
      for template in row.templates {
        guard let captures = template.captures(in: text) else { continue }
        self.line = line
        self.rank = rank
        values = Dictionary(zip(template.placeholders.map(\.name), captures)) { first, _ in first }
        return
      }
    }
    return nil
  }

  package var kind: Kind? { self["kind"].flatMap(Kind.init) }
  package var name: String { self["name"] ?? "" }
  var version: String { self["version"] ?? "" }

  /// A captured value, or a text of the row with the captured values filled in.
  subscript(key: String) -> String? {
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
