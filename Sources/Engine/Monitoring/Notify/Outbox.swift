/// The messages that wait for delivery, and the time of the next attempt.
///
/// All that wait go out as one, so a receiver that was away gets no flood.
struct Outbox {
  private(set) var messages: [String]
  /// How many of them are being delivered.
  private var underWay = 0
  private var nextAttempt = -Double.infinity
  private var failures = 0
  /// The least time between two deliveries, in seconds.
  private let pause: Double

  private static let maxMessages = 50
  /// Chat services refuse a message of more than 2,000 characters.
  private static let maxBytes = 1900
  private static let maxRetrySeconds = 600.0

  init(_ messages: [String] = [], pause: Double) { (self.messages, self.pause) = (messages, pause) }

  /// Adds a message; beyond the limit, the oldest one that is not under way is dropped.
  mutating func add(_ message: String) {
    messages.append(message)
    if messages.count > Self.maxMessages { messages.remove(at: underWay) }
  }

  /// The text to deliver now, if any; `finish` has to follow.
  mutating func begin(at now: Double) -> String? {
    guard underWay == 0, !messages.isEmpty, now >= nextAttempt else { return nil }
    underWay = messages.count
    let whole = messages.joined(separator: "\n\n")
    guard whole.utf8.count > Self.maxBytes, messages.count > 1 else { return whole }
    // Only first lines fit, and the newest say what holds now.
    var lines = messages.map { String($0.prefix { $0 != "\n" }) }
    while lines.count > 1, lines.reduce(0, { $0 + $1.utf8.count + 1 }) > Self.maxBytes {
      lines.removeFirst()
    }
    let omitted = messages.count - lines.count
    return (lines + (omitted > 0 ? ["and \(omitted) more before these"] : []))
      .joined(separator: "\n")
  }

  /// Records the result of a delivery, and returns the seconds until the next attempt.
  @discardableResult
  mutating func finish(isDelivered: Bool, at now: Double) -> Double {
    if isDelivered { messages.removeFirst(underWay) }
    (underWay, failures) = (0, isDelivered ? 0 : min(failures + 1, 10))
    let wait = isDelivered ? pause : min(5 * Double(1 << (failures - 1)), Self.maxRetrySeconds)
    nextAttempt = now + wait
    return wait
  }

  var isDelivering: Bool { underWay > 0 }
}
