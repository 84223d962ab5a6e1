import BuiltInPatterns
import Findings
import Intake

/// What some lines of a configuration do to a login, to TLS or to an access rule.
enum Protection {
  case unmentioned, off, on

  private static let names: Set<String> = Set(BuiltInPatterns.words("changes/protections"))
  private static let exemptions: Set<String> = Set(BuiltInPatterns.words("changes/exemptions"))
  private static let negations: Set<String> = Set(BuiltInPatterns.words("changes/negations"))

  /// One line that turns a protection on is enough.
  init(in lines: [String]) {
    let states = lines.map(Protection.init(line:))
    self = states.contains(.on) ? .on : states.contains(.off) ? .off : .unmentioned
  }

  private init(line: String) {
    let setting = line.lowercased().prefix { character in character != "#" }
    // The address of a service that is called `auth` protects nothing.
    let words = setting.split(whereSeparator: \.isWhitespace)
      .map { word in word.contains("://") ? word.drop { character in character != "?" } : word }
      .flatMap { word in word.split { character in !character.isLetter && !character.isNumber } }
      .map(String.init)
    let isExemption = words.contains(where: Self.exemptions.contains)
    guard isExemption || words.contains(where: Self.names.contains) else {
      self = .unmentioned
      return
    }
    // `allow_anonymous false` is negated twice.
    self = words.contains(where: Self.negations.contains) == isExemption ? .on : .off
  }
}

extension Difference.Change {
  /// Whether it turns a protection on, or removes the line that had turned one off.
  var addsProtection: Bool {
    let before = Protection(in: shown.lines.filter { line in !line.isAdded }.map(\.text))
    let after = Protection(in: shown.lines.filter(\.isAdded).map(\.text))
    return after == .on ? before != .on : before == .off && after == .unmentioned
  }
}
