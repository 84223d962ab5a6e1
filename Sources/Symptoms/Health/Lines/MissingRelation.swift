import Basics
import BuiltInPatterns
import Platform

/// PostgreSQL's own line about a table that a statement has asked for in vain.
package struct MissingRelation {
  package let name: String

  private static let probedNames: [String] = BuiltInPatterns.words("setup/probed-tables")

  /// Nil for a client's line, which lacks the position in the statement.
  package init?(_ line: String) {
    guard line.containsBytes(of: " does not exist at "),
      let end = line.firstRange(of: "\" does not exist at character "),
      let start = line[..<end.lowerBound].firstRange(of: "relation \""),
      !line.contains(" of relation ")
    else { return nil }
    name = String(line[start.upperBound..<end.lowerBound])
  }

  /// Whether a migration tool or a monitor only asks if the table is there.
  package var isProbe: Bool {
    let table = name.lowercased().split(separator: ".").last.map(String.init) ?? ""
    return Self.probedNames.contains { pattern in table.matches(glob: pattern) }
  }
}
