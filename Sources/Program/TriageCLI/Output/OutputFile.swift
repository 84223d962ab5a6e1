import Diagnosis
import Intake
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
    guard !WatchedFiles.wasRead(path) else { return ExitStatus.usage.error(refusal(path)) }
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

  /// Whether a path names standard input or one of some files, however these are spelled.
  static func isAmong(_ path: String, _ inputs: [String]) -> Bool {
    guard let output = try? FileMetadata(path: path), output.kind == .file else { return false }
    return inputs.contains { (try? FileMetadata(path: $0).identity) == output.identity }
      || FileDescriptor.standardInput.metadata?.identity == output.identity
  }

  static func refusal(_ path: String) -> String {
    "--output \(path) would overwrite an input; name another file"
  }

  /// The file at a path, unless it is empty or an earlier output, which a new one may replace.
  static func possibleInput(at path: String) -> FileMetadata? {
    guard let file = try? FileMetadata(path: path), file.kind == .file, file.size > 0,
      let head = try? FileDescriptor(reading: path).contents(limit: 0).prefix(400)
    else { return nil }
    let text = String(decoding: head, as: UTF8.self)
    let firstWord = text.trimmingPrefix("## ").prefix { $0 != " " && $0 != ":" }
    let isReport = Assessment.Verdict.allCases.contains { $0.rawValue.uppercased() == firstWord }
    return isReport || outputMarks.contains(where: text.contains) ? nil : file
  }

  /// Texts near the start of JSON, SARIF, JUnit, HTML, annotations, a baseline and a script.
  private static let outputMarks: [String] = [
    #""schema": "logtriage."#, #""name": "logtriage""#, #"<testsuites name="logtriage""#,
    "script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'", "::error title=",
    "logtriage-templates ", "{   # read as a whole",
  ]
}
