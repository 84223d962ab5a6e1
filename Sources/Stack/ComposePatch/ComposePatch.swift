package import Basics
package import ComposeFile
package import Findings

/// A unified diff that applies setting changes to the project's files.
package struct ComposePatch: Sendable {
  /// One changed file.
  package struct File: Sendable {
    /// Relative to the project.
    package var path: String
    package var before: [UInt8]
    package var after: [UInt8]
  }

  package private(set) var files: [File] = []
  /// Notes for the reader of the diff: where a value is shared, why a file was chosen.
  package private(set) var notes: [String] = []

  package var diff: UnifiedDiff { UnifiedDiff(files.map { ($0.path, $0.before, $0.after) }) }

  /// The limit per patch, since each change is tried at several locations.
  private static let maxChanges = 256

  /// Makes the smallest edit of the project's files that gives the wanted settings and nothing else.
  ///
  /// A value is changed where it is written: in a shared anchor or in `.env` when everything that
  /// uses it wants the change, otherwise in the service. Every edit is read back before it is taken.
  ///
  /// - Throws: A `ComposePatchError` when a change cannot be written, or when the edited files do not
  ///   read back as exactly the wanted model.
  /// - Complexity: Reads the project a few times per change.
  package init(
    _ changes: [SettingChange], files: [String] = [], environment: [String: String] = [:],
    environmentFiles: [String]? = nil, readFile: @escaping ComposeProject.FileReader
  ) throws(ComposePatchError) {
    let original = EditedFiles(
      files: files, environment: environment, environmentFiles: environmentFiles, readFile: readFile
    )
    let wanted = try Self.parse(changes)
    let first = original.first
    guard !first.services.isEmpty else {
      throw .unreadable(
        first.warnings.first
          ?? ComposeWarning(file: first.files.first ?? "", message: "no services"))
    }
    var trial = PatchTrial(wanted: wanted, files: original, project: first)
    for setting in wanted where !setting.isSatisfied(in: trial.project) {
      guard first[service: setting.service] != nil else {
        throw .unknownService(setting.service)
      }
      try trial.apply(setting)
    }
    try trial.check(against: first)
    notes = trial.notes
    for (path, after) in trial.files.edited.sorted(by: { $0.key < $1.key }) {
      guard let before = original.original(path), before != after else { continue }
      self.files.append(File(path: path, before: before, after: after))
    }
  }

  private static func parse(_ changes: [SettingChange]) throws(ComposePatchError)
    -> [WantedSetting]
  {
    var wanted: [WantedSetting] = []
    for change in changes.distinct(by: { [$0.service, $0.path, $0.value] }) {
      let setting = try WantedSetting(change)
      let isContradicted = wanted.contains {
        $0.service == setting.service && $0.target == setting.target && $0.value != setting.value
      }
      guard !isContradicted else {
        throw .contradiction(service: change.service, path: change.path)
      }
      guard wanted.count < maxChanges else {
        throw .notEditable(
          service: change.service, path: change.path,
          reason: "more than \(maxChanges) changes in one patch")
      }
      wanted.append(setting)
    }
    return wanted
  }
}
