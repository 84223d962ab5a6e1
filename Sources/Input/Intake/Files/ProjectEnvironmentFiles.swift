import StackModel
import Basics

/// The files of `--env-file` that a saved bundle lacks.
///
/// A bundle may come from a stranger, so its labels only say which place a file of the input takes.
enum ProjectEnvironmentFiles {
  static func notice(ofMissing name: String) -> String {
    "\(name), from which compose took its variables, is not in the input; "
      + "add it with --env-file FILE"
  }

  /// The last part of a path, if it shows an env file; any project has a `.env`, so that proves nothing.
  static func distinctName(of path: String) -> String? {
    path.lastPathPart.flatMap { $0 != ".env" && $0.contains(".env") ? $0 : nil }
  }

  /// The one env file of the input that has the name of a missing one, such as beside a bundle.
  static func namesake(of missing: String, in intake: EvidenceIntake) -> String? {
    guard let name = distinctName(of: missing) else { return nil }
    let found = intake.files.filter { $0.path.lastPathPart == name }
    return found.count == 1 ? found[0].path : nil
  }

  /// The path in the input's copy of the project for each named file, by the file's own path.
  ///
  /// `named` has the paths of the files that the user named one by one.
  static func places(of named: [String], in intake: EvidenceIntake) -> [String: String] {
    let composeFiles = EvidenceReader.projectFiles(intake.files(.composeFile).map(\.path))
    guard !named.isEmpty, let copy = composeFiles.first?.folderPrefix,
      let invocation = EvidenceReader(intake).labels.invocation
    else { return [:] }
    let present = Set(intake.files.map(\.path))
    var places: [String: String] = [:]
    for file in invocation.environmentFiles ?? [".env"] {
      let place = copy + (invocation.bundleNames[file] ?? file)
      let candidates = named.filter { $0.lastPathPart == file.lastPathPart && places[$0] == nil }
      if !present.contains(place), candidates.count == 1 { places[candidates[0]] = place }
    }
    return places
  }
}
