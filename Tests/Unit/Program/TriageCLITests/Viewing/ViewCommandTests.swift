@testable import TriageCLI
@testable import Viewing
import Foundation
import LogStream
import Redaction
import TestSupport
import Testing

struct ViewCommandTests {
  private static func stamped(_ lines: [(second: Int, text: String)]) -> String {
    lines.map { "\(MadeStack.time($0.second)) \($0.text)\n" }.joined()
  }

  private static let shop = [
    "api.log": stamped([
      (1, #"{"level":"info","time":"2026-01-01T10:00:01Z","msg":"ready","port":80,"mode":"a b"}"#),
      (3, "Traceback (most recent call last):"), (3, "  File \"a.py\", line 1, in f"),
      (5, "KeyError: 'price'"), (6, #"10.0.0.1 "GET /price HTTP/1.1" 500 12"#),
      (7, #"10.0.0.1 "GET /items HTTP/1.1" 200 12"#),
    ]),
    "db.log": stamped([(2, "level=warn msg=\"slow query\" ms=900"), (4, "checkpoint done")]),
  ]

  private static func run(
    _ files: [String: String] = shop, _ options: [String] = [], isTerminal: Bool = false
  ) throws -> CommandLineProgram.Outcome {
    let folder = try TemporaryFolder()
    for (name, text) in files { try folder.write(name, text) }
    let terminal = Terminal(environment: ["NO_COLOR": "1"], outputIsTerminal: isTerminal)
    return ViewCommand.run(arguments: [folder.path] + options, terminal: terminal)
  }

  @Test func anExitAfterACarriageReturnBelongsToItsContainer() throws {
    let log = "web-1  | a\nweb-1  | b\n\rweb-1 exited with code 1\n"
    #expect(try Self.run(["all.log": log]).output.hasSuffix("web | *** web-1 exited with code 1\n"))
  }

  @Test func aLineWithoutATimeShowsNone() throws {
    let files = ["a.log": "2026-01-01 10:00:00 INFO one\ntwo\n"]
    #expect(try Self.run(files).output.hasSuffix("00.000 a | INFO one\n             a | two\n"))
    #expect(try Self.run(files, ["--json"]).output.ranges(of: "timeInferred").count == 1)
  }

  @Test func eachRecordIsOneObject() throws {
    var files = Self.shop
    files["odd.log"] = Self.stamped([(9, "a \"b\" \\ \u{1} \u{202e} ##[error]")])
    let objects = try Self.run(files, ["--json"]).output.split(separator: "\n").map {
      try #require(try JSONSerialization.jsonObject(with: Data($0.utf8)) as? [String: Any])
    }
    #expect(objects.count == 7 && objects[0]["message"] as? String == "ready")
    #expect(objects[0]["fields"] as? [String: String] == ["port": "80", "mode": "a b"])
    #expect(objects[6]["message"] as? String == "a \"b\" \\ \u{1} \u{202e} ##[error]")
  }

  @Test func anExitFollowsTheLastLineOfItsRun() throws {
    let log = "api-1  | opening\napi-1  | giving up\napi-1 exited with code 3\napi-1  | opening\n"
    let lines = try Self.run(["up.log": log]).output.split(separator: "\n")
    #expect(
      lines.dropFirst().prefix(2) == ["api | giving up", "api | *** api-1 exited with code 3"])
  }

  @Test(arguments: [[], ["--raw"], ["--json"], ["--grep", "MIIE", "--grep", "using"]])
  func secretsAndControlCharactersAreHidden(options: [String]) throws {
    let log = [
      "using Kx93-hidden-Pw \u{1b}]0;title\u{7}\u{8}", #"{"msg":"login","password":"a b7c"}"#,
      "-----BEGIN PRIVATE KEY-----", "MIIEvQ", "-----END PRIVATE KEY-----",
    ]
    let compose = "services:\n  api:\n    image: a\n    environment: [DB_PASSWORD=Kx93-hidden-Pw]\n"
    let files = ["api.log": log.joined(separator: "\n"), "compose.yaml": compose]
    let output = try Self.run(files, options).output
    #expect(output.contains("using <password-1>"))
    for part in ["Kx93", "b7c", "MIIE", "\u{1b}", "\u{7}", "\u{8}"] {
      #expect(!output.contains(part))
    }
  }

  @Test(arguments: [
    ("paid with card 4111111111111112", "paid with card 4111111111111111"),
    ("using build-4815162342", "using build-2718281828"),
  ])
  func aSecretIsHiddenAmongHarmlessLinesOfItsShape(harmless: String, secret: String) {
    var redactor = Redactor()
    redactor.learn("PASSWORD=build-2718281828")
    var redaction = RecordRedaction(redactor)
    let changed = (Array(repeating: harmless, count: 30) + [secret]).map { text in
      var record = ViewedRecord(service: "a", text: Array(text.utf8))
      redaction.hide(in: &record)
      return record.text != Array(text.utf8)
    }
    #expect(changed == Array(repeating: false, count: 30) + [true])
  }

  @Test(arguments: [(true, [], true), (true, ["--no-fold"], false), (false, [], false)])
  func repeatsAreCountedOnATerminal(isTerminal: Bool, options: [String], isFolded: Bool) throws {
    let log = Self.stamped((1...9).map { ($0, "waiting") } + [(10, "order 1"), (11, "order 2")])
    let output = try Self.run(["a.log": log], options, isTerminal: isTerminal).output
    #expect(output.contains("8 more times, until 10:00:09") == isFolded)
    #expect(output.ranges(of: "waiting").count == (isFolded ? 1 : 9) && output.contains("order 2"))
  }

  @Test func aDamagedLogIsShownUpToItsDamage() throws {
    let folder = try TemporaryFolder()
    try folder.write("a.log", (0..<20_000).map { "line \($0)\n" }.joined())
    try #require(try folder.shell("gzip a.log && head -c 30000 a.log.gz > b.log.gz") == 0)
    let outcome = ViewCommand.run(arguments: [folder.path + "/b.log.gz"])
    #expect(outcome.status == 3 && outcome.output.contains("line 500\n"), "\(outcome.errors)")
  }

  @Test func whatDoesNotFitInMemoryComesBackFromDisk() throws {
    let folder = try TemporaryFolder()
    let spool = Spool(in: folder.path)
    let blocks: [Spool.Block] = (0..<20).map { (number: Int) -> Spool.Block in
      let records = PackedRecords()
      let bytes = [UInt8](repeating: UInt8(number), count: 1 << 20)
      bytes.withByteText { (text: ByteText) in records.texts.append(text) }
      return spool.keep(records)
    }
    guard case .written = blocks[19] else { return #expect(Bool(false), "all is held in memory") }
    let lastBytes: [UInt8] = blocks.compactMap { block in
      var records = PackedRecords()
      spool.load(block, into: &records)
      return records.texts.text.withBytes { bytes in bytes.last }
    }
    #expect(lastBytes == Array(0..<20))
  }

  @Test func theLiveBatchIsSortedAndEachContainerKeepsItsOrder() {
    var live = LiveRecords()
    let lines = [("a", 5, "one"), ("a", 2, "two"), ("b", 3, "three")]
    let text =
      "Attaching to a-1, b-1\n" + lines.map { "\($0)-1  | \(MadeStack.time($1)) \($2)\n" }.joined()
    Array(text.utf8).withUnsafeBytes { live.read(ByteText($0), of: "-", service: "stdin") }
    live.end("-")
    let shown = live.takeBatch().map { "\($0.service) \(String(decoding: $0.text, as: UTF8.self))" }
    #expect(shown == ["compose Attaching to a-1, b-1", "b three", "a one", "a two"])
  }

  @Test(arguments: [
    ("logs", 2, "logtriage view"), ("nosuch.log", 3, "nosuch.log"), ("vew", 2, "view"),
  ])
  func aFirstWordThatIsNothingSaysWhatToDo(word: String, status: Int, words: String) {
    let terminal = Terminal(
      environment: ["LOGTRIAGE_DOCKER": "/bin/false"], outputIsTerminal: false)
    let outcome = CommandLineProgram.dispatch([word], terminal: terminal)
    #expect(outcome.status == status && outcome.errors.contains(words), "\(outcome)")
  }
}
