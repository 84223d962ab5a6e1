import Diagnosis
import ReportModel

extension MarkdownDocument {
  private static let maxSteps = 40

  /// The incident's timeline as a list.
  var timeline: MarkdownSection {
    let all = IncidentSteps(assessment.timeline)
    guard assessment.verdict != .healthy, all.steps.count > 1 else {
      return MarkdownSection(.timeline, "")
    }
    return foldedList(.timeline, "Timeline (UTC)", maxCount: Self.maxSteps, minCount: 6) {
      maxCount in
      let shown = all.shown(maxCount)
      let lines = shown.map { step in
        "- \(Phrase.clock(step.first)) "
          + MarkdownText.prose(Wrapping.cut(step.sentence, width: 240))
          + "\n"
      }
      let left = all.steps.count - shown.count
      return lines.joined() + (left > 0 ? "- _… \(left) more_\n" : "")
    }
  }
}
