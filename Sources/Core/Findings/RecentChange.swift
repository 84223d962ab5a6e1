/// Something that changed before a service began to fail, or lately in a stack without a fault.
package struct RecentChange: Equatable, Sendable, Codable {
  /// The raw values appear in the JSON report.
  package enum Kind: String, Sendable, Codable {
    case file, image, container
  }

  /// A line that was added or removed.
  package struct Line: Equatable, Sendable, Codable {
    /// 1-based: in the present file for an added line, else in the earlier one.
    package var number: Int
    package var isAdded: Bool
    package var text: String

    package init(number: Int, isAdded: Bool, text: String) {
      (self.number, self.isAdded, self.text) = (number, isAdded, text)
    }

    /// The first word, which usually names the setting; nil for a comment or a bracket.
    package var setting: String? {
      let start = text.drop(while: \.isWhitespace)
      guard !["#", "//", ";"].contains(where: { start.hasPrefix($0) }) else { return nil }
      let words = start.split { !$0.isLetter && !$0.isNumber && !"_-./".contains($0) }
      return words.first { $0 != "-" }.map { String($0.prefix(40)) }
    }
  }

  /// The root of the incident; without one, the service that has the change.
  package var service: String
  package var kind: Kind
  /// The file relative to the project folder, or the name of the image or container.
  package var name: String
  package var time: Timestamp
  /// The time from the change to the first failure after it; nil without a failure.
  package var secondsBefore: Int?
  /// The changed lines that concern the service; empty without a good state or git.
  package var lines: [Line] = []
  /// The abbreviated commit that changed the lines; nil if they are not committed.
  package var commit: String?
  /// When the service was last seen well without the change; nil if no good state is known.
  package var workedUntil: Timestamp?
  /// Whether the failing service showed no work without the change, or was seen to fail without it.
  package var isFormerInDoubt: Bool?
  /// Whether the service has shown work with the change.
  package var hasWorkedSince: Bool = false
  /// Whether the work that fails now has succeeded with the change.
  package var isCleared: Bool?
  /// The added line that the error names.
  package var namedLine: Int?
  /// Whether the error names the change, or is of the kind that it causes.
  package var matchesError: Bool?
  /// The status with which some requests are now refused, as the change asks.
  package var newStatus: Int?

  package init(
    service: String, kind: Kind, name: String, time: Timestamp, secondsBefore: Int? = nil
  ) {
    (self.service, self.kind, self.name) = (service, kind, name)
    (self.time, self.secondsBefore) = (time, secondsBefore)
  }

  /// Whether the service runs another image by it.
  package var changesImage: Bool { kind == .image || lines.contains { $0.setting == "image" } }

  /// `nginx.conf:12`, or the image or container with its name.
  package var place: String {
    guard kind == .file else { return "the \(kind.rawValue) \(name)" }
    let number = namedLine ?? (lines.first(where: \.isAdded) ?? lines.first)?.number
    return name + (number.map { ":\($0)" } ?? "")
  }

  /// `nginx.conf:12, saved 8 s before the failure; worked without it at 14:02 UTC`.
  package var sentence: String {
    let what = kind == .file ? "\(place), \(verb)" : "\(place) was \(verb)"
    guard let secondsBefore else {
      let untried = "the log of \(service) does not show yet whether it works with this change"
      let result =
        newStatus.map { "\(service) now answers some requests with \($0), as this change asks" }
        ?? (hasWorkedSince ? "\(service) has worked since" : untried)
      return "\(what) at \(clock(time)); \(result)"
    }
    let ofGit = lines.isEmpty ? "" : commit.map { "; commit \($0)" } ?? "; not committed"
    // The service may have worked long after logtriage last looked at it.
    let ofGoodState = workedUntil.map { seen in
      isFormerInDoubt == true ? "" : "; worked without it at \(clock(seen))"
    }
    let origin =
      isCleared == true
      ? "; the failing requests have succeeded since that change" : ofGoodState ?? ofGit
    return "\(what) \(Self.duration(secondsBefore)) before the failure\(origin)"
  }

  /// The sentence for a fault of which only the order of events is known.
  package func onset(of service: String) -> String {
    "\(service) began to fail right after a change to \(place)"
  }

  /// The sentence for a change beside a cause that does not involve it.
  package var coincidence: String {
    let when =
      secondsBefore.map { "\(Self.duration($0)) before the failure" } ?? "at \(clock(time))"
    let setting = lines.lazy.compactMap(\.setting).first.map { " (\($0))" } ?? ""
    return
      "\(place)\(setting) was \(verb) \(when), but nothing except the timing links it to this fault"
  }

  private var verb: String {
    switch kind {
    case .file: "saved"
    case .image: "deployed"
    case .container: "created"
    }
  }

  /// A time to the minute, with its day unless that is the day of the change.
  private func clock(_ moment: Timestamp) -> String {
    let text = Phrase.clock(moment).prefix(16)
    return "\(text.trimmingPrefix(Phrase.clock(time).prefix(11))) \(Phrase.zone(moment))"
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
