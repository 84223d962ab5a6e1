import Analysis
import Monitoring
import Platform

/// Where a command's text goes: to standard output, or to the file that was named.
enum OutputFile {
  /// The outcome of a command whose text may go to a file that only its owner can read; a file that
  /// cannot be written loses nothing, because the text is then printed and the old file stays.
  static func deliver(
    _ text: String, errors: String, _ status: ExitStatus, to path: String?,
    defusing scope: WorkflowCommands.Scope = .all
  ) -> CommandLineProgram.Outcome {
    guard let path, path != "-" else { return (text, errors, status.rawValue) }
    do throws(SystemError) {
      try text.writeDefused(to: path, scope)
      return ("", errors, status.rawValue)
    } catch {
      return (
        text, errors + "error: \(path): cannot be written (\(error.reason)); printed instead\n",
        ExitStatus.incomplete.rawValue
      )
    }
  }

  /// Whether a path names one of some files, however these are spelled.
  static func isAmong(_ path: String, _ inputs: [String]) -> Bool {
    guard let output = try? FileMetadata(path: path), output.kind == .file else { return false }
    return inputs.contains { (try? FileMetadata(path: $0).identity) == output.identity }
  }
}
