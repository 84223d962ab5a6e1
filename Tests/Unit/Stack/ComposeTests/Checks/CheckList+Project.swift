import ComposeChecks
import ComposeFile
import Findings
import StackModel

extension CheckList {
  /// Checks a project; with `hasAllFiles`, what `readFile` lacks is not there.
  func findings(
    in project: ComposeProject, readFile: ComposeProject.FileReader? = nil,
    hasAllFiles: Bool = false
  ) -> FindingSet {
    findings(in: Stack(project, files: InputFiles(isComplete: hasAllFiles, readFile: readFile)))
  }
}
