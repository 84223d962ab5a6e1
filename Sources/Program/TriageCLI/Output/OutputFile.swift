import Analysis
import Monitoring
import Platform

/// Writes a command's output to standard output or to a file.
enum OutputFile {
  /// Writes the output to an owner-only file; on failure, prints it and keeps the old file.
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
