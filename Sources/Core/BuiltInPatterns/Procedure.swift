import YAML

/// Advice of several steps that rules share: a row of `Patterns/tables/procedures.yaml`.
package struct Procedure: Equatable, Sendable {
  /// One step after the first.
  package struct Step: Equatable, Sendable {
    package let task: String
    /// Shell text for a person to run; each line is a whole command.
    package let command: String?
  }

  package let name: String
  /// The first step, which is all that a short report shows.
  package let fix: String
  package let steps: [Step]

  package static let all: [Procedure] = BuiltInPatterns.table("procedures").map { row in
    Procedure(
      name: row["name"]?.text ?? "", fix: row["fix"]?.text ?? "",
      steps: (row["steps"]?.items ?? []).map { step in
        Step(task: step["do"]?.text ?? "", command: step["command"]?.text)
      })
  }

  package static func named(_ name: String) -> Procedure? {
    all.first { procedure in procedure.name == name }
  }
}
