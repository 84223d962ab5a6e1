/// What a log line shows that the engine's records and the checks can be compared with.
///
/// The raw values are those of a signature's key `shows`.
package enum LoggedCondition: String, CaseIterable, Sendable {
  /// The program may not use a path.
  case deniedPath = "denied-path"
  case missingFile = "missing-file"
  /// A folder lies where the program expects a file.
  case folderForFile = "folder-for-file"
  case fullDisk = "full-disk"
  /// The database that the line names does not exist, or not for its user.
  case missingDatabase = "missing-database"
  /// The program accepts connections from here on.
  case ready

  /// The condition of a line of which only the class is known.
  package init?(_ failureClass: FailureClass) {
    switch failureClass {
    case .pathNotPermitted: self = .deniedPath
    case .fileMissing: self = .missingFile
    case .diskFull: self = .fullDisk
    default: return nil
    }
  }
}
