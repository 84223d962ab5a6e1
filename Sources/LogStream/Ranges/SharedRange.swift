import Synchronization

/// A byte range of a file whose unread end another reader may take over.
package final class SharedRange: Sendable {
  /// The 0-based offset of its first byte.
  package let start: Int

  private struct State {
    /// The end offsets of the bytes read, of those reserved, and of the range.
    var read: Int
    var begun: Int
    var end: Int
  }

  private let state: Mutex<State>

  /// All bytes of a range of 0-based offsets.
  package init(_ range: Range<Int>) {
    start = range.lowerBound
    state = Mutex(
      State(read: range.lowerBound, begun: range.lowerBound, end: range.upperBound))
  }

  /// The 0-based offsets of its bytes, without those that were given up.
  package var range: Range<Int> { start..<state.withLock { $0.end } }

  /// The bytes not yet reserved for reading.
  package var rest: Range<Int> { state.withLock { $0.begun..<$0.end } }

  /// Reserves up to `maxCount` bytes for reading.
  ///
  /// - Returns: How many of them there are; 0 at the end.
  func begin(_ maxCount: Int) -> Int {
    state.withLock { state in
      state.begun = min(state.end, state.read + maxCount)
      return state.begun - state.read
    }
  }

  /// Records how many reserved bytes were read, and releases the others.
  func end(_ count: Int) {
    state.withLock { state in
      state.read += count
      state.begun = state.read
    }
  }

  /// Gives up all bytes from an offset on.
  ///
  /// - Returns: Those bytes; nil, and nothing is given up, where none are left there or some were begun.
  package func giveUp(from offset: Int) -> SharedRange? {
    state.withLock { state in
      guard offset > state.begun, offset < state.end else { return nil }
      defer { state.end = offset }
      return SharedRange(offset..<state.end)
    }
  }
}
