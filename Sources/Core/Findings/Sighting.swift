/// What the files and the containers showed while a service failed; no log has that later.
///
/// It is stored in the state folder and in bundles, so a new member has to be optional.
package struct Sighting: Equatable, Sendable, Codable {
  /// What a reading, an API or a comparison of settings found.
  package struct Fact: Equatable, Sendable, Codable {
    package var id: String
    package var text: String
    /// The service that the cause is in, if its client showed the failure.
    package var service: String?

    /// Whether it says more than the class of an error.
    package var isSpecific: Bool { !id.hasPrefix("failure/") }

    /// Whether it says only that a service was stopped or paused.
    package var isAboutStop: Bool {
      ["docker/service-stopped", "docker/dependency-down"].contains(id)
    }

    package init(id: String, text: String) {
      self.id = id
      self.text = text
    }
  }

  package var service: String
  package var kind: Incident.Kind = .failed
  /// The service in whose log the report counted the failed work.
  package var front: String?
  /// The newest failure at the first and at the last look; without failed work, the times of those looks.
  package var first: Timestamp
  package var last: Timestamp
  /// The error, with the lines around it.
  package var line: Evidence?
  /// The line of the project that the error led to, behind its file and number.
  package var place: String?
  package var change: RecentChange?
  /// Whether the report gave that change as the cause.
  package var isChangeBlamed: Bool?
  package var fact: Fact?
  /// A cause that the logs or the engine showed; it counts only where they no longer show one.
  package var loggedCause: Fact?
  /// The size in words, for an incident whose counts were not kept.
  package var statedSize: [String]?
  package var statedFailures: Int?

  /// The seconds by which the logs of two services may date one failure differently.
  package static let tolerance: Double = 15

  package init(of service: String, first: Timestamp, last: Timestamp) {
    self.service = service
    self.first = first
    self.last = max(first, last)
  }

  /// The id of the cause that the report gave; nil if it knew none.
  package var causeID: String? {
    (fact ?? loggedCause)?.id ?? (isChangeBlamed == true ? "compose/changed" : nil)
  }

  /// Whether a line is of the same error group.
  ///
  /// A line without a key, such as a message of the engine, is compared by its identity.
  package func hasError(of other: Evidence?) -> Bool {
    if let own = line?.errorKey, let other = other?.errorKey { return own == other }
    guard let line, let other else { return line == nil && other == nil }
    let (first, second) = (ErrorIdentity(message: line.text), ErrorIdentity(message: other.text))
    return first == second || first.includes(second) || second.includes(first)
  }

  /// Whether the numbers from a stranger's bundle can be added up and printed.
  package var isPlausible: Bool {
    let neighbors = line?.around.map { around in around.before + around.after } ?? []
    let numbers = neighbors.map(\.number) + [line?.line ?? 0, statedFailures ?? 0]
    return first <= last && numbers.allSatisfy(\.isPlausibleCount)
  }
}
