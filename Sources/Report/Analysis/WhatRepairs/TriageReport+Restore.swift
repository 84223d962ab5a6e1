import Diagnosis
package import Findings
package import ReportModel

extension TriageReport {
  /// Ends the report with a way back; an unfinished restore becomes its only fault.
  ///
  /// Whatever else fails meanwhile follows from the stopped containers, and any other fix would
  /// start them on half of their files.
  package mutating func add(_ wayBack: WayBack) {
    guard let command = wayBack.command else { return }
    self.wayBack = wayBack
    guard wayBack.isRestoring else { return }
    let (id, task) = (
      "snapshot/restore-unfinished", "Run the script again, unless it is still running"
    )
    var restoring = Assessment(
      fault: id, title: "A restore is not finished",
      explanation: "The script of a snapshot was interrupted, or is still running.")
    restoring.remedies = [
      Remedy(
        cause: id, title: task,
        danger: "Start no container until it has ended: the data may be half restored.",
        steps: [Remedy.Step(task, command: command)])
    ]
    (restoring.services, restoring.timeline) = (assessment.services, assessment.timeline)
    assessment = restoring
    (changes, decisive, code, instructions, cluster) = ([], [], [], [], nil)
  }
}
