import LogStream

/// The records of one container in one log, first in and first out.
///
/// They are packed into blocks, which a `Spool` keeps. A record without a time gets that
/// of the one before it, and those at the start get the first time that follows.
final class RecordQueue {
  /// Its position among the queues of a merge.
  let number: Int
  let service: String
  let paths: [String]
  /// The name of the container; nil if it is the only one of its service.
  @exclusivity(unchecked) var replica: String?
  @exclusivity(unchecked) var isForeign = false
  /// Adds more records; nil for a log that was read whole.
  @exclusivity(unchecked) var cursor: LogCursor?
  /// Takes over from the cursor after the first block.
  var readAhead: ReadAhead?
  var sieve: WordSieve?
  /// The record that `advance` has reached.
  @exclusivity(unchecked) private(set) var current: LentRecord?
  private let spool: Spool
  private var stored: ArraySlice<Spool.Block> = []
  @exclusivity(unchecked) private var newest = PackedRecords()
  @exclusivity(unchecked) private var oldest = PackedRecords()
  @exclusivity(unchecked) private var position = 0
  @exclusivity(unchecked) private var block = (mayHaveWord: true, mayBeginKey: true)
  @exclusivity(unchecked) private var firstTime: Int64?
  @exclusivity(unchecked) private var lastTime: Int64?
  @exclusivity(unchecked) private var isStarted = false

  private static let blockBytes = 32 << 10
  /// How far a log is read ahead for its first time, in bytes.
  private static let maxLookahead = 256 << 10

  init(number: Int, service: String, paths: [String], spool: Spool) {
    self.number = number
    self.service = service
    self.paths = paths
    self.spool = spool
  }

  /// The name under which its records are interpreted.
  var container: String { replica ?? service }

  /// Adds a record; `nearby` is the time of another container's line above it.
  func append(_ record: Record, nearby: Int64? = nil, isEvent: Bool = false) {
    if !isStarted { firstTime = firstTime ?? record.time }
    newest.append(record, nearby: nearby, isEvent: isEvent)
    if cursor == nil, newest.byteCount >= Self.blockBytes { stored.append(spool.keep(newest)) }
  }

  /// Moves `current` to the next record; it is nil at the end.
  func advance() {
    while !isStarted, firstTime == nil, newest.byteCount < Self.maxLookahead, refill() {}
    isStarted = true
    guard position < oldest.headers.count || takeBlock() else {
      current = nil
      return
    }
    let header = oldest.headers[position]
    firstTime = firstTime ?? header.time
    // The time of another container counts only for one that never states its own, and for an exit.
    let isNearby = firstTime == nil || header.isEvent && header.nearby != nil
    lastTime = header.time ?? (isNearby ? header.nearby : lastTime ?? firstTime)
    current = LentRecord(
      queue: self, text: oldest.text(at: position), time: lastTime, level: header.level,
      isTimeInferred: header.time == nil, isEvent: header.isEvent, file: header.file,
      line: header.line, mayHaveWord: block.mayHaveWord, mayBeginKey: block.mayBeginKey)
    position += 1
  }

  private func refill() -> Bool { cursor?.advance { record in append(record) } == true }

  private func takeBlock() -> Bool {
    position = 0
    oldest.removeAll()
    if let next = stored.popFirst() {
      spool.load(next, into: &oldest)
    } else if newest.isEmpty, let readAhead {
      oldest = readAhead.nextBlock(reusing: oldest)
    } else {
      while newest.isEmpty, refill() {}
      swap(&oldest, &newest)
    }
    let texts = oldest.texts.text
    block = (sieve?.mayMatch(texts) ?? true, PrivateKeys.mayBegin(in: texts))
    return !oldest.isEmpty
  }
}
