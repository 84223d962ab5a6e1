@testable import TriageCLI
import Foundation
import TestSupport
import Testing

@Suite("Parts that an earlier program wrote")
struct EarlierPartTests {
  private static let folder = Repository.root.appending(
    path: "Tests/Unit/Program/TriageCLITests/Goldens/earlier-part")

  private static func merged(_ part: URL) -> CommandLineProgram.Outcome {
    let patterns = folder.appending(path: "Patterns").path()
    return MergeCommand.run(
      arguments: [part.path(), "--format", "json"],
      terminal: Terminal(environment: ["LOGTRIAGE_PATTERNS": patterns], outputIsTerminal: false))
  }

  @Test func areMerged() {
    let outcome = Self.merged(Self.folder.appending(path: "shop.part"))
    #expect(outcome.output.contains("shop/order-lost"))
    #expect(outcome.errors.isEmpty)
  }

  @Test func ofAnotherFormAreRefused() throws {
    let text = try String(
      contentsOf: Self.folder.appending(path: "shop.part"), encoding: .utf8)
    let part = FileManager.default.temporaryDirectory.appending(path: "form-\(UUID()).part")
    defer { try? FileManager.default.removeItem(at: part) }
    try Data(text.replacing("\"version\":2", with: "\"version\":1").utf8).write(to: part)
    #expect(Self.merged(part).errors.contains("scan the logs again"))
  }
}
