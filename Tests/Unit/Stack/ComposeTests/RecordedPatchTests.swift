import Basics
@testable import ComposePatch
import Findings
import Foundation
import TestSupport
import Testing

/// The patches that real incidents need, judged by the scorer's own check.
struct RecordedPatchTests {
  private struct Truth: Decodable {
    var patched: [[String]]?
  }

  static let recordings: [URL] = {
    let folder = Repository.recorded.appending(path: "recordings")
    let all = try? FileManager.default.contentsOfDirectory(
      at: folder, includingPropertiesForKeys: nil)
    return (all ?? []).filter { (try? wanted($0))?.isEmpty == false }
      .sorted { $0.path() < $1.path() }
  }()

  private static func wanted(_ recording: URL) throws -> [[String]] {
    let data = try Data(contentsOf: recording.appending(path: "truth.json"))
    return try JSONDecoder().decode(Truth.self, from: data).patched ?? []
  }

  @Test func thereAreRecordings() {
    #expect(Self.recordings.count >= 15)
  }

  @Test(
    .enabled(if: PatchJudge.isAvailable, "needs python3 with PyYAML, patch and git"),
    arguments: Sweep.of(RecordedPatchTests.recordings, few: 4))
  func wantedSettingsBecomeAPatch(recording: URL) throws {
    let wanted = try Self.wanted(recording)
    let changes = wanted.map {
      SettingChange.environment($0[0], $0[1], $0[2] == "*" ? "node1" : $0[2])
    }
    let patch = try ComposePatch(changes) { path in
      (try? Data(contentsOf: recording.appending(path: path))).map { Array($0) }
    }
    let problems = try PatchJudge.problems(
      recording: recording, scorer: Repository.recorded.appending(path: "tools/score.py"),
      diff: patch.diff.text,
      wanted: String(decoding: JSONEncoder().encode(wanted), as: UTF8.self))
    #expect(problems == "", "\(patch.diff.text)")
  }
}
