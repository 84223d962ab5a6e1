@testable import Intake
@testable import WeaviateTriage
@testable import Analysis
import Diagnosis
import Findings
import ReportModel
import Rules
import Foundation
import TestSupport
import Testing

/// The three shapes in which a recording holds its logs give the same findings.
struct LogShapeTests {
  /// `Tests/EndToEnd/reports/sweeps.py` checks all recordings.
  static let recordings = ["pg-wrong-password-app", "healthy-nginx-404s"]

  private static func counts(_ folder: URL) throws -> [String: Int] {
    let run = TriageRun(
      EvidenceIntake(paths: [folder.path()]), try TriageKnowledge([:], adding: []),
      product: WeaviateAnalyzer())
    // What rests on the last words of a log depends on the moment at which it was taken.
    let findings = run.run().report.findings.filter {
      $0.kind == .log && !$0.id.hasPrefix("container/") && !$0.id.hasPrefix("failure/")
    }
    return Dictionary(findings.map { ($0.id, $0.count) }, uniquingKeysWith: +)
  }

  /// The shapes were taken one after the other, so a later one may hold a few more lines.
  private static func missing(from later: [String: Int], of earlier: [String: Int]) -> [String] {
    earlier.filter { id, count in (later[id] ?? 0) < count }.keys.sorted()
  }

  @Test(arguments: recordings)
  func theEnginesFilesAndComposeShowWhatStampedLogsShow(name: String) throws {
    let folder = Repository.recorded.appending(path: "recordings/\(name)")
    let stamped = try Self.counts(folder.appending(path: "logs"))
    let files = try Self.counts(folder.appending(path: "json-file"))
    let compose = try Self.counts(folder.appending(path: "compose-logs.txt"))
    #expect(Self.missing(from: files, of: stamped) == [])
    #expect(Self.missing(from: compose, of: stamped) == [])
    #expect(Set(files.keys) == Set(stamped.keys))
  }
}
