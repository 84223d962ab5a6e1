import Findings

/// What a wait still waits for.
struct Pending: Equatable {
  var phrase: String
  /// The objects or shards that are left; 0 where nothing can be counted.
  var count: Int

  init(_ phrase: String, count: Int = 0) { (self.phrase, self.count) = (phrase, count) }
}

/// Follows the count of a wait, to tell work that advances from work that stands still.
///
/// Only a new peak, or a new low since it, is a move: a writer makes a count waver for ever.
struct WaitProgress {
  private var peak: (count: Int, time: Double)
  private var low: (count: Int, time: Double)

  init(count: Int, at time: Double) { (peak, low) = ((count, time), (count, time)) }

  mutating func note(_ count: Int, at time: Double) {
    if count > peak.count { self = WaitProgress(count: count, at: time) }
    if count > 0, count < low.count { low = (count, time) }
  }

  var lastMove: Double { low.time }

  /// The time left at the speed since the peak; nil until the count has fallen.
  var secondsLeft: Double? {
    guard low.count < peak.count else { return nil }
    return Double(low.count) * (low.time - peak.time) / Double(peak.count - low.count)
  }
}

extension ClusterRepair {
  /// The seconds for which a wait goes on without progress, unless the user gives a timeout.
  static let defaultStallTimeout: Double = 600

  /// Repeats a test until it finds no problem; returns the last problem when the time is up.
  func poll(for seconds: Double? = nil, _ problem: () throws -> String?) throws -> String? {
    try follow(idleFor: seconds) { try problem().map { Pending($0) } }
  }

  /// The same for work with a count: the wait lasts while that moves, or until the user's timeout.
  func follow(idleFor seconds: Double? = nil, _ pending: () throws -> Pending?) throws -> String? {
    let (start, timeout) = (host.now, options.timeout ?? .infinity)
    var progress = WaitProgress(count: 0, at: start)
    var nextMessage: Double = start + 10
    var testStart: Double = start
    while let found = try pending() {
      guard !host.isInterrupted else { throw RepairError.interrupted }
      progress.note(found.count, at: host.now)
      // Replicas fill in bursts, so work that has advanced gets the full timeout.
      let idle: Double =
        (progress.secondsLeft == nil ? seconds : nil) ?? options.timeout ?? Self.defaultStallTimeout
      guard host.now < min(progress.lastMove + idle, start + timeout) else { return found.phrase }
      if host.now >= nextMessage {
        let minutes: Int? = progress.secondsLeft.map { Int(min($0 / 60, 1e6)) + 1 }
        let rest: String = minutes.map { ", about \(Phrase.number($0)) min left" } ?? ""
        // The advice behind a semicolon is for a problem that stays.
        host.logProgress("waiting: \(found.phrase.prefix { $0 != ";" })\(rest)")
        nextMessage = host.now + 20
      }
      // A comparison of many objects must leave the nodes time for the work that it waits for.
      let rest: Double = found.count > 0 ? min(host.now - testStart, 60) : 0
      host.pause(min(max(2, rest), timeout / 4))
      testStart = host.now
      forgetRoutes()
    }
    return nil
  }
}
