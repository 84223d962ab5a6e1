@testable import Analysis
import Findings
import LogStream
import ReportModel
import Rules
import Templates
import Foundation
import TestSupport
import Testing

/// What a log says is the same whether its quiet lines are read or only counted.
@Suite struct FilteringTests {
  static let index = SignatureIndex(
    RuleLibrary([.builtIn]).signatures)

  static let samples: [String] = {
    let all = try? FileManager.default.contentsOfDirectory(atPath: Repository.samples.path())
    return (all ?? []).filter { !$0.hasSuffix(".md") && $0 != "spark" }.sorted()
  }()

  private static func passes(_ folder: URL) -> (filtered: LogPass, full: LogPass) {
    let sets = LogSet.all(of: EvidenceIntake(paths: [folder.path()]).files).sets
    let filtered = sets.map { LogPart.read($0, index, wholeBytes: 0) }
    let full = sets.map { LogPart.read($0, index, wholeBytes: .max) }
    return (LogPass(filtered, index), LogPass(full, index))
  }

  /// What signatures and loud lines say; of the others only their number is known.
  private static func compare(_ filtered: LogPass, _ full: LogPass) {
    #expect(filtered.matcher.findings == full.matcher.findings)
    #expect(filtered.matcher.unexplained == full.matcher.unexplained)
    #expect(filtered.unmatched.groups == full.unmatched.groups)
    #expect(filtered.inputs.map(\.lines) == full.inputs.map(\.lines))
  }

  static func withoutCounts(_ log: ServiceLog) -> ServiceLog {
    var log = log
    for quiet in ["trace", "debug", "info"] where log.levels[quiet] != nil { log.levels[quiet] = 1 }
    return log
  }

  @Test(arguments: samples)
  func ofTheSamples(name: String) {
    let (filtered, full) = Self.passes(Repository.samples.appending(path: name))
    Self.compare(filtered, full)
    #expect(!full.logs.isEmpty)
  }

  @Test(
    .enabled(if: Repository.shared != nil, "needs ../shared"), arguments: LogShapeTests.recordings)
  func ofTheRecordings(name: String) throws {
    let shared = try #require(Repository.shared)
    let (filtered, full) = Self.passes(shared.appending(path: "recordings/\(name)"))
    Self.compare(filtered, full)
  }

  @Test(arguments: [1, 7, 4096, 1 << 18])
  func templatesDoNotDependOnTheBuffer(size: Int) throws {
    let log = Repository.samples.appending(path: "healthy-cluster/logs/weaviate-node1.log")
    func mined(_ size: Int) throws -> TemplateBaseline {
      var miner = TemplateMiner()
      let reader = LogReader(options: LogReader.Options(chunkSize: size))
      try reader.read(from: try DescriptorSource(path: log.path())) { miner.add($0.message) }
      return TemplateBaseline(miner)
    }
    let text = try mined(size).text
    #expect(try text == mined(1000).text)
    #expect(text.contains("prefilled vector cache"))
  }
}
