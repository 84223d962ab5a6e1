import Findings
import Intake
import LogStream
import Redaction
import TestSupport
import Testing

@testable import Viewing

/// Skipping records and reading ahead change nothing of what `view` prints.
struct SearchShortcutTests {
  private struct Query {
    var words: [String] = []
    var context = 0
    var form: RecordWriter.Form = .columns
    var wantsErrorsOnly = false
    var condition: String?
  }

  private static let secret = "Zq8kLm2xPw4v"

  /// Records with the word `walnut`, which their bytes or their own line do not always show.
  private static let rare: [[String]] = [
    ["INFO a WALNUT was sold"], ["wal\u{1b}[31mnut\u{1b}[0m in colour"],
    [#"{"level":"info","msg":"w\u0061lnut \"tree\"","path":"a\/walnut"}"#],
    ["Traceback (most recent call last):", "  File \"walnut.py\", line 1, in f", "KeyError: 7"],
    ["the walnut store has retried with \(secret)"], ["bell\u{7}walnut größe"],
    ["ERROR:  no table", "STATEMENT:  select walnut"],
    ["-----BEGIN PRIVATE KEY-----", "AAAAwalnutAAAAAAAAAAAAAA", "-----END PRIVATE KEY-----"],
    [#"{"level":30,"reqId":"r7","req":{"method":"GET","url":"/walnut"},"msg":"incoming request"}"#]
      + (0..<40).map { number in "INFO waiting \(number)" }
      + [#"{"level":30,"reqId":"r7","res":{"statusCode":503},"msg":"request completed"}"#],
  ]

  private static let queries: [Query] = [
    Query(words: ["walnut"], context: 2), Query(words: ["Walnut"], form: .json),
    Query(wantsErrorsOnly: true), Query(words: ["path=a/walnut", "07walnut", "größe"]),
    Query(words: ["completed"]), Query(words: ["/walnut 503"]), Query(words: ["503"]),
    Query(words: ["walnut"], form: .raw), Query(words: ["walnut"], condition: "status>=500"),
    Query(words: ["walnut"], context: 1, wantsErrorsOnly: true), Query(form: .raw),
  ]

  private static func common(_ number: Int, _ chance: inout SeededGenerator) -> String {
    let padding = String(repeating: "x", count: chance.below(600))
    return switch chance.below(20) {
    case 0: ""
    case 1: "GET /items/\(number) \(chance.below(4) == 0 ? 500 : 200) \(chance.below(90))ms"
    case 2: #"{"level":"debug","msg":"a \"b\"","n":\#(number)}"#
    default: "INFO order \(number) stored \(padding)"
    }
  }

  /// A long log and a short one, or for odd seeds the same as Compose prints them.
  private static func write(seed: Int, in folder: TemporaryFolder) throws {
    var chance = SeededGenerator(seed: seed)
    var pending = rare.shuffled(using: &chance)
    var files: [String: String] = [:]
    for number in 0..<1000 {
      let service = number % 25 == 1 ? "db" : "api"
      var lines = [common(number, &chance)]
      if number == 400 { lines = ["INFO connecting with password=\(secret)"] }
      if number > 600, number % 40 == 0 { lines = pending.popLast() ?? lines }
      let stamp = Timestamp(nanoseconds: 1_767_261_600_000_000_001 + Int64(number) * 10_000_000)
      let (file, prefix) =
        seed.isMultiple(of: 2) ? ("\(service).log", "") : ("all.log", "\(service)-1  | ")
      for line in lines { files[file, default: ""] += "\(prefix)\(stamp) \(line)\n" }
    }
    for (name, text) in files { try folder.write(name, text) }
  }

  private static func open(_ folder: TemporaryFolder, _ query: Query, usesShortcut: Bool)
    -> (MergedRecords, RecordPrinter)
  {
    var logs = LogView(EvidenceIntake(paths: [folder.path]))
    logs.readsAhead = usesShortcut
    var selection = LineSelection()
    selection.words = query.words
    var printer = RecordPrinter(RecordWriter(query.form), redaction: RecordRedaction(Redactor()))
    printer.filter = RecordFilter(logs.resolving(selection), context: query.context)
    printer.filter.wantsErrorsOnly = query.wantsErrorsOnly
    printer.filter.conditions = [query.condition].compactMap { $0.flatMap(FieldCondition.init) }
    return (logs.records { _ in true }, printer)
  }

  private static func output(_ folder: TemporaryFolder, _ query: Query, usesShortcut: Bool)
    -> String
  {
    var (records, printer) = open(folder, query, usesShortcut: usesShortcut)
    var bytes: [UInt8] = []
    if !usesShortcut { while let record = records.next() { printer.take(record) } }
    repeat {
      bytes += printer.takeBytes()
      printer.fill(from: records)
    } while printer.isFull
    return String(decoding: bytes + printer.takeBytes(), as: UTF8.self)
  }

  @Test(arguments: 0..<Sweep.count(4 * queries.count, few: 2))
  func theShortcutPrintsTheSame(seed: Int) throws {
    let folder = try TemporaryFolder()
    try Self.write(seed: seed, in: folder)
    let query = Self.queries[seed % Self.queries.count]
    let output = Self.output(folder, query, usesShortcut: true)
    #expect(output == Self.output(folder, query, usesShortcut: false))
    #expect(!output.isEmpty)
    #expect(!output.contains(Self.secret))
  }

  @Test(arguments: [
    ("walnut", "INFO a Walnut", true), ("walnut", "INFO a hazelnut", false),
    ("walnut", #"{"msg":"w\u0061lnut"}"#, true), ("walnut", #"{"msg":"w\"alnut"}"#, false),
    ("user=walnut", #"{"user":"walnut"}"#, true), ("07walnut", "\u{7}walnut", true),
    ("07walnut", "8walnut", false), ("/cart 500", "GET /cart HTTP/1.1 500", true),
  ])
  func onlyBytesThatCannotShowTheWordAreSkipped(word: String, text: String, mayMatch: Bool) throws {
    let sieve = try #require(WordSieve([Array(word.utf8)]))
    #expect(text.withByteText(sieve.mayMatch) == mayMatch)
  }

  @Test(arguments: ["500", "4.2ms", "id=", "\u{FFFD}"])
  func aWordThatTheViewMayWriteItselfSkipsNothing(word: String) {
    #expect(WordSieve([Array("walnut".utf8), Array(word.utf8)]) == nil)
  }
}
