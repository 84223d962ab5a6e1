import Basics
@testable import Analysis
@testable import Intake
import EvidenceFiles
import Findings
import LogStream
import Rules
@testable import Templates
import Foundation
import TestSupport
import Testing

/// Logs that are read in parts say what they say as a whole.
struct LogPartTests {
  private static let index = ScannedSamples.index

  /// Every log of the samples with its parts cut at random places.
  private static func cut(
    _ folder: URL, _ random: inout SeededGenerator, isMining: Bool = false
  ) throws -> [LogPart] {
    var parts: [LogPart] = []
    for set in LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets {
      let whole = LogPart.read(set, index, isMining: isMining)
      guard set.files.count == 1, let file = set.files[0].entry.plainFile,
        let division = LogReader.division(
          head: try set.files[0].contents(limit: EvidenceKind.headBytes).bytes),
        division.namesContainers == set.isCombined
      else {
        parts.append(whole)
        continue
      }
      let size = set.files[0].entry.size
      var own: [LogPart] = []
      var isUnsure = false
      let bounds = [0] + (0..<random.below(4)).map { _ in random.below(size) }.sorted() + [size]
      for (start, end) in zip(bounds, bounds.dropFirst()) {
        let source = try RangeSource(path: file, start..<end, size: size, division)
        let read = LogPart.read(set, SharedRange(source.range), index, isMining: isMining)
        own.append(read.part)
        isUnsure = isUnsure || read.edges.unsureStart != nil
      }
      parts += isUnsure ? [whole] : own
    }
    return parts
  }

  private static func written(_ parts: [LogPart]) throws -> [LogPart] {
    let file = PartFile(parts, patterns: "x")
    let again = try PartFile(bytes: try file.bytes(nil))
    let bytes = try PartFile(again.logs(index), patterns: "x").bytes(nil)
    #expect(try file.bytes(nil) == bytes)
    return again.logs(index)
  }

  @Test(arguments: Sweep.of(ScannedSamples.names, few: 3), Sweep.of(0..<4, few: 1))
  func partsInAnyOrderAreTheWhole(name: String, seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let folder = Repository.samples.appending(path: name)
    let sets = LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets
    let whole = LogPass(sets.map { LogPart.read($0, Self.index) }, Self.index)
    var parts = try Self.written(try Self.cut(folder, &random))
    for position in parts.indices.dropFirst() { parts.swapAt(position, random.below(position + 1)) }
    let cover = PartCover.checked(parts)
    #expect(cover.problems.isEmpty)
    let merged = LogPass(cover.parts, Self.index)
    #expect(merged.matcher.findings == whole.matcher.findings)
    #expect(
      merged.logs == whole.logs)
    #expect(merged.inputs == whole.inputs)
    #expect(merged.unexplained == whole.unexplained)
    #expect(merged.problems == whole.problems)
  }

  @Test(arguments: [("app.log", 0, true), ("other.log", 0, false), ("app.log", 1, false)])
  func aStreamedLogStandsForTheSameFileOnly(path: String, missing: Int, isUsed: Bool) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let log = Array("2026-01-01T00:00:00.000000000Z ERROR cannot start\n".utf8)
    try Data(log).write(to: folder.appending(path: "app.log"))
    let set = try #require(LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets.first)
    let part = try LogPart(streaming: MemorySource(log.dropLast(missing)), path: path, Self.index)
    #expect(
      part.adopted(by: set, Self.index)?.spans
        == (isUsed ? LogPart.read(set, Self.index).spans : nil))
  }

  @Test(arguments: Sweep.of(ScannedSamples.names, few: 2), Sweep.of(0..<2, few: 1))
  func whatWasMinedInPartsIsTheWhole(name: String, seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let folder = Repository.samples.appending(path: name)
    let sets = LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets
    let whole = LogPass(sets.map { LogPart.read($0, Self.index, isMining: true) }, Self.index)
    let parts = try Self.cut(folder, &random, isMining: true)
    let merged = LogPass(parts.reversed(), Self.index)
    // The output of a build has no container's lines to mine.
    #expect(whole.mined.isEmpty == (name == "broken-build"))
    for rows in [\MinedLines.messages, \.contents] {
      let (ours, theirs) = (merged.allMined[keyPath: rows], whole.allMined[keyPath: rows])
      #expect(ours.miner.templates() == theirs.miner.templates())
      #expect(ours.notes.mapValues(\.sample) == theirs.notes.mapValues(\.sample))
    }
  }

  @Test(arguments: [1, 7, 4096, 1 << 18])
  func templatesDoNotDependOnTheBuffer(size: Int) throws {
    let log = Repository.samples.appending(path: "healthy-cluster/logs/weaviate-node1.log")
    func mined(_ size: Int) throws -> TemplateBaseline {
      var miner = TemplateMiner()
      let reader = LogReader(options: LogReader.Options(chunkSize: size))
      try reader.read(from: try DescriptorSource(path: log.path())) { miner.add($0.message) }
      return TemplateBaseline(sketch: miner.sketch, contents: ShapeSketch())
    }
    let text = try mined(size).text
    #expect(try text == mined(1000).text)
    #expect(text.contains("prefilled vector cache"))
  }

  @Test func aMissingPartAndOneTwiceAreReported() throws {
    var random = SeededGenerator(seed: 5)
    let folder = Repository.samples.appending(path: ScannedSamples.names[0])
    let all = try Self.cut(folder, &random) + Self.cut(folder, &random)
    #expect(PartCover.checked(all).problems.contains { $0.contains("are in two parts") })
    let late = all.filter { $0.offset > 0 }
    let early = all.filter { $0.offset == 0 }
    #expect(PartCover.checked(early).problems.contains { $0.contains("are in no part") })
    #expect(PartCover.checked(late).problems.contains { $0.contains("are in no part") })
  }

  @Test(arguments: ["", "{}", #"{"version":1}"#, #"{"version":99,"parts":[]}"#, "\u{0}\u{1}"])
  func whatIsNoPartIsRefused(text: String) {
    #expect(throws: PlainError.self) { try PartFile(bytes: Array(text.utf8)) }
  }
}
