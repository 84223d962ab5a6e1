import Analysis
import Collecting
import Diagnosis
import Docker
import Findings
import Foundation
import Intake
import ReportModel
import TestSupport
import Testing
import WeaviateTriage

/// For each recorded fault that a report saw, the ticket after its repair has that root and cause.
struct TicketKeepsAnswerTests {
  /// The stacks that were recorded broken and then repaired.
  static let stacks: [String] = ["stacks", "weaviate-stacks"].flatMap { set -> [String] in
    let folder = Repository.recorded.appending(path: set).path()
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
    return names.sorted().map { name in "\(set)/\(name)" }.filter { stack in
      ["broken", "healed"].allSatisfy { state in
        FileManager.default.fileExists(
          atPath: Repository.recorded.appending(path: "\(stack)/\(state)/inspect.json").path())
      }
    }
  }

  private let state: TemporaryFolder

  init() throws { state = try TemporaryFolder() }

  /// Analyses one recorded state with the history so far, and adds it to that history.
  private func look(at name: String, of stack: String) throws -> Assessment {
    let folder = try TemporaryFolder()
    let copy = folder.path + "/stack"
    try FileManager.default.copyItem(
      atPath: Repository.recorded.appending(path: "\(stack)/\(name)").path(), toPath: copy)
    try FileManager.default.removeItem(atPath: copy + "/case.yaml")
    let inspection = try Data(contentsOf: URL(filePath: copy + "/inspect.json"))
    let keeper = HistoryKeeper(
      of: try ContainerInspection.list(json: Array(inspection)), ["XDG_STATE_HOME": state.path])
    try Data(keeper.history().json).write(to: URL(filePath: copy + "/" + StackHistory.name))
    let reading = try TriageKnowledge([:], adding: []).analyze(
      [copy], AnalysisOptions(), product: WeaviateAnalyzer())
    #expect(keeper.keep(reading))
    return withExtendedLifetime(folder) { reading.outcome.report.assessment }
  }

  @Test func thereAreRecordings() { #expect(Self.stacks.count >= 30) }

  @Test(arguments: Sweep.of(stacks, few: 6))
  func theTicketHasTheRootAndTheCauseOfTheLiveReport(stack: String) throws {
    let live = try look(at: "broken", of: stack)
    guard live.verdict == .faulty, let incident = live.incidents.first else { return }
    let cause = live.causes.first { cause in cause.confidence > .possible }
    let root = cause?.service ?? incident.root
    let later = try look(at: "healed", of: stack)
    // A service that has only just started again has not shown its repair yet.
    guard later.services.first(where: { $0.name == root })?.state != .starting else { return }
    let rows = later.recovered

    // The class of an error is no cause, and a row may give the error itself in its place.
    let id = cause.flatMap { cause in cause.isLastResort ? nil : cause.id }
    let told = rows.map { row in "\(row.root) \(row.cause.id) \(row.basis): \(row.cause.text)" }
    #expect(
      rows.contains { row in row.root == root && row.cause.id == id ?? row.cause.id },
      "\(root) \(id ?? "") (incident of \(incident.root)) is not among \(told)")
  }
}
