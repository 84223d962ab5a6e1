/// The terminal and the standard streams of the process.
struct Terminal: Sendable {
  var environment: [String: String]
  var outputIsTerminal: Bool
  /// The width of the window; nil when output is no window.
  var columns: Int?
  /// Whether standard error is a terminal.
  var errorsAreTerminal = false
  /// The height of the window; nil when output is no window.
  var rows: Int?
  /// Whether standard input is a pipe or a file.
  var inputIsPiped = false
  /// Whether the pipe or file ends without a byte; it may wait for the writer.
  var isInputEmpty: @Sendable () -> Bool = { false }
  /// Whether standard input is a terminal.
  var inputIsTerminal = false
  /// The value of `--color`: `always`, `never` or `auto`.
  var color = "auto"
  /// The file with the machine's time zone; without one, that is UTC unless TZ is set.
  var systemZoneFile: String?

  /// Whether to colour: `--color` wins, then NO_COLOR, then CLICOLOR_FORCE, then a terminal that is not dumb.
  var usesColor: Bool {
    if color != "auto" { return color == "always" }
    if environment["NO_COLOR"]?.isEmpty == false { return false }
    if let force = environment["CLICOLOR_FORCE"], !force.isEmpty, force != "0" { return true }
    return outputIsTerminal && environment["TERM"] != "dumb"
  }

  /// Replaces the progress line if standard error is a terminal; an empty text erases it.
  func showProgress(_ text: String) {
    if errorsAreTerminal { CommandLineProgram.writeError(ProgressLine.erase + text) }
  }

  /// The width to write for: the window's, else COLUMNS, else 80; never below 40.
  var width: Int {
    max(40, columns ?? environment["COLUMNS"].flatMap { Int($0) } ?? 80)
  }
}
