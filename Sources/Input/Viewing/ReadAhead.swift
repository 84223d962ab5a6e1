import Platform
import Synchronization

/// Parses the next block of a log on another thread, while the last one is filtered and printed.
///
/// It is sendable because the lock guards the cursor and the block.
final class ReadAhead: @unchecked Sendable {
  private let lock = Mutex(())
  private let cursor: LogCursor
  private var block = PackedRecords()
  private var hasEnded = false

  static let blockBytes: Int = 256 << 10

  init(_ cursor: LogCursor) { self.cursor = cursor }

  /// Returns the next records, none at the end, and begins to fill the empty block with more.
  func nextBlock(reusing empty: PackedRecords) -> PackedRecords {
    let (full, goesOn) = lock.withLock { _ in
      fill()
      return (exchange(&block, with: empty), !hasEnded)
    }
    if goesOn { Threads.detach { self.wait() } }
    return full
  }

  /// Returns when the next block is complete; the cursor then rests until `nextBlock`.
  func wait() { lock.withLock { _ in fill() } }

  private func fill() {
    let block = block
    while !hasEnded, block.byteCount < Self.blockBytes {
      hasEnded = !cursor.advance { record in block.append(record) }
    }
  }
}
