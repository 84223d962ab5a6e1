import LogImport
import LogStream
import Testing

/// Text that was copied from a log viewer or from the response of an API.
struct ViewerPasteTests {
  private func restored(_ text: String) throws -> String {
    let (bytes, source) = (Array(text.utf8), MemorySource(Array(text.utf8)))
    let lines = SavedForm(head: bytes, size: bytes.count)?.lines(of: source) ?? source
    return String(decoding: try lines.bytes(limit: .max), as: UTF8.self)
  }

  private func log(_ seconds: [Int], column: String = "") -> String {
    seconds.map { "2026-01-02T03:04:0\($0).000000000Z\(column) step \($0)\n" }.joined()
  }

  @Test(arguments: ["", " | stdout |"])
  func `A log with its newest line first is read from its oldest`(column: String) throws {
    #expect(try restored(log([3, 2, 1], column: column)) == log([1, 2, 3]))
  }

  @Test func `A trace stays below its line when the order is reversed`() throws {
    let trace = "  at a\n  at b\n"
    #expect(try restored(log([3, 2]) + trace + log([1])) == log([1, 2]) + trace + log([3]))
  }

  @Test(arguments: [[1, 2, 3], [5, 5, 1], [5, 3, 4, 2]])
  func `A clock that was set back reverses nothing`(seconds: [Int]) throws {
    #expect(try restored(log(seconds)) == log(seconds))
  }

  @Test func `The errors of an indented response are its lines`() throws {
    let response = "{\n \"errors\": [\n  {\n   \"message\": \"no \\\"a\\\"\"\n  }\n ]\n}\n"
    #expect(try restored(response) == "ERROR: no \"a\"\n")
  }

  @Test(arguments: ["[]", "null", "\"\""])
  func `A message beside no errors is no error`(errors: String) throws {
    #expect(
      try !restored("{\n \"errors\": \(errors),\n \"message\": \"ok\"\n}\n").contains("ERROR"))
  }
}
