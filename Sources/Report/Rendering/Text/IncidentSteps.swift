import Diagnosis
import Findings
import ReportModel

/// The timeline, with one finding's entries for several services merged into one step.
struct IncidentSteps {
  struct Step {
    var first: Timestamp
    var title: String
    var subjects: [Subject]
    var count: Int

    /// `api crashes (3x)`.
    var sentence: String {
      Prose.naming(subjects.map(\.name), in: title)
        + (count > 1 ? " (\(Phrase.number(count))x)" : "")
    }
  }

  /// In the order of time.
  let steps: [Step]

  init(_ timeline: [TimelineEntry]) {
    var steps: [Step] = []
    var indexByKey: [String: Int] = [:]
    for entry in timeline {
      let key = "\(entry.finding) \(entry.role)"
      if let index = indexByKey[key] {
        let (sum, overflow) = steps[index].count.addingReportingOverflow(entry.count)
        steps[index].count = overflow ? .max : sum
        if let subject = entry.subject, !steps[index].subjects.contains(subject) {
          steps[index].subjects.append(subject)
        }
      } else {
        indexByKey[key] = steps.count
        steps.append(
          Step(
            first: entry.first, title: entry.title, subjects: [entry.subject].compactMap { $0 },
            count: entry.count))
      }
    }
    self.steps = steps
  }
}
