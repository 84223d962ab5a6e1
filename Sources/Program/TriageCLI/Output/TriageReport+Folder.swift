import Essentials
import Diagnosis
import ReportModel

extension TriageReport {
  /// Says where the printed commands work, if that is not the current folder.
  mutating func noteFolder(from here: String = FileManager.default.currentDirectoryPath) {
    let hasCommands =
      !assessment.remedies.isEmpty || assessment.risks.contains { $0.command != nil }
    guard hasCommands, let folder, !folder.isEmpty, folder != here else { return }
    let levels = here.hasPrefix(folder + "/") ? here.dropFirst(folder.count).count { $0 == "/" } : 0
    let path = levels > 0 ? String(repeating: "../", count: levels) : folder
    notes.append("Paths and commands are for the project folder: \(path)")
  }
}
