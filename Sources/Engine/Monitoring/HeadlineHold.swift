import Diagnosis
import Findings

/// Lets an incident keep its headline on a screen until more is known.
///
/// Each phase of a crash loop suggests another description of the same fault.
struct HeadlineHold {
  /// What an answer is about, and how much it knows.
  struct Answer: Equatable {
    /// The verdict and the roots.
    var subject: [String]
    var causes: [String]
    var knowledge: Int
  }

  /// An answer that knows no more replaces the shown one after this time: the fault has changed.
  private static let holdTime: Duration = .seconds(30)

  private var shown: Answer?
  private var waiting: (answer: Answer, since: ContinuousClock.Instant)?

  /// Whether an answer may take the place of the shown one.
  mutating func admits(_ answer: Answer, at now: ContinuousClock.Instant) -> Bool {
    if waiting?.answer != answer { waiting = (answer, now) }
    guard let shown, shown.subject == answer.subject, shown != answer else { return true }
    return answer.knowledge > shown.knowledge || now - (waiting?.since ?? now) >= Self.holdTime
  }

  /// Notes what the screen shows; nil after a deployment, which may bring another fault.
  mutating func show(_ answer: Answer?) { shown = answer }
}

extension HeadlineHold.Answer {
  init(_ assessment: Assessment, hasProject: Bool = false) {
    let accepted = assessment.causes.filter { cause in cause.confidence > .possible }
    let merits = [
      hasProject, accepted.contains { cause in !cause.isLastResort },
      accepted.contains { cause in cause.confidence == .confirmed },
      assessment.remedies.contains { remedy in remedy.danger?.isEmpty == false }, !accepted.isEmpty,
    ]
    subject = [assessment.verdict.rawValue] + assessment.incidents.map(\.root).sorted()
    causes = accepted.map { cause in cause.id + cause.title.filter(\.isLetter) }.sorted()
    knowledge = merits.reduce(0) { sum, holds in 2 * sum + (holds ? 1 : 0) }
  }
}
