package import Findings
package import Health

/// What an analysis needs of one container, kept for the time when the engine has deleted it.
///
/// It is stored in the state folder and in bundles, so a new member has to be optional.
package struct KeptLog: Sendable, Codable {
  /// The lines that one signature has matched.
  private struct Match: Codable {
    let id: String
    let severity: Severity
    let title: String
    let count: Int
    let first: Timestamp?
    let last: Timestamp?
    let samples: [Evidence]
    let values: [String: [String]]
  }

  package let id: String
  /// The container's name, which its successor takes over; empty if it is not known.
  package let name: String
  package let service: String
  /// The time of the last look at it.
  package let seen: Timestamp
  package var activity: Activity
  /// Its runs and its state at that time.
  package var container: ContainerTimeline?
  package var image: String?
  private var matches: [Match] = []

  private static let maxMatches = 64

  package init(id: String, name: String, service: String, seen: Timestamp, activity: Activity) {
    self.id = id
    self.name = name
    self.service = service
    self.seen = seen
    self.activity = activity
  }

  package var start: Timestamp { activity.start ?? container?.created ?? seen }

  /// Whether no finding was left out for lack of room.
  package var hasAllFindings: Bool { matches.count < Self.maxMatches }

  /// What the signatures have found in its lines.
  package var findings: [Finding] {
    get {
      matches.map { match in
        Finding(
          id: match.id, kind: .log, severity: match.severity, title: match.title,
          subject: .service(service), count: match.count, first: match.first, last: match.last,
          samples: match.samples, values: match.values)
      }
    }
    set {
      matches = newValue.prefix(Self.maxMatches).map { finding in
        Match(
          id: finding.id, severity: finding.severity, title: finding.title, count: finding.count,
          first: finding.first, last: finding.last, samples: finding.samples, values: finding.values
        )
      }
    }
  }

  /// Whether the numbers from a stranger's bundle can be added up and printed.
  package var isPlausible: Bool {
    let counts = matches.map(\.count) + [container?.restarts ?? 0]
    return activity.isPlausible && matches.count <= Self.maxMatches
      && counts.allSatisfy(\.isPlausibleCount)
  }
}
