import Findings
import ReportModel

/// The state and layout of the full-screen watch view.
///
/// It turns key presses and snapshots into lines, and does no terminal I/O.
package struct WatchScreen: Sendable {
  /// An action that a key requests from the caller.
  package enum Request: Equatable, Sendable { case report, quit }

  let usesColor: Bool
  /// The name of the selected service, whose index may change.
  package private(set) var selected: String?
  /// Whether its lines are shown instead of the overview.
  package private(set) var isOpen = false
  /// Whether the list of keys covers the screen.
  private var showsHelp = false
  /// The index of the selected finding of that service, the newest first.
  private var finding = 0
  /// The scroll offset in lines, from the list's start or from the selected finding.
  private var scroll = 0
  /// Rows that the list had in the last frame.
  private var page = 10

  /// A scroll offset beyond any list.
  private static let maxScroll = 1 << 20

  package init(usesColor: Bool) { self.usesColor = usesColor }

  // MARK: Keys

  package mutating func press(_ key: WatchKey, _ snapshot: WatchSnapshot) -> Request? {
    let names = snapshot.services.map(\.name)
    let index = selected.flatMap(names.firstIndex) ?? 0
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
      selected = names[min(names.count - 1, max(0, index + (selected == nil ? 0 : step)))]
    case .pageUp: scroll -= page
    case .pageDown: scroll += page
    case .home: scroll = -Self.maxScroll
    case .end: scroll = Self.maxScroll
    case .open:
      guard !names.isEmpty else { return nil }
      selected = names[index]
      (isOpen, finding, scroll) = (true, 0, 0)
    case .back: (isOpen, scroll) = (false, 0)
    case .next, .previous:
      let lastIndex = findings(of: selected, snapshot).count - 1
      finding = min(max(0, lastIndex), max(0, finding + (key == .next ? 1 : -1)))
      scroll = 0
    }
    return nil
  }

  /// The findings about a service, the newest first.
  private func findings(of service: String?, _ snapshot: WatchSnapshot) -> [WatchFinding] {
    snapshot.findings.filter { $0.subject?.name == service }
  }

  // MARK: Layout

  /// The lines of a frame, exactly as many as there are rows, none wider than the columns.
  package mutating func frame(_ snapshot: WatchSnapshot, columns: Int, rows: Int) -> [String] {
    let columns = max(20, columns)
    var lines = [header(snapshot, columns)]
    if showsHelp {
      lines += Self.help.map { Wrapping.cut($0, width: columns) }
    } else {
      lines += isOpen ? opened(snapshot, columns, rows - 2) : overview(snapshot, columns, rows - 2)
    }
    lines = Array(lines.prefix(max(1, rows - 1)))
    while lines.count < rows - 1 { lines.append("") }
    if rows > 2, !snapshot.notice.isEmpty {
      lines[rows - 2] = paint(Wrapping.cut(snapshot.notice, width: columns), .note)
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

  private func header(_ snapshot: WatchSnapshot, _ columns: Int) -> String {
    let right = snapshot.clock
    let room = columns - DisplayWidth.of(right) - 1
    let left = Wrapping.cut(snapshot.title, width: max(1, room))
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

  private mutating func overview(_ snapshot: WatchSnapshot, _ columns: Int, _ rows: Int) -> [String]
  {
    let table = WatchTable(services: snapshot.services, columns: columns, usesColor: usesColor)
    let diagnosis = diagnosis(snapshot, columns, maxRows: max(3, rows / 3))
    // The table gets what the diagnosis and three findings leave, and at most half of a large screen.
    let room = max(3, min(rows - diagnosis.count - 6, max(rows / 2, 8)))
    var lines = table.lines(selected: selected, maxRows: room)
    lines.append("")
    lines += diagnosis
    lines.append("")
    let left = rows - lines.count - 1
    guard left > 0 else { return lines }
    let entries = snapshot.findings.map { entry($0, columns) }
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

  private func diagnosis(_ snapshot: WatchSnapshot, _ columns: Int, maxRows: Int) -> [String] {
    guard let now = snapshot.diagnosis else { return [paint("looking …", .faint)] }
    let since = now.since.map { " since \(WatchPage.clock($0))" } ?? ""
    let label = now.word + (columns < 40 ? "" : since)
    let indent = 2
    let first = columns - DisplayWidth.of(label) - 2
    let wrapped = Wrapping.lines(now.summary, width: columns - indent, first: first)
    var lines = [paint(label, now.verdict.style) + "  " + paint(wrapped.first ?? "", .strong)]
    lines += wrapped.dropFirst().map { blanks(indent) + paint($0, .strong) }
    func add(_ text: String, _ style: TextStyle = .plain) {
      let more = Wrapping.lines(text, width: columns - indent - 2, first: columns - indent)
      for (index, line) in more.prefix(2).enumerated() {
        lines.append(blanks(index == 0 ? indent : indent + 2) + paint(line, style))
      }
    }
    for remedy in now.remedies { add("do: \(remedy)", .good) }
    for cause in now.causes { add(cause.line) }
    for complaint in now.failureSummaries { add(complaint) }
    for episode in snapshot.history.prefix(3) {
      lines.append(
        blanks(indent) + paint(Wrapping.cut(episode.line, width: columns - indent), .faint))
    }
    return Array(lines.prefix(maxRows))
  }

  private func entry(_ finding: WatchFinding, _ columns: Int) -> String {
    let time = WatchPage.clock(finding.first)
    let severity = finding.severity.rawValue
    let used = 8 + 1 + 7 + 1
    let text = "\(SanitizedText.line(finding.about)): \(finding.title)"
    return paint(time, .faint) + " " + paint(severity, finding.severity.style)
      + blanks(8 - severity.count) + Wrapping.cut(text, width: max(1, columns - used))
  }

  // MARK: One service

  private mutating func opened(_ snapshot: WatchSnapshot, _ columns: Int, _ rows: Int) -> [String] {
    let table = WatchTable(
      services: snapshot.services.filter { $0.name == selected }, columns: columns,
      usesColor: usesColor)
    var lines = table.lines(selected: nil, maxRows: 2) + [""]
    let own = findings(of: selected, snapshot)
    let shown = own.indices.contains(finding) ? own[finding] : nil
    if let shown {
      lines.append(paint("FINDING \(finding + 1) of \(own.count)", .strong))
      lines.append(entry(shown, columns))
      lines += Wrapping.lines(LogExcerpt.of(shown.text), width: columns - 2).prefix(3).map {
        blanks(2) + $0
      }
    } else {
      lines.append(paint("There are no findings for this service.", .faint))
    }
    lines.append("")
    let left = max(1, rows - lines.count - 1)
    let mark = shown.flatMap { Self.lineIndex(of: $0, in: snapshot.lines) }
    // First the lines around the finding, else the newest; scrolling begins there.
    let last = max(0, snapshot.lines.count - left)
    let start = mark.map { min(last, max(0, $0 - left / 2)) } ?? last
    let from = max(0, min(last, start + scroll))
    (page, scroll) = (left, from - start)
    lines.append(paint(mark == nil ? "ITS LAST LINES" : "ITS LINES AROUND THAT", .strong))
    for (index, line) in snapshot.lines.enumerated().dropFirst(from).prefix(left) {
      let isMarked = index == mark
      lines.append(
        (isMarked ? "> " : "  ")
          + paint(Wrapping.cut(line, width: columns - 2), isMarked ? .strong : .plain))
    }
    return lines
  }

  /// The last of the lines that have most words of a finding's text; they show it in another form.
  private static func lineIndex(of finding: WatchFinding, in lines: [String]) -> Int? {
    guard finding.kind == .log else { return nil }
    func words(_ text: String) -> Set<Substring> {
      Set(text.prefix(400).split { !$0.isLetter && !$0.isNumber })
    }
    let wanted = words(LogExcerpt.of(String(finding.text.prefix { $0 != "\n" })))
    let shared = lines.map { words($0).intersection(wanted).count }
    guard let most = shared.max(), 2 * most > wanted.count else { return nil }
    return shared.lastIndex(of: most)
  }

  private func paint(_ text: String, _ style: TextStyle) -> String {
    style.paint(text, usesColor: usesColor)
  }
}
