import LogImport
import LogStream

/// Merges the queues of containers by the time of their oldest records.
package final class MergedRecords: Sequence, IteratorProtocol {
  private struct Head {
    var record: ViewedRecord
    /// Nil for the events.
    var queue: RecordQueue?
    /// The time; equal ones, and logs without times, keep the order of the input.
    var order: (time: Int64, log: Int, line: Int)
  }

  /// All services that have a log, wanted or not.
  package internal(set) var services: Set<String> = []
  var cursors: [LogCursor] = []
  /// What shells have added and is not shown yet, by the path of its file.
  var remarks: [String: ArraySlice<ShellRemark>] = [:]
  private var queues: [RecordQueue] = []
  private var events: ArraySlice<ViewedRecord> = []
  /// The next record of each queue, the oldest last.
  private var heads: [Head] = []
  private var earlierProblems: [String] = []
  private var earlierNotes: [String] = []
  private let spool: Spool

  init(_ spool: Spool) { self.spool = spool }

  /// A message for each way in which lines were lost so far.
  package var problems: [String] {
    earlierProblems + cursors.flatMap(\.problems) + [spool.problem].compactMap { $0 }
  }

  /// A message for each log of which the engine may have deleted lines.
  package var notes: [String] { Set(earlierNotes + cursors.compactMap(\.cutNote)).sorted() }

  func addQueue(service: String, container: String? = nil, paths: [String]) -> RecordQueue {
    let queue = RecordQueue(service: service, paths: paths, spool: spool)
    queue.replica = container
    queues.append(queue)
    return queue
  }

  func readWhole(_ cursor: LogCursor, _ body: (Record) -> Void) {
    while spool.problem == nil, cursor.advance(body) {}
    earlierProblems += cursor.problems
    if let note = cursor.cutNote { earlierNotes.append(note) }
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
      addHead(of: queue, log: log)
    }
    addHead(of: nil, log: logs.count)
  }

  package func next() -> ViewedRecord? {
    if !remarks.isEmpty, let remark = nextRemark() { return remark }
    guard let head = heads.popLast() else { return nil }
    addHead(of: head.queue, log: head.order.log)
    return head.record
  }

  /// A remark stands above the first record that does not begin before it.
  private func nextRemark() -> ViewedRecord? {
    let below = heads.last?.record
    guard let path = below?.path ?? remarks.keys.min(), let remark = remarks[path]?.first,
      remark.line <= below?.line ?? .max
    else { return nil }
    remarks[path] = remarks[path]?.count == 1 ? nil : remarks[path]?.dropFirst()
    return ViewedRecord(
      service: LineSource.terminal.rawValue, time: below?.time, path: path, line: remark.line + 1,
      text: remark.text, isRemark: true, isTimeInferred: true)
  }

  private func addHead(of queue: RecordQueue?, log: Int) {
    guard let record = queue == nil ? events.popFirst() : queue?.next() else { return }
    let order = (record.time ?? .min, log, record.line)
    var index = heads.count
    while index > 0, heads[index - 1].order < order { index -= 1 }
    heads.insert(Head(record: record, queue: queue, order: order), at: index)
  }
}
