import Synchronization

/// A byte range of a file whose unread end another reader may take over.
package final class SharedRange: Sendable {
  /// The 0-based offset of its first byte.
  package let start: Int

  private struct State {
    /// The end offsets of the bytes read, of those reserved, and of the range.
    var read: Int
    var reserved: Int
    var end: Int
  }

  private let state: Mutex<State>

  package init(_ range: Range<Int>) {
    start = range.lowerBound
    state = Mutex(State(read: range.lowerBound, reserved: range.lowerBound, end: range.upperBound))
  }

  /// The 0-based offsets of its bytes, without those that were split off.
  package var range: Range<Int> { start..<state.withLock { $0.end } }

  /// The bytes not yet reserved for reading.
  package var rest: Range<Int> { state.withLock { $0.reserved..<$0.end } }

  /// Reserves up to `maxCount` bytes for reading.
  ///
  /// - Returns: The number of reserved bytes; 0 at the end.
  func begin(_ maxCount: Int) -> Int {
    state.withLock { state in
      state.reserved = min(state.end, state.read + maxCount)
      return state.reserved - state.read
    }
  }

  /// Records how many reserved bytes were read, and releases the others.
  func end(_ count: Int) {
    state.withLock { state in
      state.read += count
      state.reserved = state.read
    }
  }

  /// Removes the bytes from an offset on, for another reader.
  ///
  /// - Returns: The removed bytes; nil if there are none, or if some are reserved already.
  package func split(at offset: Int) -> SharedRange? {
    state.withLock { state in
      guard offset > state.reserved, offset < state.end else { return nil }
      defer { state.end = offset }
      return SharedRange(offset..<state.end)
    }
  }
}
