import Findings
import Interpretation
import LogStream

/// Tells whether the lines since the last diagnosis are likely to change it.
///
/// It counts *signs*: each group of errors, starts, failed or slow work, and the first success
/// after any of them. A sign is news if it is rare, comes much faster than it did, or has stopped.
struct LineNews {
  enum Trend { case worse, better }

  private enum Kind: Hashable {
    case trouble(ErrorGroup.Key?)
    case start, refusedWork, failedWork, slowWork, success

    /// What it suggests when it comes; a start may end a fault or follow a crash.
    var trends: Set<Trend> {
      self == .success ? [.better] : self == .start ? [.worse, .better] : [.worse]
    }
  }

  private struct Sign: Hashable {
    let log: String
    let kind: Kind
  }

  private struct History {
    /// About how many came within `memory`.
    var recent = 0.0
    /// How many came since the last check, and how many more than expected since the last news.
    var new = 0.0
    var excess = 0.0
    /// How many should have come since the last one.
    var missing = 0.0
  }

  private var signs: [Sign: History] = [:]
  /// The logs that have shown a success since their last sign of trouble.
  private var working: Set<String> = []
  private var failedRoutes: Set<UInt64> = []
  private var hasExit = false
  private var checked: ContinuousClock.Instant?

  private static let memory = Duration.seconds(60)
  /// A sign is rare up to so many within `memory`, and has stopped once so many are missing.
  private static let few = 6.0
  /// A surge is more than two lines above so many times the usual rate.
  private static let surgeFactor = 4.0
  private static let slowSeconds = 1.0
  private static let maxEntries = 1024

  mutating func take(_ event: LogEvent, in log: String) {
    if event.role != .ordinary {
      add(event.role.isTrouble ? .trouble(event.errorKey) : .start, in: log)
      if event.role != .warning, event.role != .suspicious { working.remove(log) }
    }
    guard let work = event.work else { return }
    if work.countedSeconds ?? 0 >= Self.slowSeconds { add(.slowWork, in: log) }
    switch work.outcome {
    case .done:
      let hasFailed = !failedRoutes.isEmpty && failedRoutes.remove(work.kind) != nil
      if working.count >= Self.maxEntries { working = [] }
      if working.insert(log).inserted || hasFailed { add(.success, in: log) }
    case .refused: add(.refusedWork, in: log)
    default:
      if failedRoutes.count >= Self.maxEntries { failedRoutes = [] }
      failedRoutes.insert(work.kind)
      add(.failedWork, in: log)
    }
  }

  mutating func takeExit() { hasExit = true }

  /// Makes every sign rare again: what was usual under one answer is news under the next.
  mutating func forgetRates() {
    signs = signs.filter { $0.value.new > 0 }.mapValues { History(new: $0.new) }
  }

  /// The news since the last call.
  mutating func check(at now: ContinuousClock.Instant) -> Set<Trend> {
    let elapsed = min(1, (now - (exchange(&checked, with: now) ?? now)) / Self.memory)
    var news: Set<Trend> = exchange(&hasExit, with: false) ? [.worse, .better] : []
    for (sign, var history) in signs {
      news.formUnion(Self.advance(&history, of: sign.kind, by: elapsed))
      signs[sign] = history.recent < 0.1 ? nil : history
    }
    return news
  }

  /// Moves on by a share of `memory`, and returns the news of one sign.
  private static func advance(_ history: inout History, of kind: Kind, by elapsed: Double) -> Set<
    Trend
  > {
    let (new, expected) = (exchange(&history.new, with: 0), history.recent * elapsed)
    history.excess = max(0, history.excess + new - surgeFactor * expected)
    history.missing = new > 0 ? 0 : history.missing + expected
    // Every site refuses a request now and then.
    let isRare = new > 0 && history.recent < few && kind != .refusedWork
    // A backlog arrives at once, and must not pass for the usual rate.
    history.recent += min(new, history.recent + 1) - expected
    if history.missing >= few {
      (history.recent, history.missing) = (history.recent / 2, 0)
      return kind == .success ? [.worse] : [.better]
    }
    guard isRare || history.excess > 2 else { return [] }
    history.excess = 0
    return kind.trends
  }

  private mutating func add(_ kind: Kind, in log: String) {
    var sign = Sign(log: log, kind: kind)
    if signs.count >= Self.maxEntries, signs[sign] == nil {
      sign = Sign(log: "", kind: .trouble(nil))
    }
    signs[sign, default: History()].new += 1
  }
}
