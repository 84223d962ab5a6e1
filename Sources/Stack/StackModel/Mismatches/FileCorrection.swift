import Basics

/// What ends a mismatch between an error and the project's files.
package struct FileCorrection: Sendable {
  /// What to do, without a secret.
  package var action: String
  /// The corrected files by their paths in the input; empty where no edit is certain.
  package var files: [String: [UInt8]] = [:]
  /// The services beside the failing one that have the same mistake, or get the same files.
  package var otherServices: [String] = []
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
  package var breaksBuild: Bool = false

  /// Whether it writes values that a server may store at its first start.
  package var setsFirstLogin: Bool = false

  package init(_ action: String) { self.action = action }

  /// Takes over the correction of the same mistake in another service, unless either adds or removes lines.
  package mutating func include(
    _ other: FileCorrection, of service: String, readFile: (String) -> [UInt8]?
  ) {
    var merged = files
    for (path, bytes) in other.files where merged[path] != bytes {
      guard let own = merged.updateValue(bytes, forKey: path)?.splitAtLineFeeds() else { continue }
      let (before, theirs) = ((readFile(path) ?? []).splitAtLineFeeds(), bytes.splitAtLineFeeds())
      guard own.count == before.count, theirs.count == before.count else { return }
      let lines = before.indices.map { index in
        own[index] == before[index] ? theirs[index] : own[index]
      }
      merged[path] = Array(lines.joined(separator: [0x0A]))
    }
    files = merged
    otherServices.append(service)
  }
}
