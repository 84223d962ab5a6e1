package import LogStream
package import Platform
import Synchronization

/// A pipe that may never end: an interruption ends it, and an observer sees its bytes.
package final class PipeSource: ByteSource, Sendable {
  /// How far the reader keeps up with the writer.
  package struct Pace: Sendable {
    /// How long the reader has waited for the writer, in all.
    private var waited = Duration.zero
    /// How much of that came after the first byte; nil before it.
    private var waitedForMore: Duration?
    /// The bytes that came lately; each microsecond of waiting takes one away.
    private var recentBytes = Self.maxRecentBytes
    package fileprivate(set) var wasInterrupted: Bool = false

    private static let maxRecentBytes = 400_000

    /// Whether the reader has waited so long that the user may wait for an end in vain.
    package var isFollowed: Bool { waited >= .milliseconds(600) }

    /// Whether lines come as a program logs them; those of a stored log come much faster.
    package var isCaughtUp: Bool { recentBytes < Self.maxRecentBytes / 2 }

    /// Whether the writer has sent what it had, and goes on; one that is slow to start may end at once.
    package var staysOpen: Bool {
      isFollowed && isCaughtUp && waitedForMore ?? .zero >= .milliseconds(400)
    }

    mutating func add(bytes: Int, after wait: Duration) {
      waited += wait
      waitedForMore = waitedForMore.map { $0 + wait } ?? (bytes > 0 ? .zero : nil)
      let left = max(0, recentBytes - Int(wait / .microseconds(1)))
      recentBytes = min(Self.maxRecentBytes, left + bytes)
    }
  }

  /// Receives each block, and an empty one ten times a second while the writer is silent.
  package typealias Observer = @Sendable (UnsafeRawBufferPointer, Pace) -> Void

  private let file: FileDescriptor
  private let isInterrupted: @Sendable () -> Bool
  private let observer: Observer
  private let state = Mutex(Pace())
  private let tail = Mutex<[UInt8]>([])

  private static let minTailBytes = 256 << 10

  package init(
    _ file: FileDescriptor = .standardInput,
    isInterrupted: @escaping @Sendable () -> Bool = { false },
    observer: @escaping Observer = { _, _ in }
  ) {
    self.file = file
    self.isInterrupted = isInterrupted
    self.observer = observer
  }

  package var pace: Pace { state.withLock { $0 } }

  /// The last bytes that were read; a pipe cannot be read again.
  package var lastBytes: [UInt8] { tail.withLock { $0 } }

  /// The same from the start of a line; the first one may have been cut.
  package var lastLines: [UInt8] {
    let bytes = lastBytes
    return bytes.count < Self.minTailBytes ? bytes : Array(bytes.drop { $0 != 0x0A }.dropFirst())
  }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    while !pace.wasInterrupted {
      let start = ContinuousClock.now
      let isReady = !Poller.wait(reading: [file], timeout: .milliseconds(100)).isEmpty
      let wait = ContinuousClock.now - start
      let count = isReady ? try DescriptorSource(file).read(into: buffer) : 0
      state.withLock {
        $0.add(bytes: count, after: wait)
        // Ctrl-C ends the writer too, so the end of the pipe may be an interruption.
        $0.wasInterrupted = isInterrupted()
      }
      if isReady, count == 0 { break }
      let block = UnsafeRawBufferPointer(rebasing: buffer[..<count])
      tail.withLock {
        if $0.count > 4 * Self.minTailBytes { $0.removeFirst($0.count - Self.minTailBytes) }
        $0 += block
      }
      observer(block, pace)
      if isReady { return count }
    }
    return 0
  }
}
