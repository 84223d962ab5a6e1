import Basics
import Findings
package import LogStream

/// Filters the records of one log by time and by words.
package struct RecordChoice: Sendable {
  /// The result of filtering a record.
  enum Decision {
    case isAnalysed
    case isOutsideTime
    case hasOtherWords
  }

  /// Nanoseconds since 1970, both included.
  private let since: Int64
  private let until: Int64
  /// In lower case.
  private let words: [[UInt8]]
  /// The time of each container's last record, which records without a time inherit.
  private var times: [String: Int64] = [:]
  /// The log's first timestamp; without one, no record is filtered by time.
  private let start: Int64?

  init(since: Timestamp?, until: Timestamp?, words: [String], start: Timestamp?) {
    self.since = since?.nanoseconds ?? .min
    self.until = until?.nanoseconds ?? .max
    self.words = words.map { $0.utf8.map(Self.folded) }
    self.start = start?.nanoseconds
  }

  mutating func decision(_ record: Record, container: String) -> Decision {
    if let time = record.time { times[container] = time }
    if let time = record.time ?? times[container] ?? start, time < since || time > until {
      return .isOutsideTime
    }
    return words.isEmpty || words.contains { Self.contains(record.text, $0) }
      ? .isAnalysed : .hasOtherWords
  }

  /// Whether a text has a word, which is in lower case.
  package static func contains(_ text: ByteText, _ word: [UInt8]) -> Bool {
    text.withBytes { bytes in
      guard let first = word.first, bytes.count >= word.count else { return word.isEmpty }
      for start in 0...(bytes.count - word.count) where folded(bytes[start]) == first {
        if word.indices.allSatisfy({ folded(bytes[start + $0]) == word[$0] }) { return true }
      }
      return false
    }
  }

  package static func folded(_ byte: UInt8) -> UInt8 {
    byte.isUpper ? byte | 0x20 : byte
  }
}
