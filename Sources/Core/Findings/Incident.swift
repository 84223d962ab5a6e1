package import Basics

/// One fault of a stack, present or past: its period, its root, and the services that follow.
package struct Incident: Equatable, Sendable {
  /// What happens to the work; the raw values appear in the JSON report.
  package enum Kind: String, Sendable, Codable {
    /// Work fails, or clients give up waiting.
    case failed
    /// Work takes many times its usual duration.
    case slow
    /// Work arrives, and is not finished.
    case stalled
    /// The service does not run.
    case down
  }

  /// What shows that it began in its root.
  package enum Basis: String, Sendable {
    /// The root's program ended or was paused when the failures began.
    case ended
    /// The errors of a client name the root.
    case named
    /// The root logged an error that the quiet times lack.
    case logged
    /// The failures ended when the root started anew.
    case restarted
    /// The root failed the requests that the front passed on to it.
    case failedRequests
    /// The root is the innermost service whose work was slow or stood still.
    case waited
    /// Nothing behind the front is known.
    case unknown
  }

  /// Why it happened, in short; the diagnosis has the causes of an open incident in full.
  package struct Cause: Equatable, Sendable {
    package var id: String
    package var text: String
    /// Whether the text is the title of a cause, which does not name the root.
    package var isTitle: Bool
    /// The ids of its findings.
    package var evidence: [String] = []

    package init(_ id: String, _ text: String, isTitle: Bool = false) {
      (self.id, self.text, self.isTitle) = (id, text, isTitle)
    }
  }

  package var kind: Kind = .failed
  /// The failing service that follows no other; empty for a past fault of the whole stack.
  package var root: String
  package var basis: Basis = .unknown
  /// The one replica of the root that shows the fault.
  package var replica: String?
  /// The collections that the warnings of a slow root name.
  package var collections: [String] = []
  /// The services that the root blocks, sorted by name.
  package var affected: [String]
  package var since: Timestamp?
  /// Nil while it goes on, and in a log without times.
  package var until: Timestamp?
  /// The server that the errors of several members are about, although it shows no fault itself.
  package var server: String?
  /// Its period and its size, where the work or a series of errors shows them.
  package var outage: Outage?
  package var cause: Cause = Cause("", "")
  /// A sentence on the repair, change or restart with which it ended; nil if none is known.
  package var ending: String?
  /// What the files and the containers showed while it went on.
  @Indirect package var sighting: Sighting?
  /// Whether logs or events show its start and its end; otherwise it was only seen in its period.
  package var isPeriodExact: Bool = true

  /// Whether its period overlaps another, as far as the clocks of two logs can tell.
  package func overlaps(_ start: Timestamp?, _ end: Timestamp?) -> Bool {
    guard let first = since ?? until, let start = start ?? end else { return false }
    let tolerance = outage == nil ? Sighting.tolerance : 1
    return start.seconds(since: until ?? start) <= tolerance
      && first.seconds(since: end ?? start) <= tolerance
  }

  /// The root, the services that follow it, and those whose work shows the incident.
  package var services: Set<String> { Set([root] + affected).union(outage?.services ?? []) }

  /// One incident for each fault that goes on in its root, as reports list them.
  package var byFault: [Incident] {
    guard let parts = outage?.parts, !parts.isEmpty else { return [self] }
    return parts.map { part in
      var incident = self
      incident.outage = part
      incident.since = part.first
      return incident
    }
  }

  package init(
    root: String, affected: [String] = [], since: Timestamp? = nil, until: Timestamp? = nil
  ) {
    (self.root, self.affected, self.since, self.until) = (root, affected, since, until)
  }
}
