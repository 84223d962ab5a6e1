@testable import LogImport
@testable import LogStream
import Testing

/// The same lines, saved in the ways in which people save and paste them, are the same lines.
struct SavedFormTests {
  static let text = [
    #"2026-11-23 00:21:20.100 UTC [1] LOG:  database system is ready to accept connections"#,
    #"2026-11-23 00:21:28.668 UTC [78] FATAL:  password authentication failed for user "orders""#,
    #"2026-11-23 00:21:28.668 UTC [78] DETAIL:  Connection matched file "pg_hba.conf" line 128"#,
  ]
  static let json = [
    #"{"action":"raft","level":"info","msg":"entering leader state","time":"2026-11-23T00:09:36Z"}"#,
    #"{"action":"raft","leader":{},"level":"info","msg":"pre-vote campaign failed","refused":2,"time":"2026-11-23T00:09:48Z"}"#,
  ]

  /// The lines that are read of a text, and their line numbers in the file.
  static func read(_ saved: String) throws -> (lines: [String], numbers: [Int]) {
    let bytes = Array(saved.utf8)
    let form = try #require(SavedForm(head: bytes, size: bytes.count), "taken as it is")
    let source = form.lines(of: MemorySource(bytes))
    let text = String(decoding: try source.bytes(limit: 1 << 20), as: UTF8.self)
    let lines = text.split(separator: "\n").map(String.init)
    return (lines, lines.indices.map { source.rewritten?.fileLine(of: $0 + 1) ?? 0 })
  }

  static func isPlain(_ saved: String) -> Bool {
    SavedForm(head: Array(saved.utf8), size: saved.utf8.count) == nil
  }

  @Test(arguments: [text, json])
  func linesAsTheyWereWrittenStayAsTheyAre(_ lines: [String]) {
    #expect(Self.isPlain(lines.joined(separator: "\n")))
    #expect(Self.isPlain(lines.map { "db-1  | " + $0 }.joined(separator: "\n")))
    #expect(
      Self.isPlain(lines.map { "2026-11-23T00:21:28.668069456Z " + $0 }.joined(separator: "\n")))
  }

  @Test(arguments: [text, json], ["> ", " ", "\t", "    ", "| ", "web: ", "[db] ", "* "])
  func theSameMarkBeforeEachLineIsTakenOff(_ lines: [String], _ mark: String) throws {
    let found = try Self.read(lines.map { mark + $0 + "\n" }.joined())
    #expect(found.lines == lines)
    #expect(found.numbers == Array(1...lines.count))
  }

  @Test(arguments: [text, json])
  func numbersOfLinesAreTakenOff(_ lines: [String]) throws {
    let numbered = lines.enumerated()
    #expect(try Self.read(numbered.map { "     \($0 + 1)\t\($1)\n" }.joined()).lines == lines)
    #expect(try Self.read(numbered.map { "\($0 * 7 + 12):\($1)\n" }.joined()).lines == lines)
  }

  @Test(arguments: [text, json])
  func theBytesOfTheFileAreCounted(_ lines: [String]) throws {
    let saved = Array(lines.enumerated().map { "     \($0 + 1)\t\($1)\n" }.joined().utf8)
    let form = try #require(SavedForm(head: saved, size: saved.count))
    let reader = LogReader()
    try reader.read(from: form.lines(of: MemorySource(saved))) { _ in }
    #expect(reader.statistics.bytes == saved.count)
    #expect(reader.statistics.readBytes == saved.count)
  }

  @Test func theHourIsNoNumberOfALine() {
    #expect(Self.isPlain("10:21:28 INFO a\n11:21:28 INFO b\n12:21:28 INFO c\n"))
  }

  @Test func aProgramsNameBeforeItsErrorStays() {
    #expect(Self.isPlain("initdb: error: directory \"/data\" exists but is not empty\n"))
    #expect(Self.isPlain("Error: x\n    at a (b.js:1:2)\n    at c (d.js:3:4)\n"))
    #expect(Self.isPlain("> app@1.0.0 start\n> node index.js\n\nError: no\n"))
  }

  @Test(arguments: [text, json])
  func namesInAPrefixAreKept(_ lines: [String]) throws {
    let searched = try Self.read(lines.map { "logs/db.log:12:\($0)\n" }.joined())
    #expect(searched.lines == lines.map { "db  | " + $0 })
    let followed = try Self.read(lines.map { "weaviate-0 weaviate \($0)\n" }.joined())
    #expect(followed.lines == lines.map { "[pod/weaviate-0/weaviate] " + $0 })
    let coloured = "\u{1B}[32mweaviate-0\u{1B}[0m \u{1B}[36mweaviate\u{1B}[0m "
    #expect(try Self.read(lines.map { coloured + $0 + "\n" }.joined()).lines == followed.lines)
  }

  @Test func theTimeBeforeANameStandsBehindIt() throws {
    let stamp = "2026-11-23T00:21:28.668069456Z"
    let line = try #require(Self.text.last)
    let found = try Self.read("\(stamp) shop_db.1.x7q1@node1    | \(line)\n")
    #expect(found.lines == ["shop_db.1.x7q1@node1  | \(stamp) \(line)"])
    #expect(Self.isPlain("2026-11-23 00:21:28.668 | ERROR    | app:run:12 - failed\n"))
  }

  @Test func fencesAreLeftOut() throws {
    let found = try Self.read(
      "> ```json\n" + Self.json.map { "> " + $0 + "\n" }.joined() + "> ```\n")
    #expect(found.lines == Self.json)
    #expect(found.numbers == [2, 3])
  }

  @Test func blanksAndQuotesOfWordProcessorsArePlainOnes() throws {
    let line = Self.text[1]
    let copied = line.replacing(" ", with: "\u{A0}").replacing("\"", with: "\u{201D}")
    #expect(try Self.read(copied).lines == [line])
    #expect(Self.isPlain("cp: cannot stat \u{2018}x\u{2019}: No such file or directory\n"))
  }

  @Test func coloursInTheEnginesJSONAreWhole() {
    let line =
      #"{"log":"\u001b[31mred\u001b[0m\n","stream":"stdout","time":"2026-01-02T03:04:05Z"}"#
    #expect(SavedForm(head: Array("\(line)\n\(line)\n".utf8), size: 200) == nil)
  }

  @Test func coloursWithoutTheirEscapeAreLeftOut() throws {
    for escape in ["", "^[", "\\u001b", "\u{FFFD}"] {
      let found = try Self.read("\(escape)[36mdb-1  | \(escape)[0m\(Self.text[1])\n")
      #expect(found.lines == ["db-1  | " + Self.text[1]])
    }
    #expect(Self.isPlain("2026-11-23 00:21:28 INFO rate(http_requests_total[5m]) [0m]\n"))
  }
}
