package import Findings

/// A sentence or a link with which a program says what to do about its error.
package struct LoggedInstruction: Equatable, Sendable {
  /// The line of the error.
  package var error: Evidence
  package var text: String
  package var isLink: Bool

  package init(beside error: Evidence, _ text: String, isLink: Bool) {
    (self.error, self.text, self.isLink) = (error, text, isLink)
  }
}

extension TriageReport {
  /// What the log advises beside the error of a fault.
  package func instruction(for fault: Fault) -> LoggedInstruction? {
    let location = fault.quotes.first?.evidence.location
    return instructions.first { instruction in instruction.error.location == location }
  }
}
