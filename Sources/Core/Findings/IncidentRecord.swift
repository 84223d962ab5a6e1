/// An incident as a report on the running stack told it, kept for the time when its logs are gone.
///
/// It is stored in the state folder and in bundles, so a new member has to be optional.
package struct IncidentRecord: Equatable, Sendable, Codable {
  /// Why the incident happened.
  package struct Explanation: Equatable, Sendable, Codable {
    /// The id of the cause, or of the kind of failure.
    package var id: String
    package var headline: String
    /// Whether a cause was accepted that says more than the error itself.
    package var hasCause: Bool = false
    /// The decisive line, with the lines around it.
    package var line: Evidence?
    /// The line of the project that the report showed, behind its file and number.
    package var place: String?
    package var change: RecentChange?

    package init(id: String, headline: String) {
      self.id = id
      self.headline = headline
    }

    /// How much it says; an explanation never replaces one that says more.
    package var detail: Int {
      let merits = [hasCause, change != nil, line != nil, place != nil, line?.around != nil]
      return merits.reduce(0) { sum, holds in 2 * sum + (holds ? 1 : 0) }
    }
  }

  /// One error group of the root's log.
  package struct ErrorCount: Equatable, Sendable, Codable {
    package var id: String
    package var error: LoggedError
    package var sample: Evidence
    package var extent: Burst
    package var code: CodeLocation?
    package var work: [String] = []

    package init(id: String, error: LoggedError, sample: Evidence, extent: Burst) {
      self.id = id
      self.error = error
      self.sample = sample
      self.extent = extent
    }
  }

  package var root: String
  package var affected: [String] = []
  package var kind: Incident.Kind = .failed
  /// The one route that failed, which tells two incidents of one root apart.
  package var route: String?
  package var explanation: Explanation
  /// The first and the last time at which it is known to have gone on.
  package var first: Timestamp
  package var last: Timestamp
  /// Whether logs or events have shown that it began at `first`, and that it ended at `last`.
  package var isStartKnown: Bool = true
  package var isEndKnown: Bool = false
  /// When the newest container of the root was created; a later one has replaced it.
  package var containerCreated: Timestamp?
  /// The failed or slow work until `last`, as a number and in sentences.
  package var failures: Int = 0
  package var size: [String] = []
  package var errors: [ErrorCount] = []
  /// The counts of the root's log over time.
  package var activity: IntervalCounts = IntervalCounts()
  /// The title of the repair that `fix --apply` made and kept.
  package var repair: String?
  /// What ended it; empty if that is not known, and nil until a report has seen it over.
  package var ending: String?

  /// The seconds by which the logs of two services may date one failure differently.
  package static let tolerance: Double = 15
  /// The most records of one project.
  package static let maxCount: Int = 50

  package init(root: String, explanation: Explanation, first: Timestamp, last: Timestamp) {
    self.root = root
    self.explanation = explanation
    self.first = first
    self.last = max(first, last)
  }

  /// Whether a period overlaps this one; a missing bound is open.
  package func overlaps(_ start: Timestamp?, _ end: Timestamp?) -> Bool {
    (start ?? last).seconds(since: last) <= Self.tolerance
      && first.seconds(since: end ?? first) <= Self.tolerance
  }

  /// Whether an incident concerns another route than this one.
  package func excludes(route other: String?) -> Bool {
    route != nil && other != nil && route != other
  }

  /// Whether the numbers of a record from a stranger's bundle can be added up and printed.
  package var isPlausible: Bool {
    let neighbors = explanation.line?.around.map { around in around.before + around.after } ?? []
    let lineNumbers = neighbors.map(\.number) + [explanation.line?.line ?? 0]
    return first <= last && errors.count <= Self.maxCount
      && ([failures] + errors.map(\.extent.count) + lineNumbers).allSatisfy(\.isPlausibleCount)
      && errors.allSatisfy { group in
        group.extent.first.isPlausible && group.extent.last.isPlausible && group.extent.spent == nil
      }
  }
}
