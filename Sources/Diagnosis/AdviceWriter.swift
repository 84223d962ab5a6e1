/// Writes a cause file's steps and checks with the names of a stack.
///
/// The module `Remedies` implements it; a diagnosis only chooses what is to be written.
package protocol AdviceWriter {
  func remedy(_ plan: Cause.RemedyPlan, for score: CauseScore, _ text: PassageText) -> Remedy

  /// The command of a check; nil if it lacks a name or would change something.
  ///
  /// The score is nil for a cause that is only a rival of the reported ones.
  func command(of check: Cause.Check, for score: CauseScore?, _ text: PassageText) -> String?
}
