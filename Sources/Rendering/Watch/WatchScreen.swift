import Findings
import ReportModel

/// The screen of a watch: which service is picked, what is scrolled, and how a scene is laid out.
///
/// Values go in, lines come out; the terminal itself is somebody else's.
package struct WatchScreen: Sendable {
  /// What a key asks of the watch.
  package enum Request: Equatable, Sendable { case report, quit }

  let usesColor: Bool
  /// The service that is picked, by name: its place changes.
  package private(set) var picked: String?
  /// Whether its lines are shown instead of the overview.
  package private(set) var isOpen = false
  /// Whether the list of keys covers the screen.
  private var showsHelp = false
  /// Which finding of the picked service is looked at, the newest first.
  package private(set) var finding = 0
  /// Lines that the list is scrolled by, from its start or from the finding that is looked at.
  private var scroll = 0
  /// Rows that the list had in the last frame.
  private var page = 10

  /// More lines than there are.
  private static let far = 1 << 20

  package init(usesColor: Bool) { self.usesColor = usesColor }

  // MARK: Keys

  package mutating func press(_ key: WatchKey, _ scene: WatchSnapshot) -> Request? {
    let names = scene.services.map(\.name)
    let place = picked.flatMap(names.firstIndex) ?? 0
    if showsHelp, key != .quit {
      showsHelp = false
      return nil
    }
    switch key {
    case .help: showsHelp = true
    case .quit: return .quit
    case .report: return .report
    case .up where isOpen: scroll -= 1
    case .down where isOpen: scroll += 1
    case .up, .down:
      guard !names.isEmpty else { return nil }
      let step = key == .up ? -1 : 1
      picked = names[min(names.count - 1, max(0, place + (picked == nil ? 0 : step)))]
    case .pageUp: scroll -= page
    case .pageDown: scroll += page
    case .home: scroll = -Self.far
    case .end: scroll = Self.far
    case .open:
      guard !names.isEmpty else { return nil }
      picked = names[place]
      (isOpen, finding, scroll) = (true, 0, 0)
    case .back: (isOpen, scroll) = (false, 0)
    case .next, .previous:
      let most = findings(of: picked, scene).count - 1
      finding = min(max(0, most), max(0, finding + (key == .next ? 1 : -1)))
      scroll = 0
    }
    return nil
  }

  /// The findings about a service, the newest first.
  package func findings(of service: String?, _ scene: WatchSnapshot) -> [WatchFinding] {
    scene.findings.filter { $0.subject?.name == service }
  }

  // MARK: Layout

  /// The lines of a frame, exactly as many as there are rows, none wider than the columns.
  package mutating func frame(_ scene: WatchSnapshot, columns: Int, rows: Int) -> [String] {
    let columns = max(20, columns)
    var lines = [header(scene, columns)]
    if showsHelp {
      lines += Self.help.map { Wrapping.cut($0, width: columns) }
    } else {
      lines += isOpen ? opened(scene, columns, rows - 2) : overview(scene, columns, rows - 2)
    }
    lines = Array(lines.prefix(max(1, rows - 1)))
    while lines.count < rows - 1 { lines.append("") }
    if rows > 2, !scene.notice.isEmpty {
      lines[rows - 2] = paint(Wrapping.cut(scene.notice, width: columns), .note)
    }
    if rows > 1 { lines.append(footer(columns)) }
    return lines
  }

  private static let help = [
    "",
    "up, down    k, j      select a service, or scroll its lines",
    "enter       l         show the lines of the selected service",
    "esc         h         go back",
    "pgup, pgdn  b, space  scroll by a page",
    "home, end   g, G      go to the first or last line",
    "n, p                  go to the next or previous finding",
    "r                     write the report",
    "q                     quit",
  ]

  private func header(_ scene: WatchSnapshot, _ columns: Int) -> String {
    let right = scene.clock
    let room = columns - DisplayWidth.of(right) - 1
    let left = Wrapping.cut(scene.title, width: max(1, room))
    return paint(left + blanks(columns - DisplayWidth.of(left) - DisplayWidth.of(right)), .strong)
      + paint(right, .faint)
  }

  private func footer(_ columns: Int) -> String {
    let keys =
      showsHelp
      ? "any key: back"
      : isOpen
        ? "up/down scroll  n/p finding  esc back  r report  ? help  q quit"
        : "up/down select  enter lines  pgup/pgdn findings  r report  ? help  q quit"
    return paint(Wrapping.cut(keys, width: columns), .faint)
  }

  private mutating func overview(_ scene: WatchSnapshot, _ columns: Int, _ rows: Int) -> [String] {
    let table = WatchTable(services: scene.services, columns: columns, usesColor: usesColor)
    let diagnosis = diagnosis(scene, columns, most: max(3, rows / 3))
    // The table gets what the diagnosis and three findings leave, and at most half of a large screen.
    let room = max(3, min(rows - diagnosis.count - 6, max(rows / 2, 8)))
    var lines = table.lines(picked: picked, most: room)
    lines.append("")
    lines += diagnosis
    lines.append("")
    let left = rows - lines.count - 1
    guard left > 0 else { return lines }
    let entries = scene.findings.map { entry($0, columns) }
    scrollWithin(entries.count, left)
    let more = entries.count > left ? " \(scroll + 1) to \(min(entries.count, scroll + left))" : ""
    let count = entries.isEmpty ? "" : "  \(entries.count)\(more.isEmpty ? "" : ", shown\(more)")"
    let rest = max(1, columns - "FINDINGS".count)
    lines.append(paint("FINDINGS", .strong) + paint(Wrapping.cut(count, width: rest), .faint))
    lines +=
      entries.isEmpty ? [paint("none so far", .faint)] : entries.dropFirst(scroll).prefix(left)
    return lines
  }

  private mutating func scrollWithin(_ count: Int, _ room: Int) {
    page = max(1, room)
    scroll = max(0, min(scroll, count - room))
  }

  private func diagnosis(_ scene: WatchSnapshot, _ columns: Int, most: Int) -> [String] {
    guard let now = scene.diagnosis else { return [paint("looking …", .faint)] }
    let since = now.since.map { " since \(WatchPage.clock($0))" } ?? ""
    let label = now.word + (columns < 40 ? "" : since)
    let indent = 2
    let first = columns - DisplayWidth.of(label) - 2
    let wrapped = Wrapping.lines(now.summary, width: columns - indent, first: first)
    var lines = [paint(label, now.tone) + "  " + paint(wrapped.first ?? "", .strong)]
    lines += wrapped.dropFirst().map { blanks(indent) + paint($0, .strong) }
    func add(_ text: String, _ tone: TerminalStyle = .plain) {
      let more = Wrapping.lines(text, width: columns - indent - 2, first: columns - indent)
      for (place, line) in more.prefix(2).enumerated() {
        lines.append(blanks(place == 0 ? indent : indent + 2) + paint(line, tone))
      }
    }
    for remedy in now.remedies { add("do: \(remedy)", .good) }
    for cause in now.causes { add(cause.line) }
    for complaint in now.complaints { add(complaint) }
    for episode in scene.history.prefix(3) {
      lines.append(
        blanks(indent) + paint(Wrapping.cut(episode.line, width: columns - indent), .faint))
    }
    return Array(lines.prefix(most))
  }

  private func entry(_ finding: WatchFinding, _ columns: Int) -> String {
    let time = WatchPage.clock(finding.first)
    let severity = finding.severity.rawValue
    let used = 8 + 1 + 7 + 1
    let text = "\(SanitizedText.line(finding.about)): \(finding.title)"
    return paint(time, .faint) + " " + paint(severity, finding.severity.tone)
      + blanks(8 - severity.count) + Wrapping.cut(text, width: max(1, columns - used))
  }

  // MARK: One service

  private mutating func opened(_ scene: WatchSnapshot, _ columns: Int, _ rows: Int) -> [String] {
    let table = WatchTable(
      services: scene.services.filter { $0.name == picked }, columns: columns, usesColor: usesColor)
    var lines = table.lines(picked: nil, most: 2) + [""]
    let own = findings(of: picked, scene)
    let shown = own.indices.contains(finding) ? own[finding] : nil
    if let shown {
      lines.append(paint("FINDING \(finding + 1) of \(own.count)", .strong))
      lines.append(entry(shown, columns))
      lines += Wrapping.lines(LogExcerpt.of(shown.text), width: columns - 2).prefix(3).map {
        blanks(2) + $0
      }
    } else {
      lines.append(paint("No finding is about it.", .faint))
    }
    lines.append("")
    let left = max(1, rows - lines.count - 1)
    let mark = shown.flatMap { Self.place(of: $0, in: scene.lines) }
    // First the lines around the finding, else the newest; scrolling begins there.
    let last = max(0, scene.lines.count - left)
    let start = mark.map { min(last, max(0, $0 - left / 2)) } ?? last
    let from = max(0, min(last, start + scroll))
    (page, scroll) = (left, from - start)
    lines.append(paint(mark == nil ? "ITS LAST LINES" : "ITS LINES AROUND THAT", .strong))
    for (place, line) in scene.lines.enumerated().dropFirst(from).prefix(left) {
      let isMarked = place == mark
      lines.append(
        (isMarked ? "> " : "  ")
          + paint(Wrapping.cut(line, width: columns - 2), isMarked ? .strong : .plain))
    }
    return lines
  }

  /// The line that a finding was seen in; an engine's stamp may stand before it.
  static func place(of finding: WatchFinding, in lines: [String]) -> Int? {
    guard finding.kind == .log, !finding.text.isEmpty else { return nil }
    let start = finding.text.split(separator: "\n").first.map { String($0.prefix(120)) } ?? ""
    return lines.lastIndex { $0.contains(start) }
  }

  func paint(_ text: String, _ tone: TerminalStyle) -> String {
    tone.paint(text, usesColor: usesColor)
  }
}
