import Interpretation
import LogStream

/// A record in its queue, valid until the queue advances; copying it counts no references.
struct LentRecord {
  unowned(unsafe) let queue: RecordQueue
  var text: ByteText
  /// Its own time, or else that of the record before it.
  let time: Int64?
  let level: Level?
  let isTimeInferred: Bool
  let isEvent: Bool
  let file: Int
  let line: Int
  /// What a search of its whole block has not ruled out.
  let mayHaveWord: Bool
  let mayBeginKey: Bool

  /// A copy that outlives the queue.
  var kept: ViewedRecord {
    ViewedRecord(
      service: queue.service, time: time, level: level,
      path: queue.paths[min(file, queue.paths.count - 1)], line: line, text: text.array,
      isEvent: isEvent, replica: queue.replica, isTimeInferred: isTimeInferred,
      isForeign: queue.isForeign)
  }
}

extension TextInterpreter {
  /// The event of a container's next text, with the time and the level that its reader has found.
  func event(of text: ByteText, in container: String, time: Int64?, level: Level?) -> LogEvent {
    event(of: text, container: container) { record in
      (record.time, record.level) = (time, level ?? record.level)
    }
  }
}

extension ByteText {
  /// Whether it has nothing but blanks.
  var isBlank: Bool { end(from: 0) { byte in byte == 0x20 || byte == 0x09 } == count }
}
