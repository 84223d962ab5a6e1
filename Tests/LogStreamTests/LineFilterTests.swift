@testable import LogStream
import Testing

/// Marks each `!`.
struct MarkedByExclamation: Prefilter {
  func prepare(for block: ByteText) {}

  func mayMatter(_ line: ByteText) -> Bool { line.contains("!") }
}

@Suite("Lines in which nothing may matter")
struct LineFilterTests {
  /// What came of a long log: the texts of the records that were read, and the counts told of the others.
  private struct Reading {
    var texts: [String] = []
    var quiet: [String: Int] = [:]
    var statistics = SourceStatistics()

    /// Reads lines behind so many quiet ones that it is known how the program writes.
    init(_ lines: [String], behind quietLine: String, chunk: Int = 1 << 18) throws {
      let front = Array(repeating: quietLine, count: 300)
      var options = LogReader.Options(chunkSize: chunk)
      options.wholeBytes = 0
      let reader = LogReader(options: options, prefilter: MarkedByExclamation())
      let text = (front + lines).joined(separator: "\n") + "\n"
      try reader.read(
        from: MemorySource(text),
        quiet: { quiet[$0.container ?? "-", default: 0] += $0.count },
        { texts.append($0.text.string) })
      statistics = reader.statistics
    }
  }

  private static let quiet = "2026-11-23 00:43:10,101 INFO [orders] nothing of note"
  private static let marked = "2026-11-23 00:43:10,101 INFO [orders] something happened!"

  @Test func theyAreCounted() throws {
    let found = try Reading(Array(repeating: Self.quiet, count: 5000), behind: Self.quiet)
    #expect(found.quiet["-", default: 0] > 4500)
    #expect(found.quiet["-", default: 0] + found.texts.count == found.statistics.lines)
  }

  @Test func ofAShortLogNoneIsLeftOut() throws {
    let text = String(repeating: Self.quiet + "\n", count: 1000)
    var records = 0
    try LogReader(prefilter: MarkedByExclamation()).read(from: MemorySource(text)) { _ in
      records += 1
    }
    #expect(records == 1000)
  }

  @Test func theLastWordsAreRead() throws {
    let words = (0..<6).map { "word \($0)" }
    let found = try Reading(words, behind: Self.quiet)
    #expect(found.texts.suffix(6) == words[...])
  }

  @Test func aMarkedLineAmongThemIsRead() throws {
    let found = try Reading(
      [Self.quiet, Self.quiet, Self.marked, Self.quiet, Self.quiet], behind: Self.quiet)
    #expect(found.texts.contains(Self.marked))
  }

  @Test(
    "what belongs to a marked line is read with it",
    arguments: [
      "\(marked)\n  indented below it",
      "2026-11-23 00:43:10,101 INFO [orders] a list follows\n  first\n  second!\n  third",
      "java.lang.IllegalStateException: no!\n\tat c.acme.Main.main(Main.java:3)\nCaused by: java.io.IOException",
    ], [1 << 18, 1 << 12])
  func records(record: String, chunk: Int) throws {
    let quiet = Array(repeating: Self.quiet, count: 3)
    let found = try Reading(quiet + [record] + quiet, behind: Self.quiet, chunk: chunk)
    #expect(found.texts.contains(record))
  }

  @Test func aQuietLineDoesNotJoinTheRecordBeforeIt() throws {
    let found = try Reading([Self.marked, Self.quiet, "  indented!"], behind: Self.quiet)
    #expect(found.texts.suffix(2) == [Self.marked, Self.quiet + "\n  indented!"])
  }

  @Test func theLastOneTellsTheTime() throws {
    let found = try Reading(
      [Self.quiet, "2026-11-24 00:00:00,000 INFO [orders] later"], behind: Self.quiet)
    #expect(found.statistics.lastTime == 1_795_478_400_000_000_000)
  }

  @Test(
    "levels that are no words are not left out",
    arguments: [
      ("I1123 00:21:28.123456 1 a.go:1] listed", "E1123 00:21:28.123456 1 a.go:1] gone"),
      ("[00:21:28 INF] fine", "[00:21:28 ERR] bad"),
      ("1:M 02 Jan 2026 03:04:05.678 * saved", "1:M 02 Jan 2026 03:04:05.678 # bad"),
      (#"{"s":"I","msg":"fine"}"#, #"{"s":"E","msg":"bad"}"#),
    ])
  func codedLevels(quiet: String, loud: String) throws {
    let found = try Reading([quiet, loud, quiet], behind: quiet)
    #expect(found.texts.contains(loud))
    #expect(found.quiet.isEmpty)
  }

  @Test func thoseOfEachContainerAreCountedApart() throws {
    let lines = (0..<3000).map { "\($0 % 3 == 0 ? "db" : "web")-1  | \(Self.quiet)" }
    let found = try Reading(lines, behind: "web-1  | \(Self.quiet)")
    #expect(found.quiet["db-1", default: 0] > 500)
    #expect(found.quiet["web-1", default: 0] > found.quiet["db-1", default: 0])
  }

  @Test func halfAnEntryOfTheEngineIsToldAsDamage() throws {
    let entry = #"{"log":"fine\n","stream":"stdout","time":"2026-11-23T00:00:01.5Z"}"#
    let found = try Reading([entry, String(entry.dropLast(20)), entry], behind: entry)
    #expect(found.statistics.damageCount == 1)
    #expect(try Reading([entry, entry], behind: entry).statistics.damageCount == 0)
  }

  @Test func aLongLineInPiecesIsReadWhole() throws {
    func entry(_ text: String, end: String) -> String {
      #"{"log":"\#(text)\#(end)","stream":"stdout","time":"2026-11-23T00:00:01.5Z"}"#
    }
    let text = String(repeating: "x", count: 16_384)
    let quiet = entry("fine", end: "\\n")
    let found = try Reading(
      [quiet, entry(text, end: ""), entry("end!", end: "\\n")], behind: quiet)
    #expect(found.texts.last == text + "end!")
  }
}
