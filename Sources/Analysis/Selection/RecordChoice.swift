import Findings
import LogStream

/// Chooses the records of one log that are analysed: by their time, and by words in them.
package struct RecordChoice: Sendable {
  /// What becomes of a record.
  enum Answer {
    case isAnalysed
    case isOutsideTime
    case hasOtherWords
  }

  /// Nanoseconds since 1970, both included.
  private let since: Int64
  private let until: Int64
  /// In small letters.
  private let words: [[UInt8]]
  /// The time of the last record of each container, which those without one have, too.
  private var times: [String: Int64] = [:]
  /// The first time that the log has; without one all of it is in time.
  private let start: Int64?

  /// The start is the first time that the log has; nil where its lines have none.
  init(since: Timestamp?, until: Timestamp?, words: [String], start: Timestamp?) {
    self.since = since?.nanoseconds ?? .min
    self.until = until?.nanoseconds ?? .max
    self.words = words.map { $0.utf8.map(Self.folded) }
    self.start = start?.nanoseconds
  }

  mutating func answer(_ record: Record, container: String) -> Answer {
    if let time = record.time { times[container] = time }
    if let time = record.time ?? times[container] ?? start, time < since || time > until {
      return .isOutsideTime
    }
    return words.isEmpty || words.contains { Self.holds(record.text, $0) }
      ? .isAnalysed : .hasOtherWords
  }

  private static func holds(_ text: ByteText, _ word: [UInt8]) -> Bool {
    text.withBytes { bytes in
      guard let first = word.first, bytes.count >= word.count else { return word.isEmpty }
      for start in 0...(bytes.count - word.count) where folded(bytes[start]) == first {
        if word.indices.allSatisfy({ folded(bytes[start + $0]) == word[$0] }) { return true }
      }
      return false
    }
  }

  private static func folded(_ byte: UInt8) -> UInt8 {
    (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte) ? byte | 0x20 : byte
  }
}
