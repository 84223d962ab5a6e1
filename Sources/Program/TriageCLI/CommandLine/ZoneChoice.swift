import Collecting
import Findings
import Intake

/// The time zone in which a command line's clock times are read and printed.
struct ZoneChoice {
  static let option: String = "--timezone"
  static let variable: String = "LOGTRIAGE_TIMEZONE"

  /// Nil if the user has chosen none.
  let chosen: ClockZone?
  private let terminal: Terminal

  private static let formatsForPrograms: Set<String> = ["json", "jsonl", "sarif", "junit"]

  init(_ words: CommandWords, _ terminal: Terminal) throws(UsageError) {
    self.terminal = terminal
    let name = words[Self.option] ?? terminal.environment[Self.variable] ?? ""
    chosen =
      switch name.lowercased() {
      case "": nil
      case "utc": .utc
      case "local": Self.machineZone(terminal)
      default: ClockZone(offset: name) ?? Self.zone(named: name, terminal)
      }
    guard chosen == nil, !name.isEmpty else { return }
    let origin = words.has(Self.option) ? "\(Self.option) " : "\(Self.variable)="
    throw UsageError(
      "\(origin)\(SanitizedText.line(name)): no such time zone is installed; "
        + "write local, UTC, a name such as Europe/Berlin, or an offset such as +02:00")
  }

  /// The zone of the output; what programs read is in UTC, also within its sentences.
  func shown(by syntax: CommandSyntax, _ words: CommandWords) -> ClockZone {
    let isWatch = syntax.title == WatchCommand.syntax.title
    let report = isWatch ? words["--report"] ?? words["--output"] : nil
    let isForPrograms =
      Self.formatsForPrograms.contains(words["--format"] ?? "")
      || report?.lowercased().hasSuffix(".json") == true
      || syntax.title == MCPCommand.syntax.title
    return isForPrograms ? .utc : chosen ?? .utc
  }

  /// A note on each clock time that means another time on this machine; the option makes it clear.
  func notes(on words: CommandWords, of syntax: CommandSyntax) -> String {
    guard !words.has(Self.option) else { return "" }
    let now = Timestamp(rfc3339: Clock.now(terminal.environment)) ?? .systemTime
    let zone = chosen ?? .utc
    return ["--since", "--until"].compactMap { name -> String? in
      guard let text = words[name], let bound = TimeBound(text, in: zone), bound.isClockTime,
        let machine = Self.machineZone(terminal)
      else { return nil }
      let isForEngine = name == "--since" && !syntax.options.contains { $0.name == "--grep" }
      if isForEngine, words.engineSince(terminal.environment) == text { return nil }
      let time = bound.time(end: now)
      let (read, local) = (zone.offset(at: time), machine.offset(at: time))
      guard read.seconds != local.seconds else { return nil }
      let there = ClockZone.$shown.withValue(machine) { Phrase.zonedTime(time) }
      return "note: \(name) \(text) was read as \(read.name), which is \(there) on this machine; "
        + "for local time, add \(Self.option) local\n"
    }.joined()
  }

  /// The zone of the variable TZ, or else of the system; nil if TZ names none.
  private static func machineZone(_ terminal: Terminal) -> ClockZone? {
    guard let setting = terminal.environment["TZ"] else {
      return terminal.systemZoneFile.flatMap(ClockZone.inFile) ?? .utc
    }
    let name = String(setting.trimmingPrefix(":"))
    if name.isEmpty || name == "UTC" { return .utc }
    if name.hasPrefix("/") { return ClockZone.inFile(name) }
    return zone(named: name, terminal) ?? ClockZone(rule: name)
  }

  private static func zone(named name: String, _ terminal: Terminal) -> ClockZone? {
    ClockZone.named(name, in: terminal.environment["TZDIR"])
  }
}

extension CommandWords {
  /// The value of `--since` for the engine, which knows neither the chosen zone nor a time of day.
  func engineSince(_ environment: [String: String]) -> String? {
    guard let text = self["--since"] else { return nil }
    guard let bound = TimeBound(text, in: zone ?? .utc), bound.isClockTime else { return text }
    // Without a chosen zone, the engine's client reads a date in the zone of this machine.
    if zone == nil, case .wallClock = bound { return text }
    return bound.time(end: Timestamp(rfc3339: Clock.now(environment)) ?? .systemTime).description
  }
}
