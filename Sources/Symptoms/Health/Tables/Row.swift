import Findings

/// One row of a health table.
///
/// The first row whose condition holds decides.
struct Row<Subject, Result: Sendable>: Sendable {
  /// The name by which `--explain` and the JSON report refer to the row.
  let name: String
  let result: Result
  let holds: @Sendable (Subject) -> Bool

  init(_ name: String, _ result: Result, when holds: @escaping @Sendable (Subject) -> Bool) {
    self.name = name
    self.result = result
    self.holds = holds
  }
}

extension Row {
  /// A row on which other modules act.
  init(
    _ basis: ServiceStatus.Basis, _ result: Result,
    when holds: @escaping @Sendable (Subject) -> Bool
  ) {
    self.init(basis.rawValue, result, when: holds)
  }
}
