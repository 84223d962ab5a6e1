import Findings
import WeaviateAdmin
import WeaviateCopy
import Synchronization

/// Shows the progress of a copy on standard error; on a terminal it rewrites one line.
final class CopyProgress: Sendable {
  private struct State {
    var next = ContinuousClock.now
    var isShown = false
  }

  /// The width of the terminal; nil if standard error is not one.
  private let columns: Int?
  /// The repair that the copy belongs to, which shows the lines in its own way.
  private let host: (any RepairHost)?
  private let state = Mutex(State())
  /// Returns to the start of the line and erases it (ECMA-48 EL).
  private static let erase = "\r\u{1b}[2K"

  init(columns: Int?, host: (any RepairHost)? = nil) { (self.columns, self.host) = (columns, host) }

  private func show(_ text: String) { CommandLineProgram.writeError(text) }

  /// Shows a notice at once, and other events at a limited rate.
  func update(_ event: ClusterCopy.Event) {
    let line = SanitizedText.line(Self.text(event))
    if case .notice = event, let host { return host.log(line) }
    if case .notice = event { return show((columns == nil ? "" : Self.erase) + line + "\n") }
    let isDue = state.withLock { state in
      let now = ContinuousClock.now
      guard now >= state.next else { return false }
      state.next = now + (columns == nil ? .seconds(20) : .milliseconds(200))
      state.isShown = true
      return true
    }
    guard isDue else { return }
    if let host { return host.logProgress(line) }
    show(columns.map { Self.erase + line.prefix(max(20, $0) - 1) } ?? line + "\n")
  }

  /// Erases the line, if there is one.
  func finish() {
    if columns != nil, state.withLock({ $0.isShown }) { show(Self.erase) }
  }

  private static func text(_ event: ClusterCopy.Event) -> String {
    switch event {
    case .waiting(let reason): return reason
    case .notice(let collection, let note): return "note on \(collection): \(note)"
    case .progress(let pass, let collection, let done, let all):
      // Several sources can hold the same object.
      let total = pass == .objects ? "at most \(all)" : "\(all)"
      let share =
        all >= done && all > 0 ? " of \(total) objects (\(done * 100 / all) %)" : " objects"
      let work =
        switch pass {
        case .objects: ""
        case .references: "references of "
        case .comparison: "compared "
        }
      return "\(collection): \(work)\(done)\(share)"
    }
  }
}
