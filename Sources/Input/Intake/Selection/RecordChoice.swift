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
    guard let first = word.first, let last = word.last else { return true }
    let (reach, lowerCase) = (word.count - 1, ByteVector(repeating: 0x20))
    let found = text.firstIndex(reach: reach) { start in
      (start.vector() | lowerCase .== ByteVector(repeating: first | 0x20))
        .& (start.vector(at: reach) | lowerCase .== ByteVector(repeating: last | 0x20))
    } passes: { start in
      word.indices.allSatisfy { index in folded(text.byte(start + index)) == word[index] }
    }
    return found != nil
  }

  package static func folded(_ byte: UInt8) -> UInt8 {
    byte.isUpper ? byte | 0x20 : byte
  }
}
