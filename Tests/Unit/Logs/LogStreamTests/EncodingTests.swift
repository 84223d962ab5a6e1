import LogImport
import LogStream
import Testing

/// Other line ends and UTF-16 without a byte order mark are read as UTF-8 with line feeds.
struct EncodingTests {
  static func wide(_ text: String) -> [UInt8] {
    text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
  }

  private func decoded(_ bytes: [UInt8]) throws -> String? {
    try SavedForm(encodingOf: bytes).map { form in
      String(decoding: try form.lines(of: MemorySource(bytes)).bytes(limit: .max), as: UTF8.self)
    }
  }

  @Test(arguments: ["", "\u{FEFF}"])
  func appendedUTF16IsDecoded(_ mark: String) throws {
    let bytes = Array("first é\r\n".utf8) + Self.wide(mark + "ERROR no café here\r\nlast\r\n")
    #expect(try decoded(bytes)?.hasPrefix("first é\nERROR no café here\nlast\n") == true)
  }

  @Test func carriageReturnsEndLines() throws {
    #expect(try decoded(Array("one\rtwo\r".utf8)) == "one\ntwo\n")
  }

  @Test(arguments: ["one\r\ntwo\r\n", "one\r\n", "10%\r20%\ndone\n", "a\0\0\0\0\0\0\0\0\0b\n"])
  func otherTextStaysAsItIs(_ text: String) throws {
    #expect(try decoded(Array(text.utf8)) == nil)
  }
}
