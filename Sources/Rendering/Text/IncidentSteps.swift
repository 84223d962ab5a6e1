import Diagnosis
import Findings
import ReportModel

/// The timeline of a report with the sights of one observation in several services as one step.
struct IncidentSteps {
  struct Step {
    var first: Timestamp
    var title: String
    var subjects: [Subject]
    var role: TimelineEntry.Role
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
    var places: [String: Int] = [:]
    for entry in timeline {
      let key = "\(entry.finding) \(entry.role)"
      if let place = places[key] {
        let (sum, isTooMuch) = steps[place].count.addingReportingOverflow(entry.count)
        steps[place].count = isTooMuch ? .max : sum
        if let subject = entry.subject, !steps[place].subjects.contains(subject) {
          steps[place].subjects.append(subject)
        }
      } else {
        places[key] = steps.count
        steps.append(
          Step(
            first: entry.first, title: entry.title, subjects: [entry.subject].compactMap { $0 },
            role: entry.role, count: entry.count))
      }
    }
    self.steps = steps
  }

  /// The first steps; of those that a named cause accounts for where there are any.
  func shown(_ most: Int) -> [Step] {
    guard steps.count > most else { return steps }
    let accounted = steps.filter { $0.role != .other }
    return Array((accounted.isEmpty ? steps : accounted).prefix(most))
  }
}

extension CauseScore {
  /// The ids of what should have been seen and is not there, of what speaks against it.
  var absentSigns: [String] {
    opposing.compactMap { id in
      id.hasPrefix("absent: ") ? String(id.dropFirst("absent: ".count)) : nil
    }
  }
}
