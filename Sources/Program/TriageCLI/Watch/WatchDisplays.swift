import Monitoring
import Platform
import Rendering

/// Plain lines, with a status line on a terminal.
final class PlainDisplay: WatchDisplay {
  private var page: WatchPage
  private var shown = ContinuousClock.now

  init(_ page: WatchPage) { self.page = page }

  var isDue: Bool { page.showsStatus && ContinuousClock.now - shown >= .seconds(1) }

  func show(_ finding: WatchFinding) { print(page.finding(finding)) }
  func show(_ diagnosis: WatchDiagnosis) { print(page.diagnosis(diagnosis)) }
  func show(_ change: WatchChange) { print(page.note(change.text)) }
  func note(_ text: String) { print(page.note(text)) }

  func show(_ snapshot: WatchSnapshot, lines: (String) -> [String]) {
    shown = .now
    let word = snapshot.diagnosis?.word.lowercased() ?? "…"
    CommandLineProgram.writeError(
      page.status("\(snapshot.title), \(snapshot.findings.count) findings, \(word)"))
  }

  func close() { clear() }

  private func clear() {
    let clearing = page.clearing()
    if !clearing.isEmpty { CommandLineProgram.writeError(clearing) }
  }

  private func print(_ text: String) {
    clear()
    CommandLineProgram.writeOutput(text)
  }
}

/// One JSON object a line.
final class ObjectDisplay: WatchDisplay {
  private let writeOutput: (String) -> Void

  init(writeOutput: @escaping (String) -> Void) { self.writeOutput = writeOutput }

  func show(_ finding: WatchFinding) { writeOutput(WatchJSON.line(finding) + "\n") }
  func show(_ diagnosis: WatchDiagnosis) { writeOutput(WatchJSON.line(diagnosis) + "\n") }
  func show(_ change: WatchChange) { writeOutput(WatchJSON.line(change) + "\n") }
  func note(_ text: String) { writeOutput(WatchJSON.line(note: text) + "\n") }
}

/// A full-screen display.
final class ScreenDisplay: WatchDisplay {
  private let terminal: ScreenTerminal
  private var screen: WatchScreen
  private var snapshot = WatchSnapshot()
  private var notice: (text: String, until: ContinuousClock.Instant)?
  private var shown = ContinuousClock.now
  private var isStale = true
  private var isQuit = false
  private var isClosed = false

  /// How long a status message stays in the last line.
  private static let noticeTime = Duration.seconds(6)

  init(_ terminal: ScreenTerminal, usesColor: Bool) {
    self.terminal = terminal
    screen = WatchScreen(usesColor: usesColor)
  }

  var keys: FileDescriptor? { terminal.device }
  let showsLoad = true
  var isExitRequested: Bool { isQuit || terminal.isExitRequested }

  var isDue: Bool {
    isStale || terminal.isResized || terminal.isSuspendRequested
      || ContinuousClock.now - shown >= .seconds(1)
  }

  func show(_ finding: WatchFinding) { isStale = true }
  func show(_ diagnosis: WatchDiagnosis) { isStale = true }
  func show(_ change: WatchChange) { note(change.text) }

  func note(_ text: String) {
    // After the screen is closed, messages are printed as plain lines.
    guard !isClosed else { return CommandLineProgram.writeError("\(text)\n") }
    notice = (text, .now + Self.noticeTime)
    isStale = true
  }

  func show(_ snapshot: WatchSnapshot, lines: (String) -> [String]) {
    terminal.suspendIfRequested()
    self.snapshot = snapshot
    if let notice, ContinuousClock.now < notice.until { self.snapshot.notice = notice.text }
    if screen.isOpen, let selected = screen.selected { self.snapshot.lines = lines(selected) }
    terminal.draw { screen.frame(self.snapshot, columns: $0, rows: $1) }
    shown = .now
    isStale = false
  }

  func readKeys() -> Bool {
    var wantsReport = false
    for key in WatchKey.all(in: terminal.readKeys()) {
      switch screen.press(key, snapshot) {
      case .quit: isQuit = true
      case .report: wantsReport = true
      case nil: break
      }
    }
    isStale = true
    return wantsReport
  }

  func close() {
    terminal.leaveFullScreen()
    isClosed = true
  }
}
