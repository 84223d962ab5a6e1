import LogStream
import Rules
import TestSupport
import Testing

@Suite("Which lines of a long log are read")
struct SignaturePrefilterTests {
  private static let signatures = library([
    ("x/a", "match: an unusual event"),
    ("x/b", "match: a detail of the program\nwhere: {level: debug}"),
  ]).signatures

  /// Whether a line is read among many in which nothing stands.
  private static func isRead(_ line: String) throws -> Bool {
    let quiet = #"{"level":"info","msg":"all is well","n":17}"# + "\n"
    let front = String(repeating: quiet, count: 300)
    var isFound = false
    var options = LogReader.Options()
    options.wholeBytes = 0
    let reader = LogReader(options: options, prefilter: SignaturePrefilter(signatures))
    try reader.read(from: MemorySource(front + line + "\n" + front)) {
      if $0.text.string == line { isFound = true }
    }
    return isFound
  }

  @Test(
    "those that a signature may match, or that may tell of a failure",
    arguments: [
      #"{"level":"info","msg":"an unusual event"}"#, #"{"level":"error","msg":"x"}"#,
      #"{"level":"WARN","msg":"x"}"#, #"{"level":50,"msg":"x"}"#,
      #"{"level":"info","msg":"x","err":"y"}"#,
      #"{"level":"info","msg":"Connection refused"}"#,
      #"{"msg":"connect ECONNREFUSED 10.0.0.1:80"}"#,
      #"{"level":"info","msg":"No such file"}"#, #"{"level":"info","msg":"Not_Found"}"#,
      #"{"level":"info","msg":"web exited with code 1"}"#,
    ])
  func told(line: String) throws {
    #expect(try Self.isRead(line))
  }

  @Test(
    "not the others",
    arguments: [
      #"{"level":"info","msg":"a usual event"}"#, #"{"msg":"GET /reports HTTP/1.1"}"#,
      #"{"level":"debug","msg":"a detail of the program"}"#,
    ])
  func left(line: String) throws {
    #expect(try !Self.isRead(line))
  }
}
