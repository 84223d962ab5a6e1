package import Findings

/// Something that changed shortly before a service began to fail; a hint, and no proof.
package struct RecentChange: Equatable, Sendable {
  /// The raw values appear in the JSON report.
  package enum Kind: String, Sendable {
    case file, image, container
  }

  /// A line that git shows as added or removed.
  package struct Line: Equatable, Sendable, Codable {
    /// 1-based: in the present file for an added line, else in the earlier one.
    package var number: Int
    package var isAdded: Bool
    package var text: String

    package init(number: Int, isAdded: Bool, text: String) {
      (self.number, self.isAdded, self.text) = (number, isAdded, text)
    }
  }

  /// The root of the incident.
  package var service: String
  package var kind: Kind
  /// The file relative to the project folder, or the name of the image or container.
  package var name: String
  package var time: Timestamp
  /// The time from the change to the first failure after it.
  package var secondsBefore: Int
  /// The changed lines that concern the service; empty outside of a git checkout.
  package var lines: [Line] = []
  /// The abbreviated commit that changed the lines; nil if they are not committed.
  package var commit: String?

  package init(service: String, kind: Kind, name: String, time: Timestamp, secondsBefore: Int) {
    (self.service, self.kind, self.name) = (service, kind, name)
    (self.time, self.secondsBefore) = (time, secondsBefore)
  }

  /// `nginx.conf, saved 8 s before the failure; not committed`.
  package var sentence: String {
    let what =
      switch kind {
      case .file: "\(name), saved"
      case .image: "the image \(name), new"
      case .container: "the container \(name), created"
      }
    let origin = lines.isEmpty ? "" : commit.map { "; commit \($0)" } ?? "; not committed"
    return "\(what) \(Self.duration(secondsBefore)) before the failure\(origin)"
  }

  private static func duration(_ seconds: Int) -> String {
    switch seconds {
    case ..<120: "\(max(1, seconds)) s"
    case ..<7200: "\(seconds / 60) min"
    case ..<172_800: "\(seconds / 3600) h"
    default: "\(seconds / 86_400) days"
    }
  }
}
