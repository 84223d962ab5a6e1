import Collecting
import Diagnosis

/// The `logtriage fix` command line that diagnoses the same input as a report.
struct FixInvocation: Sendable {
  let commandLine: String
  /// Whether the input is containers, to which a fix can be applied.
  var isRunningStack = false

  /// Returns nil for input that cannot be read again, or that cannot be quoted for a shell.
  init?(
    operands: [String], patterns: [String], ignored: [String] = [],
    _ project: ProjectChoice.Options = .init()
  ) {
    let words =
      operands + patterns.flatMap { ["--patterns", $0] } + ignored.flatMap { ["--ignore", $0] }
    let quoted = words.compactMap(ShellWord.quoted)
    guard quoted.count == words.count, let options = ShellWord.line(project.words),
      !operands.contains(where: { $0.hasPrefix("-") || $0.hasPrefix("/dev/") })
    else { return nil }
    commandLine = (["logtriage", "fix"] + quoted + (options.isEmpty ? [] : [options])).joined(
      separator: " ")
  }
}
