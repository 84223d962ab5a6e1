import Basics
import BuiltInPatterns
import Platform
import YAML

/// The common health checks that make their server log an error: `tables/health-checks.yaml`.
enum NoisyHealthChecks {
  private static let rows: [(lines: [String], better: String)] =
    BuiltInPatterns.table("health-checks").map { row in
      (row["lines"]?.texts ?? [], row["better"]?.text ?? "")
    }

  /// The check to use in place of the one that causes a message; nil for any other message.
  ///
  /// A client that is refused has the same words, behind its own.
  static func replacement(forCauseOf message: String) -> String? {
    let row = rows.first { row in
      row.lines.contains { line in message.matches(glob: line + "*", crossesFolders: true) }
    }
    return row?.better
  }
}
