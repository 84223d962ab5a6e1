@testable import WeaviateTriage
@testable import ComposeChecks
@testable import StackModel
@testable import ComposeFile
import Findings
import TestSupport
import Testing

/// The checks on compose files of public repositories, which mostly work.
@Suite(.enabled(if: Repository.hasSuite("compose-files.jsonl"), "needs ../shared"))
struct PublicStacksTests {
  @Test func noCheckWarnsOnMoreThanATwelfthOfThem() throws {
    let rows = try PublicFile.all()
    var warned: [String: Set<String>] = [:]
    for row in rows {
      let project = ComposeProject(files: ["c.yaml"]) {
        $0 == "c.yaml" ? Array(row.text.utf8) : nil
      }
      for finding in CheckList.all.findings(in: project).all where finding.severity >= .warning {
        warned[finding.id, default: []].insert(row.id)
      }
    }
    #expect(rows.count > 100)
    for (id, files) in warned {
      #expect(files.count * 12 <= rows.count, "\(id): \(files.sorted())")
    }
  }

  /// Compose 5 takes all of them but two, which have a mount and a port of no known form, and one
  /// that wants variables from the shell.
  @Test func onlyWhatComposeRefusesIsCalledRefused() throws {
    let rows = try PublicFile.all()
    let checks = CheckList { stack in
      let all = StackChecks(stack: stack)
      return all.parserWarnings + all.undeclaredNames + all.settingConflicts
    }
    var refused: Set<String> = []
    for row in rows {
      let project = ComposeProject(files: ["c.yaml"]) {
        $0 == "c.yaml" ? Array(row.text.utf8) : nil
      }
      for finding in checks.findings(in: project).all where finding.severity == .error {
        refused.insert("\(row.id): \(finding.title)")
      }
    }
    #expect(refused.count == 2, "\(refused.sorted())")
  }

  @Test(arguments: 0..<8)
  func cutAndMixedFilesDoNotTrap(_ seed: Int) throws {
    let rows = try PublicFile.all()
    var random = Numbers(state: UInt64(seed + 1))
    for row in rows where random.next() % 6 == 0 {
      var bytes = Array(row.text.utf8)
      for _ in 0..<8 where !bytes.isEmpty {
        let offset = Int(random.next() % UInt64(bytes.count))
        let words = ["-1", "99999999999999999999", ":", "\"", ",,", "${X", "é", "0", " ", "[]"]
        let end = min(bytes.count, offset + Int(random.next() % 4))
        bytes.replaceSubrange(offset..<end, with: words[Int(random.next() % 10)].utf8)
      }
      let text = bytes
      let project = ComposeProject(files: ["c.yaml"]) { $0 == "c.yaml" ? text : nil }
      let found = CheckList.all.findings(in: project) { _ in text }
      #expect(found.all.allSatisfy { $0.kind == .compose && !$0.title.contains("\n") })
    }
  }
}

/// A xorshift generator, so that a failing seed can be run again.
private struct Numbers {
  var state: UInt64

  mutating func next() -> UInt64 {
    state ^= state << 13
    state ^= state >> 7
    state ^= state << 17
    return state
  }
}
