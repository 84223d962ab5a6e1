import Analysis
import Collecting
import Diagnosis
import Redaction
import ReportModel

/// Analyses the projects of a watch with their folders, which its own analysis does not look at.
///
/// That remembers their good states, and finds the changes that broke them.
struct GoodStateWatch {
  private typealias Note = (change: String, text: String)

  private let source: LiveEvidence
  private let knowledge: TriageKnowledge
  private let reading = BackgroundReading<[Note]>()
  private var due = ContinuousClock.now + Self.minPause
  private var pause = Self.minPause
  private var shown: Set<String> = []

  private static let minPause = Duration.seconds(20)
  private static let maxPause = Duration.seconds(300)
  private static let maxProjects = 32

  init(_ source: LiveEvidence, _ knowledge: TriageKnowledge) {
    (self.source, self.knowledge) = (source, knowledge)
  }

  /// Brings the next analyses forward, since a service may have got a change.
  mutating func noteDeployment() { (due, pause) = (min(due, .now + Self.minPause), Self.minPause) }

  /// Starts the analyses that are due, and returns the notes on changes that were not shown yet.
  mutating func poll(projects: @autoclosure () -> [String]) -> [String] {
    if due <= .now {
      let names = Set(projects()).sorted().prefix(Self.maxProjects)
      _ = reading.begin { [source, knowledge] in
        names.compactMap { source.analysis(ofProject: $0, knowledge).flatMap(Self.note) }
      }
      (due, pause) = (.now + pause, min(pause * 2, Self.maxPause))
    }
    guard let notes = reading.take() else { return [] }
    defer { shown = Set(notes.map(\.change)) }
    return notes.filter { !shown.contains($0.change) }.map(\.text)
  }

  private static func note(on reading: BundleReading) -> Note? {
    guard reading.outcome.report.assessment.isBroken else { return nil }
    var redactor = Redactor()
    redactor.keep(reading.outcome.report.meaningfulNames)
    reading.learn(into: &redactor)
    guard let change = reading.outcome.report.redacted(by: &redactor).changes.first,
      change.workedUntil != nil
    else { return nil }
    return (
      "\(change.place) \(change.time)", "\(change.service) fails; changed: \(change.sentence)"
    )
  }
}
