/// Where a value of the compose model was written.
package struct SettingOrigin: Hashable, Sendable {
  package enum Kind: String, Sendable {
    /// A compose file.
    case compose
    /// A file named by `env_file`, or the project's `.env`.
    case environmentFile = "env-file"
    /// The environment of the process that runs compose.
    case shell
  }

  package var kind: Kind = .compose
  /// The path relative to the project; empty for `shell`.
  package var file: String
  /// The 1-based line of the key or list item; 0 for `shell`.
  package var line: Int
  /// The 1-based column of the key or list item in bytes; nil where it is not known.
  package var column: Int?
  /// The anchor (without `&`) through which the service gets it; nil when it is written in place.
  package var anchor: String?
  /// The bytes of the entry or list item in the file, 0-based.
  package var range: Range<Int> = 0..<0

  /// The origin of the shell's variables.
  static let shell = SettingOrigin(kind: .shell, file: "", line: 0)
  /// The origin of a value that is in no file yet.
  package static let unwritten: SettingOrigin = SettingOrigin(file: "", line: 0)
}

extension SettingOrigin: CustomStringConvertible {
  /// `file:line`, with the anchor where there is one.
  package var description: String {
    guard kind != .shell else { return "the shell's environment" }
    return "\(file):\(line)" + (anchor.map { " (&\($0))" } ?? "")
  }
}
