import Analysis
import Basics
import Diagnosis
import Redaction
import Remedies

/// Shows an outside answer before the question: its reason, its whole diff, and its commands.
struct ProposalView {
  let diagnosis: FixDiagnosis
  let folder: String
  let user: any RepairUser
  /// The edits that were rolled back, and that are not tried twice.
  var failedEdits: [[Remedy.EditedFile]] = []

  /// Returns the remedy of the answer; a refusal has been shown too.
  func show(_ answer: ChatAnswer, by author: Remedy.Author) throws(PatchRefusal) -> Remedy {
    user.show("")
    user.show("PROPOSAL", redacted("\(Self.origin(author))\n\(answer.shortReason)"))
    do {
      let reviewed = try review(answer, by: author)
      // A model has seen no secret, and nothing that it wants to write may be hidden from its reader.
      let diff = reviewed.patch.text { row in
        row.kind == .added && author != .patch ? row.text : redacted(row.text)
      }
      user.show("\n" + diff + "\n")
      showCommands(of: answer)
      if reviewed.remedy.isApplicable {
        user.show("steps:", redacted(reviewed.remedy.steps.map(\.task).joined(separator: "\n")))
      }
      return reviewed.remedy
    } catch {
      showCommands(of: answer)
      user.show("not tried:", redacted(error.reason).shortened(to: 400))
      throw error
    }
  }

  private func review(_ answer: ChatAnswer, by author: Remedy.Author) throws(PatchRefusal)
    -> ReviewedAnswer
  {
    guard let planner = diagnosis.reading?.outcome.proposalPlanner else {
      throw PatchRefusal("the project's compose file cannot be read")
    }
    let reviewed = try ReviewedAnswer(
      answer, by: author, planner: planner, tree: ProjectTree(folder: folder),
      secrets: diagnosis.redactor)
    let remedy = reviewed.remedy
    guard remedy.isApplicable || remedy.effect.kind == .irreversible else {
      let paths = remedy.files.map(\.path).listed(max: 4)
      throw PatchRefusal(
        "the edit of \(paths) changes no service's settings, image or mounted files")
    }
    guard !failedEdits.contains(remedy.files) else {
      throw PatchRefusal("the same edit has failed before")
    }
    return reviewed
  }

  private func showCommands(of answer: ChatAnswer) {
    guard !answer.commands.isEmpty else { return }
    user.show("The answer has these commands, which logtriage never runs:")
    for command in answer.shortCommands { user.show("  # " + redacted(command)) }
  }

  private static func origin(_ author: Remedy.Author) -> String {
    guard case .model(let program) = author else { return "from your patch" }
    return "from \(program), untried:"
  }

  private func redacted(_ text: String) -> String {
    var redactor = diagnosis.redactor
    return diagnosis.redacts ? redactor.redact(text) : text
  }
}
