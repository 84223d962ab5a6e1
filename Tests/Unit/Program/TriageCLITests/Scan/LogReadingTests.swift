@testable import Analysis
@testable import Intake
import LogStream
import Rules
import Foundation
import TestSupport
import Testing

/// Long logs are read in pieces by several threads; they say what one thread reads.
struct LogReadingTests {
  /// The logs of a sample as compose would write them, its services in turn at random.
  private static func combined(_ name: String, _ random: inout SeededGenerator) throws -> String {
    let folder = Repository.samples.appending(path: "\(name)/logs")
    var rest: [(name: String, lines: ArraySlice<Substring>)] = []
    for file in try FileManager.default.contentsOfDirectory(atPath: folder.path()).sorted() {
      let text = String(decoding: try Data(contentsOf: folder.appending(path: file)), as: UTF8.self)
      let service = file.replacing(".log", with: "")
      rest.append(
        (
          service.padding(toLength: 20, withPad: " ", startingAt: 0),
          text.split(separator: "\n")[...]
        ))
    }
    var result = ""
    while !rest.isEmpty {
      let position = random.below(rest.count)
      for line in rest[position].lines.prefix(1 + random.below(6)) {
        result += "\(rest[position].name)| \(line)\n"
        rest[position].lines.removeFirst()
      }
      if rest[position].lines.isEmpty { rest.remove(at: position) }
    }
    return result
  }

  @Test(
    arguments: ["quorum-lost", "nginx-upstream-timeout", "async-replication-disabled"],
    Sweep.of(0..<4, few: 1))
  func piecesOfAComposeLogSayWhatTheWholeSays(name: String, seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let text = try Self.combined(name, &random)
    let folder = FileManager.default.temporaryDirectory.appending(path: "pieces-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data(text.utf8).write(to: folder.appending(path: "compose.log"))
    let sets = LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets
    #expect(sets.map(\.isCombined) == [true])
    var reading = LogReading(index: ScannedSamples.index)
    let whole = reading.parts(of: sets)
    reading.threads = 2 + seed
    reading.minPieceBytes = text.utf8.count / (3 + seed)
    reading.minShared = text.utf8.count / 20
    let parts = reading.parts(of: sets)
    #expect(whole.count == 1 && parts.count > 1)
    let (one, other) = (LogPass(whole, ScannedSamples.index), LogPass(parts, ScannedSamples.index))
    #expect(one.matcher.findings == other.matcher.findings)
    #expect(
      one.logs == other.logs)
    #expect(one.inputs == other.inputs)
  }

  /// A Go panic of 40 frames in the engine's own file, which spells a tab `\u0009`.
  @Test(arguments: [1, 2])
  func tracesFarIntoALogAreWholeRecords(threads: Int) throws {
    let frames = (0..<40).flatMap { _ in ["main.f(0x1)", #"\u0009/app/main.go:1 +0x1"#] }
    let trace = [
      "2026/11/23 00:55:34 http: panic serving 10.0.0.2:384: no", "goroutine 3 [running]:",
    ]
    let entries = (trace + frames + ["2026/11/23 00:55:35 done"]).map {
      #"{"log":"\#($0)\n","stream":"stderr","time":"2026-11-23T00:55:34.5Z"}"# + "\n"
    }
    let folder = FileManager.default.temporaryDirectory.appending(path: "traces-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let text = String(repeating: entries.joined(), count: 700)
    try Data(text.utf8).write(to: folder.appending(path: "web-json.log"))
    var reading = LogReading(index: ScannedSamples.index, threads: threads)
    reading.minPieceBytes = 1 << 20
    let parts = reading.parts(of: LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets)
    let records: Int = parts.flatMap(\.files).map(\.statistics.records).reduce(0, +)
    #expect(records == 2 * 700)
  }

  @Test func aTraceOverAnEdgeIsOneRecord() throws {
    // Other lines fill up what lies between the two halves of a trace, wherever the edge is.
    let quiet = (0..<400).map { "web-1  | 2026-11-23 00:00:01 INFO request \($0) of many\n" }
    let text =
      quiet.prefix(10).joined() + "job-1  | java.lang.IllegalStateException: torn\n"
      + quiet.joined() + "job-1  | \tat a.b.C.run(C.java:1)\n" + quiet.prefix(10).joined()
    let folder = FileManager.default.temporaryDirectory.appending(path: "torn-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data(text.utf8).write(to: folder.appending(path: "compose.log"))
    let sets = LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets
    var reading = LogReading(index: ScannedSamples.index, threads: 2)
    reading.minPieceBytes = 2000
    let parts = reading.parts(of: sets)
    let records = parts.reduce(0) { $0 + $1.files.reduce(0) { $0 + $1.statistics.records } }
    #expect(records == 421)
  }
}
