/// What ends a mismatch between an error and the project's files.
package struct FileCorrection: Sendable {
  /// What to do, without a secret.
  package var action: String
  /// The corrected files by their paths in the input; empty where no edit is certain.
  package var files: [String: [UInt8]] = [:]
  /// The words of a command that makes the change on the host, and its folder in the project.
  package var command: (words: [String], folder: String)?
  /// What the user has to do after the edit, before anything can start.
  package var remainingTask: String?
  /// What the edit could lose or expose.
  package var caution: String?
  /// What else it changes besides the fault.
  package var note: String?
  /// Whether a change by hand takes effect only in a new image.
  package var needsBuild: Bool = true
  /// Whether the image has to be pulled again, although the engine has its tag.
  package var needsPull: Bool = false
  /// Whether the mismatch keeps the image from being built.
  package var isOfFailedBuild: Bool = false

  /// Whether it writes values that a server may store at its first start.
  package var setsFirstLogin: Bool = false

  package init(_ action: String) { self.action = action }
}
