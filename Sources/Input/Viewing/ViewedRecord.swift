import Failures
package import LogStream
import Redaction

/// A record that outlives its reader, or a start or an end of a container.
package struct ViewedRecord {
  package var service: String
  /// Nanoseconds since 1970: its own time, or else that of the record before it.
  package var time: Int64?
  package var level: Level?
  /// The file, and the 1-based number of the record's first line in it.
  package var path: String = ""
  package var line: Int = 0
  /// What the program wrote.
  package var text: [UInt8]
  /// Whether the engine or compose says this about the container.
  package var isEvent: Bool = false

  /// Whether it has nothing but blanks.
  var isBlank: Bool { text.allSatisfy { $0 == 0x20 || $0 == 0x09 } }

  /// Its level; a request that the server failed and a stack trace are errors without one.
  package var gravity: Level? {
    if let level, level >= .error { return level }
    return withText { text in
      let status = text.withBytes { FailureTally.status(ofRequest: $0) }
      return status ?? 0 >= 500 || level == nil && Self.isTrace(text) ? .error : level
    }
  }

  package func withText<Result>(_ body: (ByteText) -> Result) -> Result {
    text.withUnsafeBytes { body(ByteText($0)) }
  }

  /// The text; of a long one, so many bytes of its start and as many of its end.
  package func shortText(_ count: Int) -> String {
    text.withUnsafeBytes { bytes in
      guard bytes.count > 2 * count else { return String(decoding: bytes, as: UTF8.self) }
      return SecretCut.text(bytes, keeping: 0..<count) + " … "
        + SecretCut.text(bytes, keeping: (bytes.count - count)..<bytes.count)
    }
  }

  private static func isTrace(_ text: ByteText) -> Bool {
    text.contains("Traceback (most recent call last)") || text.hasPrefix("panic: ")
      || text.contains("\n    at ") || text.contains("\n\tat ")
  }
}

extension ViewedRecord {
  package init(_ record: Record, service: String, path: String = "") {
    self.init(
      service: service, time: record.time, level: record.level, path: path, line: record.line,
      text: record.text.withBytes { Array($0) })
  }
}
