import Foundation
@testable import WeaviateTriage
@testable import ComposeChecks
@testable import StackModel
@testable import ComposePatch
import Findings
import TestSupport
import Testing

struct ComposeChecksTests {
  static let cases =
    CheckCase.cluster + CheckCase.node + CheckCase.stack + CheckCase.limits
    + CheckCase.project + CheckCase.refused + CheckCase.releases + CheckCase.application
    + CheckCase.mismatch

  @Test(arguments: cases)
  func eachRuleFiresWhereItShould(_ check: CheckCase) {
    let found = check.findings(in: check.fires)
    #expect(!found.isEmpty)
    guard let fixes = check.fixes else { return }
    let changes = found.flatMap(\.fixes).map { fix in
      "\(fix.service).\(fix.path)" + (fix.value.map { "=\($0)" } ?? "")
    }
    #expect(Set(changes) == Set(fixes))
  }

  @Test(arguments: cases)
  func eachRuleIsSilentOnTheNearMiss(_ check: CheckCase) {
    #expect(check.findings(in: check.isSilent).map(\.title) == [])
  }

  @Test func everyRuleHasACase() {
    let covered = Set(Self.cases.map { "compose/" + $0.rule })
    #expect(CheckRule.all.map(\.id).filter { !covered.contains($0) } == [])
    #expect(covered.subtracting(CheckRule.all.map(\.id)) == [])
  }

  @Test func everyIDThatACheckNamesIsListed() throws {
    let listed = Set(CheckRule.all.map(\.id))
    for folder in ["Stack/ComposeChecks", "Weaviate/WeaviateTriage/Compose"] {
      let root = Repository.root.path + "/Sources/\(folder)/"
      let files = try FileManager.default.subpathsOfDirectory(atPath: root)
      let named = try files.filter { $0.hasSuffix(".swift") }.flatMap { file in
        try String(contentsOfFile: root + file, encoding: .utf8).split(separator: "\"")
          .filter { $0.hasPrefix("compose/") && !$0.hasSuffix("/") && !$0.contains("(") }
      }
      #expect(!named.isEmpty)
      #expect(named.filter { !listed.contains(String($0)) } == [])
    }
  }

  @Test func anUnlistedIDIsAProgrammingError() async {
    await #expect(processExitsWith: .failure) { _ = CheckRule("compose/no-such-rule") }
  }

  @Test func everyRuleHasASummary() {
    #expect(CheckRule.all.filter(\.summary.isEmpty).map(\.id) == [])
  }

  @Test func idsAreDistinctAndLowerCase() {
    let ids = CheckRule.all.map(\.id)
    #expect(Set(ids).count == ids.count)
    for id in ids {
      #expect(id.hasPrefix("compose/") && id == id.lowercased() && !id.contains(" "))
    }
  }

  @Test func theListOfRulesIsUpToDate() throws {
    let rules = CheckRule.all
    let weaviate = rules.filter { $0.id.hasPrefix("compose/weaviate/") }
    let general = rules.filter { !$0.id.hasPrefix("compose/weaviate/") }
    let text = (weaviate + general).map { "\($0.id): \($0.summary)\n" }.joined()
    try expectGolden(text, at: "Tests/Unit/Stack/ComposeTests/Goldens/rules.txt")
  }

  @Test(arguments: cases)
  func fixesRemoveWhatTheyAreFor(_ check: CheckCase) throws {
    let found = check.findings(in: check.fires)
    let changes = found.flatMap(\.fixes)
    guard !changes.isEmpty else { return }
    let files = check.files.merging(["compose.yaml": check.fires]) { $1 }
    let patch = try ComposePatch(changes, files: ["compose.yaml"]) { path in
      files[path].map { Array($0.utf8) }
    }
    let patched = patch.files.first { $0.path == "compose.yaml" }
    let text = String(decoding: try #require(patched).after, as: UTF8.self)
    #expect(check.findings(in: text).filter { !$0.fixes.isEmpty }.map(\.title) == [])
  }
}
