/// The terminal and the standard streams of the process.
package struct Terminal: Sendable {
  package var environment: [String: String]
  package var outputIsTerminal: Bool
  /// Whether standard error is a terminal.
  package var errorsAreTerminal: Bool
  /// The width of the window; nil when output is no window.
  package var columns: Int?
  /// The height of the window; nil when output is no window.
  package var rows: Int?
  /// Whether standard input is a pipe or a file.
  package var inputIsPiped = false
  /// Whether the pipe or file ends without a byte; it may wait for the writer.
  package var isInputEmpty: @Sendable () -> Bool = { false }
  /// Whether standard input is a terminal.
  package var inputIsTerminal = false
  /// The value of `--color`: `always`, `never` or `auto`.
  var color = "auto"

  package init(
    environment: [String: String], outputIsTerminal: Bool, columns: Int? = nil,
    errorsAreTerminal: Bool = false
  ) {
    self.environment = environment
    self.outputIsTerminal = outputIsTerminal
    self.errorsAreTerminal = errorsAreTerminal
    self.columns = columns
  }

  /// Whether to colour: `--color` wins, then NO_COLOR, then CLICOLOR_FORCE, then a terminal that is not dumb.
  package var usesColor: Bool {
    if color != "auto" { return color == "always" }
    if environment["NO_COLOR"]?.isEmpty == false { return false }
    if let force = environment["CLICOLOR_FORCE"], !force.isEmpty, force != "0" { return true }
    return outputIsTerminal && environment["TERM"] != "dumb"
  }

  /// The width to write for: the window's, else COLUMNS, else 80; never below 40.
  package var width: Int {
    max(40, columns ?? environment["COLUMNS"].flatMap { Int($0) } ?? 80)
  }
}
