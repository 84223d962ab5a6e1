import LogImport
import LogStream

/// Merges the queues of containers by the time of their oldest records.
package final class MergedRecords: Sequence, IteratorProtocol {
  private struct Head {
    /// The number of its queue; nil for the events.
    let queue: Int?
    /// The time; equal ones, and logs without times, keep the order of the input.
    var order: (time: Int64, log: Int, line: Int)
  }

  /// All services that have a log, wanted or not.
  package internal(set) var services: Set<String> = []
  var cursors: [LogCursor] = []
  /// What shells have added and is not shown yet, by the path of its file.
  @exclusivity(unchecked) var remarks: [String: ArraySlice<ShellRemark>] = [:]
  @exclusivity(unchecked) private(set) var queues: [RecordQueue] = []
  private var events: ArraySlice<ViewedRecord> = []
  /// The next record of each queue, the oldest last.
  @exclusivity(unchecked) private var heads: [Head] = []
  /// Whether the last head was handed out; its queue waits, since the record may still be in use.
  @exclusivity(unchecked) private var isTaken = false
  private var earlierProblems: [String] = []
  private var earlierNotes: [String] = []
  private let spool: Spool

  init(_ spool: Spool) { self.spool = spool }

  /// A message for each way in which lines were lost so far.
  package var problems: [String] {
    earlierProblems + restingCursors.flatMap(\.problems) + [spool.problem].compactMap { $0 }
  }

  /// A message for each log of which the engine may have deleted lines.
  package var notes: [String] { Set(earlierNotes + restingCursors.flatMap(\.notes)).sorted() }

  private var restingCursors: [LogCursor] {
    for queue in queues { queue.readAhead?.wait() }
    return cursors
  }

  func addQueue(service: String, container: String? = nil, paths: [String]) -> RecordQueue {
    let queue = RecordQueue(number: queues.count, service: service, paths: paths, spool: spool)
    queue.replica = container
    queues.append(queue)
    return queue
  }

  func readWhole(_ cursor: LogCursor, _ body: (Record) -> Void) {
    while spool.problem == nil, cursor.advance(body) {}
    earlierProblems += cursor.problems
    earlierNotes += cursor.notes
  }

  func start(events: [ViewedRecord]) {
    self.events = events[...]
    for same in Dictionary(grouping: queues, by: \.service).values
    where Set(same.map(\.replica)).count == 1 {
      for queue in same { queue.replica = nil }
    }
    var logs: [String: Int] = [:]
    for queue in queues {
      let log = logs[queue.paths[0]] ?? logs.count
      logs[queue.paths[0]] = log
      heads.append(Head(queue: queue.number, order: (0, log, 0)))
      advanceLastHead()
    }
    heads.append(Head(queue: nil, order: (0, logs.count, 0)))
    advanceLastHead()
  }

  package func next() -> ViewedRecord? {
    if let lent = lend() { return lent.kept }
    if let (path, remark) = dueRemark {
      remarks[path] = remarks[path]?.count == 1 ? nil : remarks[path]?.dropFirst()
      return ViewedRecord(
        service: LineSource.terminal.rawValue, time: oldest?.time, path: path,
        line: remark.line + 1, text: remark.text, isRemark: true, isTimeInferred: true)
    }
    isTaken = !heads.isEmpty
    return events.popFirst()
  }

  /// The next record without a copy, valid until the next call; nil if only `next` can give it.
  func lend() -> LentRecord? {
    if exchange(&isTaken, with: false) { advanceLastHead() }
    guard remarks.isEmpty || dueRemark == nil, let number = heads.last?.queue else { return nil }
    isTaken = true
    return queues[number].current
  }

  private var oldest: ViewedRecord? {
    guard let head = heads.last else { return nil }
    return head.queue.map { number in queues[number].current?.kept } ?? events.first
  }

  /// A remark stands above the first record that does not begin before it.
  private var dueRemark: (path: String, ShellRemark)? {
    guard !remarks.isEmpty else { return nil }
    let below = oldest
    guard let path = below?.path ?? remarks.keys.min(), let remark = remarks[path]?.first,
      remark.line <= below?.line ?? .max
    else { return nil }
    return (path, remark)
  }

  /// Gives the last head its next record and its place in the order, or removes it.
  private func advanceLastHead() {
    var index = heads.count - 1
    let next: (time: Int64?, line: Int)?
    if let number = heads[index].queue {
      let queue = queues[number]
      queue.advance()
      next = queue.current.map { record in (record.time, record.line) }
    } else {
      next = events.first.map { record in (record.time, record.line) }
    }
    guard let next else { return heads.removeLast(1) }
    (heads[index].order.time, heads[index].order.line) = (next.time ?? .min, next.line)
    while index > 0, heads[index - 1].order < heads[index].order {
      heads.swapAt(index - 1, index)
      index -= 1
    }
  }
}
