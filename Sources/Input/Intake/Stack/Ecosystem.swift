import Basics
import BuiltInPatterns
import Matching
import YAML

/// A language with its packages: a row of `Patterns/tables/ecosystems.yaml`, which explains the keys.
package struct Ecosystem: Sendable {
  package enum Key: String {
    case name, resolve, separator, namespaces, manifests, entries, affixes, prefixes
    case installers, folders, beside, source
    case omitsDevelopment = "omits-development"
    case searchPath = "search-path"
  }

  private let row: YAMLNode
  private var templates: [Key: [Template]] = [:]

  package static let all: [Ecosystem] = BuiltInPatterns.table("ecosystems").map { row in
    var ecosystem = Ecosystem(row: row)
    for key: Key in [.manifests, .entries] {
      ecosystem.templates[key] = ecosystem[key].compactMap { try? Template($0) }
    }
    return ecosystem
  }

  package static func of(manifest path: String) -> Ecosystem? {
    all.first { $0.match(.manifests, in: "/" + path) != nil }
  }

  package var name: String { self[.name].joined() }

  package subscript(key: Key) -> [String] { row[key.rawValue]?.texts ?? [] }

  /// What the first template of a key that fits a text captures, by name.
  package func match(_ key: Key, in text: String) -> [String: String]? {
    for template in templates[key] ?? [] {
      guard let captures = template.captures(in: text) else { continue }
      return Dictionary(zip(template.placeholders.map(\.name), captures)) { first, _ in first }
    }
    return nil
  }

  /// The usual name of the package that has a module.
  package func packageName(of module: String) -> String {
    row["packages"]?[module]?.text ?? module.replacing("_", with: "-")
  }

  /// Whether a package has a module, as `PyYAML` has `yaml` and `psycopg2-binary` has `psycopg2`.
  package func isProvided(_ module: String, by package: String) -> Bool {
    let affixes = self[.affixes]
    guard !affixes.isEmpty else { return module.isWithin(package) }
    func stem(_ name: String) -> String {
      name.lowercased().split(whereSeparator: "-_.".contains).map(String.init)
        .filter { !affixes.contains($0) }.joined()
    }
    let names =
      [module, row["packages"]?[module]?.text ?? module] + self[.prefixes].map { $0 + module }
    return names.map(stem).contains(stem(package))
  }
}
