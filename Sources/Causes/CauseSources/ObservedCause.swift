import BuiltInPatterns
import YAML

/// A cause whose raw value is the id of a row in `Patterns/tables/observed-causes.yaml`.
package protocol ObservedCause: RawRepresentable<String>, CaseIterable, Sendable {}

extension ObservedCause {
  package var summary: String { self["summary"] ?? "" }

  subscript(key: String) -> String? { rows.first { $0["id"]?.text == rawValue }?[key]?.text }
}

private let rows: [YAMLNode] = BuiltInPatterns.table("observed-causes")
