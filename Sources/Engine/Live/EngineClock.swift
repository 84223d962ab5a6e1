package import Findings

/// The engine's time, which may be another machine's.
package struct EngineClock: Sendable {
  private var offset: Int64 = 0
  /// Smaller differences, in nanoseconds, are latency rather than clock skew.
  private static let tolerance: Int64 = 2_000_000_000

  package init() {}

  /// Updates the offset from an event that has just arrived.
  package mutating func observe(_ event: Timestamp, at own: Timestamp) {
    let difference = event.nanoseconds &- own.nanoseconds
    offset = difference.magnitude > Self.tolerance.magnitude ? difference : 0
  }

  package func time(_ own: Timestamp) -> Timestamp {
    Timestamp(nanoseconds: own.nanoseconds &+ offset)
  }
}
