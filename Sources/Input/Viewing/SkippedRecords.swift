import Interpretation
import LogStream

/// The newest records that a search has passed over without interpreting them.
///
/// The meaning of a match may depend on the lines above it, and `--context` shows them. So they
/// are interpreted late, and only if a match may follow.
final class SkippedRecords {
  /// The skipped records of one container.
  private final class Backlog {
    let name: String
    @exclusivity(unchecked) var older = PackedRecords()
    @exclusivity(unchecked) var newer = PackedRecords()
    /// How many records are interpreted before the next one may be skipped.
    @exclusivity(unchecked) var due = SkippedRecords.firstRecords
    /// The bytes of each block; nil if the interpreter has read a record since it was asked.
    @exclusivity(unchecked) var limit: Int?

    init(_ name: String) { self.name = name }
  }

  private let sieve: WordSieve
  private let interpreter: TextInterpreter
  /// Kept alive for the lent records.
  private let queues: [RecordQueue]
  private let backlogs: [String: Backlog]
  private let backlogOfQueue: [Backlog]
  /// A ring of the last records of all containers, which may become the context of a match.
  private let neighbourTexts: [ByteStore]
  @exclusivity(unchecked) private var neighbours: [LentRecord] = []
  @exclusivity(unchecked) private var neighbourCount = 0

  /// The start of a log shows which numbers are statuses, and whether requests take two lines.
  private static let firstRecords = 256
  private static let keptBytes = (usual: 32 << 10, withStarts: 1 << 20, all: 8 << 20)
  /// The records between two looks at the open requests.
  private static let recordsPerLook = 16

  init(of records: MergedRecords, _ sieve: WordSieve, _ interpreter: TextInterpreter, context: Int)
  {
    (self.sieve, self.interpreter, queues) = (sieve, interpreter, records.queues)
    var backlogs: [String: Backlog] = [:]
    backlogOfQueue = records.queues.map { queue in
      queue.sieve = sieve
      let backlog = backlogs[queue.container] ?? Backlog(queue.container)
      backlogs[queue.container] = backlog
      return backlog
    }
    self.backlogs = backlogs
    // One more than is shown tells that there is a gap.
    neighbourTexts = (0..<(context == 0 ? 0 : context + 1)).map { _ in ByteStore() }
  }

  /// Takes a record if it cannot match; any other needs `catchUp` before it is interpreted.
  func skips(_ record: LentRecord) -> Bool {
    let backlog = backlogOfQueue[record.queue.number]
    guard backlog.due == 0 else {
      backlog.due -= 1
      return false
    }
    if record.mayHaveWord, sieve.mayMatch(record.text) { return false }
    if backlog.limit == nil {
      // The end of a request is shown with the path of its start, which may have the word.
      guard !interpreter.carriesText(in: backlog.name, where: sieve.mayMatch) else {
        backlog.due = Self.recordsPerLook
        return false
      }
      let wanted =
        interpreter.hasSeenStart(in: backlog.name)
        ? Self.keptBytes.withStarts : Self.keptBytes.usual
      backlog.limit = min(wanted, Self.keptBytes.all / backlogs.count)
    }
    if neighbourTexts.isEmpty { keep(record) } else { addNeighbour(record) }
    return true
  }

  /// Interprets what precedes the next record of a container, and returns its possible context.
  func catchUp(with container: String) -> [ViewedRecord] {
    let oldest = neighbourCount % max(1, neighbours.count)
    let context = (neighbours[oldest...] + neighbours[..<oldest]).map { record in
      interpret(backlogOfQueue[record.queue.number])
      return record.kept
    }
    (neighbours, neighbourCount) = ([], 0)
    if let backlog = backlogs[container] { interpret(backlog) }
    return context
  }

  private func addNeighbour(_ record: LentRecord) {
    let slot = neighbourCount % neighbourTexts.count
    neighbourCount += 1
    if slot < neighbours.count { keep(neighbours[slot]) } else { neighbours.append(record) }
    let store = neighbourTexts[slot]
    store.removeAll()
    store.append(record.text)
    neighbours[slot] = record
    neighbours[slot].text = store.text
  }

  private func keep(_ record: LentRecord) {
    let backlog = backlogOfQueue[record.queue.number]
    if backlog.newer.byteCount >= backlog.limit ?? 0 {
      (backlog.older, backlog.newer) = (backlog.newer, backlog.older)
      backlog.newer.removeAll()
    }
    backlog.newer.append(record)
  }

  private func interpret(_ backlog: Backlog) {
    backlog.limit = nil
    guard !backlog.newer.isEmpty else { return }
    for block in [backlog.older, backlog.newer] {
      for (index, header) in block.headers.enumerated() {
        _ = interpreter.event(
          of: block.text(at: index), in: backlog.name, time: header.time, level: header.level)
      }
      block.removeAll()
    }
  }
}
