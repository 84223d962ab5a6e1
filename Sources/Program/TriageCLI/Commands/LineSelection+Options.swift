import Findings
import Intake

extension LineSelection {
  /// Parses the filter options; nil if none is given.
  init?(_ words: CommandWords) throws(UsageError) {
    func bound(_ name: String) throws(UsageError) -> TimeBound? {
      guard let text = words[name] else { return nil }
      guard let bound = TimeBound(text, in: words.zone ?? .utc) else {
        throw UsageError(
          "\(name) \(text): invalid time; try 10m, 2h, 14:30 or 2026-01-02T03:04:05Z")
      }
      return bound
    }
    self.init()
    since = try bound("--since")
    until = try bound("--until")
    services = words.all("--service")
    self.words = words.all("--grep")
    guard hasTimes || !services.isEmpty || !self.words.isEmpty else { return nil }
  }
}
