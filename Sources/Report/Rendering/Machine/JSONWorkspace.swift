import Findings
import JSON

/// The members `code` and `changes` of the JSON report.
enum JSONWorkspace {
  static func code(_ code: CodeLocation) -> JSONOutput {
    .members([
      "service": .string(code.service), "error": .string(code.error), "path": .string(code.path),
      "line": .integer(code.line), "file": .optional(code.file), "text": .optional(code.text),
      "editedSince": .bool(code.isEditedSince),
    ])
  }

  static func change(_ change: RecentChange) -> JSONOutput {
    let lines = change.lines.map { line in
      JSONOutput.members([
        "line": .integer(line.number), "added": .bool(line.isAdded), "text": .string(line.text),
      ])
    }
    return .members([
      "service": .string(change.service), "kind": .string(change.kind.rawValue),
      "name": .string(change.name), "time": .time(change.time),
      "secondsBefore": .integer(change.secondsBefore ?? 0), "commit": .optional(change.commit),
      "lines": .array(lines), "workedUntil": .time(change.workedUntil),
      "workedSince": .bool(change.hasWorkedSince),
    ])
  }
}
