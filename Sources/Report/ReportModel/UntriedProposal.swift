/// What the program of `--ask` has answered; it is shown beside the report, and decides nothing.
package struct UntriedProposal: Equatable, Sendable {
  /// The name of the program, without its folder and arguments.
  package var program: String
  package var reason: String
  /// Nil if the answer has no diff that can be read.
  package var diff: String?
  /// The commands of the answer, which logtriage never runs.
  package var commands: [String]
  /// What logtriage has against the diff.
  package var warnings: [String] = []

  package init(program: String, reason: String, diff: String?, commands: [String]) {
    self.program = program
    self.reason = reason
    self.diff = diff
    self.commands = commands
  }
}
