import ComposeChecks
import ComposeFile
import Findings
import StackModel

extension CheckList {
  /// Checks a project; with `hasAllFiles`, what `readFile` lacks is not there.
  func findings(
    in project: ComposeProject, readFile: ComposeProject.FileReader? = nil,
    paths: [String] = [], hasAllFiles: Bool = false
  ) -> FindingSet {
    findings(
      in: Stack(
        project, files: InputFiles(paths: paths, isComplete: hasAllFiles, readFile: readFile)))
  }
}
