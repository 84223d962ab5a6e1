package import Diagnosis
package import Findings
import Intake

extension FailedBuild {
  private static let maxInstruction = 100

  /// The cause; `decisive` is quoted if the step printed it, and else the step's last error.
  package func candidate(decisive: DecisiveLine?) -> Candidate {
    let words = instruction.split(separator: " ")
    var length = 0
    let kept = words.prefix { word in
      length += word.count + 1
      return length <= Self.maxInstruction
    }
    let step = kept.joined(separator: " ") + (kept.count < words.count ? " …" : "")
    let ofService = service.map { " of \($0)" } ?? ""
    // The program that a step lacks is not the container's start command.
    let failureClass = decisive?.failureClass
    var candidate = Candidate(
      .buildFailed, "Build step \(position)\(ofService) failed: \(step)",
      failureClass: failureClass == .startCommandBroken ? .moduleMissing : failureClass)
    // The last line of make only says that a command failed.
    let output = output.filter { !$0.text.contains(": *** [") }
    let error =
      output.first { $0.line == decisive?.evidence.line }
      ?? output.last { $0.text.lowercased().contains("error") } ?? output.last
    candidate.quote(error)

    return candidate
  }
}
