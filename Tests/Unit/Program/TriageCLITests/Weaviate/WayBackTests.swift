import Foundation
import Synchronization
import TestSupport
import Testing

@testable import TriageCLI

/// Bundles that name the script of an unfinished repair or restore.
struct WayBackTests {
  private static let script: String =
    "~/.local/state/logtriage/snapshots/shop-thecluster-2027-01-09-1eb609dd/restore.sh"

  private func run(
    _ command: any Command.Type = AnalyzeCommand.self, isRestoring: Bool?, script: String = script,
    _ options: [String] = []
  ) throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.copy(Repository.samples.appending(path: "async-replication-disabled"), to: "bundle")
    let wayBack: String =
      isRestoring.map { #","wayBack":{"script":"\#(script)","isRestoring":\#($0)}"# } ?? ""
    try folder.write(
      "bundle/workspace.json",
      #"{"schema":"logtriage.workspace/1","folder":"/srv","isLive":false,"isWhole":true,"#
        + #""profiles":[],"services":{},"missingNetworks":{},"missingVolumes":{},"#
        + #""portHolders":{},"nameHolders":{}\#(wayBack)}"#)
    return command.run(arguments: [folder.url.appending(path: "bundle").path()] + options).output
  }

  @Test(arguments: [true, false], [[], ["--brief"]])
  func `A report ends with the whole command`(isRestoring: Bool, options: [String]) throws {
    let text = try run(isRestoring: isRestoring, options)
    #expect(text.hasSuffix(" sh \(Self.script)\n"), "\(text)")
  }

  @Test(arguments: [true, false, nil], ["markdown", "html", "json"])
  func `A ticket has the command`(isRestoring: Bool?, format: String) throws {
    let text = try run(isRestoring: isRestoring, ["--format", format])
    #expect(text.contains("1eb609dd/restore.sh") == (isRestoring != nil))
  }

  @Test(arguments: [true, false])
  func `An unfinished restore is the only fault`(isRestoring: Bool) throws {
    let text = try run(isRestoring: isRestoring)
    #expect(text.hasPrefix("FAULTY  A restore is not finished") == isRestoring, "\(text)")
    #expect(text.contains("RAFT_JOIN") != isRestoring, "\(text)")
  }

  @Test func `The script of fix does not run what a bundle names`() throws {
    let lines = try run(FixCommand.self, isRestoring: true).split(separator: "\n")
    let naming = lines.filter { $0.contains("restore.sh") }
    #expect(!naming.isEmpty && naming.allSatisfy { $0.hasPrefix("#") }, "\(lines)")
  }

  @Test func `A path with a control character is not printed`() throws {
    #expect(try !run(isRestoring: true, script: #"/a\nrm b/restore.sh"#).contains("restore.sh"))
  }
}

struct SignOfLifeTests {
  private final class Lines: Sendable {
    let all = Mutex<[String]>([])
    var count: Int { all.withLock { $0.count } }
  }

  private let lines = Lines()

  private func sign(every interval: Duration) -> SignOfLife {
    SignOfLife(every: interval) { [lines] line in lines.all.withLock { $0.append(line) } }
  }

  @Test func `A silent step says what it does`() {
    let sign = sign(every: .milliseconds(60))
    defer { sign.end() }
    func isShown() -> Bool { lines.all.withLock { $0.contains { $0.hasSuffix(" s: copying") } } }
    for _ in 0..<3000 where !isShown() {
      sign.note(progress: "copying")
      Thread.sleep(forTimeInterval: 0.01)
    }
    #expect(isShown())
  }

  @Test func `Nothing is written during a question, or after the end`() {
    let sign = sign(every: .milliseconds(60))
    let before: Int = sign.suspended {
      let count: Int = lines.count
      Thread.sleep(forTimeInterval: 0.2)
      sign.end()
      return count
    }
    Thread.sleep(forTimeInterval: 0.2)
    #expect(lines.count == before)
  }
}
