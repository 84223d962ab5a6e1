import Basics
import ComposeFile
import Diagnosis
import Failures
import Findings
import Remedies
import StackModel

/// Finds a shell script that a service's command hands to the interpreter of another language.
struct MisreadScript: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    [error.line.flatMap(candidate)].compactMap(\.self)
  }

  private func candidate(for line: DecisiveLine) -> Candidate? {
    guard line.evidence.text.contains("SyntaxError"),
      let service = stack.model.service(named: line.service),
      let script = service.commandWords.first(where: { word in word.hasSuffix(".sh") }),
      isBlamed(script, by: line.service)
    else { return nil }
    var candidate = Candidate(
      .projectFiles, link: .named, "app/command-wrong",
      "The shell script \(script) is not run by a shell", service: line.service,
      confidence: .likely, failureClass: .startCommandBroken)
    candidate.cause.explanation =
      "The entrypoint passes the command to the interpreter of another language."
    candidate.quote(line.evidence)
    candidate.advise(
      stack.advice.correct(
        "Remove command: from \(line.service) to use the image's own, or start the script with "
          + "entrypoint: [sh, \(script)]"))
    return candidate
  }

  /// Node.js prints `/app/start.sh:2`, and Python `File "/app/start.sh", line 2`.
  private func isBlamed(_ script: String, by service: String) -> Bool {
    let name = script.lastPathPart ?? script
    let texts = (stack.activities[service]?.suspects ?? []).map(\.messageText)
    return texts.contains { text in
      text.contains(name + "\", line ")
        || text.ranges(of: name + ":").contains { range in
          text[range.upperBound...].first?.isNumber == true
        }
    }
  }
}
