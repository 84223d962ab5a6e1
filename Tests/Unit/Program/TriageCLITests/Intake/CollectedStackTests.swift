import Analysis
import Diagnosis
import Docker
import Findings
import Foundation
import Collecting
import Intake
import ReportModel
import TestSupport
import Testing
import WeaviateTriage

@testable import TriageCLI

/// A running stack reaches the analysis in memory.
struct CollectedStackTests {
  private static let failure = "FATAL: password authentication failed for user \"app\""

  private static func project() throws -> MadeProject {
    let project = try MadeProject("services:\n  api:\n    image: shop:1\n  db:\n    image: shop:1")
    try project.add("api", exit: 1, log: failure)
    try project.add("db")
    try project.add("web", project: "blog")
    return project
  }

  private static func analysis(of source: EvidenceSource) throws -> BundleReading {
    try TriageKnowledge([:], adding: []).analyze(
      [source], AnalysisOptions(), product: WeaviateAnalyzer())
  }

  private static func live(_ project: MadeProject, _ more: [String: String] = [:]) throws
    -> BundleReading
  {
    let environment = project.terminal.environment.merging(more) { $1 }
    return try analysis(
      of: .collected(RunningStack(.init(folder: project.path), environment).collect()))
  }

  private static func text(_ path: String, in reading: BundleReading) throws -> String {
    let file = try #require(reading.intake.files.first { $0.path == path })
    return String(decoding: try file.contents(limit: 1 << 20).bytes, as: UTF8.self)
  }

  @Test func itsMembersGiveTheSameReportWhenTheyAreSaved() throws {
    let project = try Self.project()
    let (live, folder) = (try Self.live(project), try TemporaryFolder())
    defer { withExtendedLifetime(folder) {} }
    for file in live.intake.files { try folder.write(file.path, Self.text(file.path, in: live)) }
    let saved = try Self.analysis(of: .path(folder.path))
    #expect(live.outcome.report.assessment.isBroken)
    #expect(live.outcome.report.assessment == saved.outcome.report.assessment)
    #expect(live.intake.files.map(\.path) == saved.intake.files.map(\.path))
    #expect(live.outcome.report.inputs.map(\.format) == saved.outcome.report.inputs.map(\.format))
    #expect(live.outcome.checks == saved.outcome.checks)
  }

  @Test func itNeedsNoTemporaryFolder() throws {
    let reading = try Self.live(Self.project(), ["TMPDIR": "/no/such/folder"])
    #expect(reading.outcome.containers.map(\.service) == ["api", "db"])
  }

  @Test func theListHasOnlyTheContainersOfTheProject() throws {
    let list = try Self.text("ps.jsonl", in: Self.live(Self.project()))
    #expect(list.contains("shop-api-1") && list.contains("shop-db-1"))
    #expect(!list.contains("blog"))
  }

  @Test func aLabelWithABlankBehindTheProjectHidesNoContainer() throws {
    let project = try Self.project()
    var lines = try Self.text("ps.jsonl", in: Self.live(project)).split(separator: "\n")
    lines[1].replace("project=shop,", with: "project=shop,owned by=me,")
    try project.answer("ps", lines.joined(separator: "\n"))
    #expect(try Self.text("ps.jsonl", in: Self.live(project)).contains("shop-db-1"))
  }

  @Test func inspectOutputThatCannotBeReadIsAProblem() throws {
    let project = try Self.project()
    try project.answer("inspect", "[{")
    let stack = try RunningStack(.init(folder: project.path), project.terminal.environment)
      .collect()
    #expect(stack.problems == ["inspect.json: the response cannot be read"])
  }

  @Test func theEngineIsAskedNothingTwice() throws {
    let engine = try FakeEngine(["db": ""])
    defer { engine.remove() }
    let stack = try #require(try RunningStack(named: ["db"], engine.environment))
    let before = engine.commands.count
    let reading = try Self.analysis(of: .collected(stack.collect()))
    let verbs = engine.commands.dropFirst(before).map { $0.prefix { $0 != " " } }
    #expect(verbs.sorted() == ["events", "info", "inspect", "logs", "ps"])
    #expect(try Self.text("engine-version.json", in: reading) == "20.10\n")
  }
}
