import Basics
import ComposeFile
import Diagnosis
import FileMismatches
import Findings
import Intake
import Remedies
import StackModel

/// Leads a file that a program misses to the template from which it is meant to be copied.
struct MissingFiles: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard let line = error.line, LookupWording.missingFile.matches(line.evidence.text),
      let file = stack.workspace?.setup?.absentFiles?.first(where: { file in
        file.service == line.service && line.evidence.text.contains(file.loggedPath)
      }),
      // `MissingEnvironment` also fills that one in.
      file.path != stack.project?.environmentFiles.last
        || MissingEnvironment(stack: stack).candidates(for: error).isEmpty
    else { return [] }
    var candidate = Candidate(
      .projectFiles, link: .named, "app/file-missing",
      "\(file.path) is missing, and \(file.template) is its template", service: line.service,
      confidence: .likely, failureClass: .fileMissing)
    candidate.cause.objects = [file.loggedPath]
    if file.isIgnoredByGit {
      candidate.cause.facts = ["git ignores \(file.path), so a clone does not have it."]
    }
    candidate.quote(line.evidence)
    candidate.advise(
      Remedy(creating: file, for: [line.service] + stack.services(sharing: line), in: stack.known))
    return [candidate]
  }
}
