import EvidenceFiles
import LogStream
import Platform
package import Rules

/// Reads the logs of a run in parallel, splitting long ones.
///
/// The result does not depend on the number or the scheduling of threads.
package struct LogReading: Sendable {
  package let index: RuleIndex
  package var progress: ReadingProgress?
  /// Whether the templates of all records are wanted.
  var isMining = false
  package var threads = 1
  /// Which records of a log are wanted; nil for all.
  package var choice: @Sendable (LogName) -> RecordChoice? = { _ in nil }

  /// Logs that were read while they arrived.
  package var streamed: [LogPart] = []

  private typealias Output = (part: LogPart, edges: PartEdges)
  private typealias Queue = ReadingQueue<Output>
  private typealias Result = (piece: Queue.Piece, found: Output)

  /// The minimum size of a range; a shorter one costs more than it saves.
  var minPieceBytes = 16 << 20
  /// The minimum of unread bytes for which a range is split with another thread.
  var minShared = 64 << 20
  package static let maxThreads = 64

  package init(
    index: RuleIndex, progress: ReadingProgress? = nil, isMining: Bool = false, threads: Int = 1
  ) {
    self.index = index
    self.progress = progress
    self.isMining = isMining
    self.threads = threads
  }

  package static var processors: Int {
    min(maxThreads, Machine.processorCount)
  }

  /// The parts of all logs, in their order, each log's from its start to its end.
  package func parts(of sets: [LogSet]) -> [LogPart] {
    var results = read(sets.indices.flatMap { pieces(of: sets[$0], logIndex: $0) }, of: sets)
    // A record that spans a boundary is rare, and shows only after both sides are read.
    var isFirst = true
    while true {
      let spanning = spanning(results)
      guard !spanning.isEmpty else { return results.map(\.found.part) }
      // The second time, logs are read as a whole.
      let logs = Set(spanning.map { results[$0].piece.logIndex })
      results = reread(results, of: sets) { number in
        isFirst ? spanning.contains(number) : logs.contains(results[number].piece.logIndex)
      }
      isFirst = false
    }
  }

  /// The indexes of the pieces that begin within a record of the previous piece.
  private func spanning(_ results: [Result]) -> Set<Int> {
    var spanning: Set<Int> = []
    var before = PartEdges()
    for number in results.indices {
      let isSameLog =
        number > 0 && results[number - 1].piece.logIndex == results[number].piece.logIndex
      if !isSameLog { before = PartEdges() }
      if !before.append(results[number].found.edges), isSameLog { spanning.insert(number) }
    }
    return spanning
  }

  /// Reads some pieces again, each joined to the previous one.
  private func reread(
    _ results: [Result], of sets: [LogSet], where isSpanning: (Int) -> Bool
  ) -> [Result] {
    var merged: [(piece: Queue.Piece, found: Output?)] = []
    for (number, result) in results.enumerated() {
      guard isSpanning(number), let last = merged.last?.piece,
        last.logIndex == result.piece.logIndex,
        let start = last.range?.start, let end = result.piece.range?.range.upperBound
      else {
        merged.append(result)
        continue
      }
      // Not to be divided again.
      let whole = Queue.Piece(logIndex: last.logIndex, range: SharedRange(start..<end))
      merged[merged.count - 1] = (whole, nil)
    }
    let fresh = read(merged.filter { $0.found == nil }.map(\.piece), of: sets)
    let queue = Queue([], minShared: minShared)
    for case (let piece, let found?) in merged { queue.finish(piece, found) }
    for (piece, found) in fresh { queue.finish(piece, found) }
    return queue.results
  }

  private func read(_ pieces: [Queue.Piece], of sets: [LogSet]) -> [Result] {
    let queue = Queue(pieces, minShared: minShared)
    let workers = min(threads, pieces.count)
    guard workers > 1 else {
      for piece in pieces { queue.finish(piece, read(sets[piece.logIndex], piece.range)) }
      return queue.results
    }
    Threads.run(count: workers) { _ in
      while let piece = queue.next() {
        queue.finish(piece, read(sets[piece.logIndex], piece.range))
      }
    }
    return queue.results
  }

  private func pieces(of set: LogSet, logIndex: Int) -> [Queue.Piece] {
    let whole = [Queue.Piece(logIndex: logIndex)]
    // A line may inherit its time from one far above.
    guard threads > 1, choice(set.name) == nil, set.files.count == 1, let file = set.files.first,
      let path = file.entry.plainFile, file.entry.size >= 2 * minPieceBytes,
      let head = try? file.contents(limit: EvidenceKind.headBytes).bytes,
      let division = LogReader.division(head: head),
      division.namesContainers == set.isCombined
    else { return whole }
    // Each range has a warm-up cost, so use no more ranges than threads; idle threads split a slow
    // one.
    let size = file.entry.size
    guard
      let ranges = try? RangeSource.ranges(
        of: path, size: size, count: min(threads, size / minPieceBytes), division)
    else { return whole }
    let divided = Queue.DividedFile(path: path, size: size, division: division)
    return ranges.map { Queue.Piece(logIndex: logIndex, range: SharedRange($0), file: divided) }
  }

  private func read(_ set: LogSet, _ range: SharedRange?) -> Output {
    if let range { return LogPart.read(set, range, index, progress: progress, isMining: isMining) }
    let part =
      streamed.lazy.compactMap { $0.adopted(by: set, index) }.first
      ?? LogPart.read(set, index, progress: progress, isMining: isMining, choice: choice(set.name))
    return (part, PartEdges())
  }
}
