import Analysis
import Basics
import Diagnosis
import Intake
import Redaction
import Remedies

/// Shows an outside answer before the question: its text as written, and its whole diff.
struct ProposalView {
  let diagnosis: FixDiagnosis
  let folder: String
  let user: any RepairUser
  /// The edits that were rolled back, and that are not tried twice.
  var failedEdits: [[Remedy.EditedFile]] = []

  private static let maxCharacters = 12_000

  /// Returns the remedy of the answer; a refusal has been shown too.
  func show(_ answer: ChatAnswer, by author: Remedy.Author) throws(PatchRefusal) -> Remedy {
    user.show("")
    user.show("PROPOSAL", Self.origin(author))
    let review = Result { () throws(PatchRefusal) in try self.review(answer, by: author) }
    let text = (try? review.get()) == nil ? answer.reason : answer.explanation
    let lines = redacted(text).shortened(to: Self.maxCharacters).split(
      separator: "\n", omittingEmptySubsequences: false)
    var isInCode = false
    for line in lines where !text.isEmpty {
      if ["```", "~~~"].contains(where: line.drop(while: \.isWhitespace).hasPrefix) {
        isInCode.toggle()
      }
      // Only sentences are wrapped, since other lines may be commands.
      let isSentence =
        !isInCode && line.first?.isWhitespace == false && ".:".contains(line.last ?? " ")
      if isSentence { user.show(quoting: String(line)) } else { user.show("  | " + line) }
    }
    do {
      let reviewed = try review.get()
      var redactor = diagnosis.redactor
      for file in reviewed.remedy.files {
        redactor.learn(file: file.path, file.before, isSecret: false)
      }
      // A model has seen no secret, and nothing that it wants to write may be hidden from its reader.
      let diff = reviewed.patch.text { row in
        row.kind == .added && author != .patch || !diagnosis.redacts
          ? row.text : redactor.redact(row.text)
      }
      user.show("\n" + diff + "\n")
      for file in reviewed.remedy.files where file.isSaved {
        user.show("", "\(file.path) already has this edit, so it only has to be deployed.")
      }
      if reviewed.remedy.isApplicable {
        user.show("steps:", redacted(reviewed.remedy.steps.map(\.task).joined(separator: "\n")))
      }
      return reviewed.remedy
    } catch {
      guard answer.commandsInsteadOfEdit == nil else { throw error }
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

  private static func origin(_ author: Remedy.Author) -> String {
    guard case .model(let program) = author else { return "from your patch" }
    return "from \(program), not tested yet:"
  }

  private func redacted(_ text: String) -> String {
    var redactor = diagnosis.redactor
    return diagnosis.redacts ? redactor.redact(text) : text
  }
}
