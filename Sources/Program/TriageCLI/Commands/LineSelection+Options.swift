import Intake

extension LineSelection {
  static let syntax: [OptionSyntax] = [
    OptionSyntax(
      "--since", .text("TIME"),
      summary: "only log lines since TIME, such as 10m or 2h (before the last line), 14:30 or "
        + "2026-01-02T03:04:05Z"),
    OptionSyntax("--until", .text("TIME"), summary: "only log lines up to TIME"),
    OptionSyntax(
      "--service", .text("NAME"), isRepeatable: true, summary: "only the log of this service"),
    OptionSyntax(
      "--grep", .text("WORDS"), isRepeatable: true,
      summary: "only log lines that contain this text, ignoring case"),
  ]

  /// Parses the filter options; nil if none is given.
  init?(_ words: CommandWords) throws(UsageError) {
    func bound(_ name: String) throws(UsageError) -> TimeBound? {
      guard let text = words[name] else { return nil }
      guard let bound = TimeBound(text) else {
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
