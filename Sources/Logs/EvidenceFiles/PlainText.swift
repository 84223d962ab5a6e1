import LogStream

/// Converts small UTF-16 files to UTF-8.
package enum PlainText {
  /// The same text as UTF-8: UTF-16 is known by its byte order mark, anything else stays as it is.
  package static func utf8(_ bytes: [UInt8]) -> [UInt8] {
    guard UTF16Source.hasMark(bytes) else { return bytes }
    let source = UTF16Source(MemorySource(bytes), isBigEndian: bytes[0] == 0xFE)
    // Reading from memory cannot fail.
    return (try? source.bytes(limit: .max)) ?? []
  }
}
