import Foundation
import Synchronization
import TestSupport
import Testing
import TriageKit

struct AnalyzerTests {
  private static let analyzer = Result { try Analyzer() }

  private static func sample(_ name: String) -> [String] {
    [Repository.samples.appending(path: name).path(percentEncoded: false)]
  }

  @Test func aBrokenStackHasItsCauseAndFix() async throws {
    let report = try await Self.analyzer.get().analyze(Self.sample("postgres-wrong-password"))
    #expect(report.verdict == .faulty && report.isBroken)
    #expect(report.causes.first?.id == "postgres/auth-failed")
    #expect(report.causes.first?.fix?.steps.isEmpty == false)
    #expect(report.text(.terminal()).hasPrefix("FAULTY"))
  }

  @Test func aHealthyStackHasNoCause() async throws {
    let report = try await Self.analyzer.get().analyze(Self.sample("healthy-cluster"))
    #expect(report.verdict == .healthy && !report.isBroken && report.causes.isEmpty)
  }

  @Test(arguments: [true, false])
  func theHTMLHasLogLinesOnRequest(isRequested: Bool) async throws {
    var options = Analyzer.Options()
    options.includesLogLines = isRequested
    let report = try await Self.analyzer.get().analyze(
      Self.sample("three-outages"), options: options)
    #expect(report.text(.html).contains("<div data-level") == isRequested)
  }

  @Test(arguments: [true, false])
  func aTicketHasExcerptsOnRequest(isRequested: Bool) async throws {
    var options = Analyzer.Options()
    options.includesExcerpts = isRequested
    let report = try await Self.analyzer.get().analyze(
      Self.sample("broken-build"), options: options)
    #expect(report.text(.markdown).contains("The output of the failed build step") == isRequested)
  }

  @Test func secretsAreHiddenUnlessAskedFor() async throws {
    let paths = Self.sample("postgres-wrong-password")
    var options = Analyzer.Options()
    options.redacts = false
    let hidden = try await Self.analyzer.get().analyze(paths)
    let plain = try await Self.analyzer.get().analyze(paths, options: options)
    #expect(hidden.text(.json).contains("<password-1>"))
    #expect(!plain.text(.json).contains("<password-1>"))
  }

  @Test(arguments: [true, false])
  func theRulesOfAProjectAreReadOnRequest(isRequested: Bool) async throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("ledger.log", "2026-01-02T03:04:02Z ERROR E4012 epoch 7 is behind\n")
    try folder.write(".logtriage/behind.yaml", "match: E4012 epoch\nmeaning: Tariffs are missing\n")
    var options = Analyzer.Options()
    options.usesProjectRules = isRequested
    let report = try await Self.analyzer.get().analyze([folder.path], options: options)
    #expect(report.causes.contains { $0.id == "behind" } == isRequested)
  }

  @Test(arguments: [true, false])
  func theProjectOfALogIsReadOnRequest(isRequested: Bool) async throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("compose.yaml", "services: {api: {image: node, volumes: ['./api:/app']}}")
    try folder.write("api/shop.js", "cart.open()\n")
    try folder.write("api.log", "TypeError: no cart\n    at open (/app/shop.js:1:6)\n")
    var options = Analyzer.Options()
    options.projectFolder = isRequested ? folder.path : nil
    let report = try await Self.analyzer.get().analyze([folder.path + "/api.log"], options: options)
    #expect(report.text(.json).contains("cart.open()") == isRequested)
  }

  @Test func progressCountsTheBytesOfLogs() async throws {
    let steps = Mutex<[Analyzer.Progress]>([])
    _ = try await Self.analyzer.get().analyze(Self.sample("postgres-wrong-password")) { step in
      steps.withLock { $0.append(step) }
    }
    let last = try #require(steps.withLock { $0.max { $0.bytesRead < $1.bytesRead } })
    #expect(last.bytesRead > 0 && last.bytesRead <= last.totalBytes)
  }

  @Test func aCancelledTaskGetsNoReport() async throws {
    let task = Task {
      withUnsafeCurrentTask { $0?.cancel() }
      return try await Self.analyzer.get().analyze(Self.sample("healthy-cluster"))
    }
    await #expect(throws: TriageError.cancelled) { try await task.value }
  }

  @Test func aMissingInputIsNamed() async throws {
    let error = await #expect(throws: TriageError.self) {
      try await Self.analyzer.get().analyze(["/no/such/folder"])
    }
    #expect(error?.description.contains("/no/such/folder") == true)
  }

  @Test func aMissingFolderOfPatternsIsAnError() {
    #expect(throws: TriageError.self) { try Analyzer(patterns: ["/no/such/folder"]) }
  }
}
