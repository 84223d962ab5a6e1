/// The exit status of the program.
enum ExitStatus: Int32, Sendable {
  /// Nothing at or above the threshold was found.
  case nothingFound = 0
  /// Something was found.
  case found = 1
  /// The command line was not understood.
  case usage = 2
  /// Input was missing, unreadable or damaged, so the result may be incomplete.
  case incomplete = 3

  /// The outcome of a command that prints only an error and ends with this status.
  func error(_ message: String) -> CommandLineProgram.Outcome {
    ("", "error: \(message)\n", rawValue)
  }
}
