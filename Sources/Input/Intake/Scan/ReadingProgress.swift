import LogStream
import Synchronization

/// Counts the bytes of logs that all threads have read, and ends the reading once it is cancelled.
package final class ReadingProgress: Sendable {
  /// The progress after one read.
  package struct Step: Sendable {
    package var read: Int
    /// The sum of the files' sizes; compressed files unpack to more.
    package var total: Int
    package var path: String
  }

  private let total: Int
  private let read = Atomic(0)
  private let report: (@Sendable (Step) -> Void)?
  package let isCancelled: @Sendable () -> Bool

  package init(
    total: Int, report: (@Sendable (Step) -> Void)?, isCancelled: @escaping @Sendable () -> Bool
  ) {
    self.total = total
    self.report = report
    self.isCancelled = isCancelled
  }

  package func add(_ bytes: Int, of path: String) {
    report?(Step(read: read.add(bytes, ordering: .relaxed).newValue, total: total, path: path))
  }

  /// Wraps a source to count the bytes read.
  func watching(_ source: any ByteSource, path: String) -> any ByteSource {
    WatchedSource(source, path: path, progress: self)
  }
}

/// A source that reports the number of bytes read.
private final class WatchedSource: ByteSource {
  private let source: any ByteSource
  private let path: String
  private let progress: ReadingProgress

  init(_ source: any ByteSource, path: String, progress: ReadingProgress) {
    self.source = source
    self.path = path
    self.progress = progress
  }

  var rewritten: (any RewrittenText)? { source.rewritten }
  var fileBytes: Int? { source.fileBytes }

  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    guard !progress.isCancelled() else { return 0 }
    let count = try source.read(into: buffer)
    progress.add(count, of: path)
    return count
  }
}
