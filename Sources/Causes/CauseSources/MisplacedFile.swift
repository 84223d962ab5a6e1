import Diagnosis
import Findings
import Intake
import Remedies

/// Finds a file that a program seeks in one mount, while another mount has a file of that name.
struct MisplacedFile: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    [error.line.flatMap(candidate)].compactMap(\.self)
  }

  private func candidate(for line: DecisiveLine) -> Candidate? {
    let misplaced = stack.workspace?.services[line.service]?.misplacedFiles ?? [:]
    // A file that the program was not allowed to create is absent too.
    let isRefused = ["denied", "not permitted", "read-only"].contains { words in
      line.evidence.text.lowercased().contains(words)
    }
    guard [.fileMissing, .pathNotPermitted].contains(line.failureClass), !isRefused,
      let path = line.objects.first(where: misplaced.keys.contains), let other = misplaced[path]
    else { return nil }
    var candidate = Candidate(
      .causeFile, link: .named, "app/file-missing",
      "The file \(path) does not exist, but \(other) does", service: line.service,
      confidence: .likely, failureClass: .fileMissing)
    candidate.cause.objects = [path]
    candidate.quote(line.evidence)
    candidate.advise(
      stack.advice.correct(
        "If \(other) is the file that you mean, use that path in the settings of \(line.service). "
          + "Otherwise create \(path) in its mounted folder"))
    return candidate
  }
}
