/// A time in which requests failed, after which the same requests succeeded.
package struct RequestOutage: Equatable, Sendable {
  /// The first and the last failed request.
  package var first: Timestamp
  package var last: Timestamp

  /// Seconds between the line of a failed request and the lines that say why.
  private static let echo = 2.0

  package init(first: Timestamp, last: Timestamp) {
    self.first = first
    self.last = last
  }

  /// Whether a line of that time may be about one of the failed requests.
  package func covers(_ time: Timestamp?) -> Bool {
    guard let time else { return false }
    return time.seconds(since: first) >= -Self.echo && time.seconds(since: last) <= Self.echo
  }
}
