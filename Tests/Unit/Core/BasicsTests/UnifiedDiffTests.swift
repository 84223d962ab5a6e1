import Basics
import Foundation
import Testing

struct UnifiedDiffTests {
  private static let original = (1...16).map { number in
    number.isMultiple(of: 4) ? "PASSWORD: s\(number)\n" : "line \(number)\n"
  }.joined()

  private static func diff(to text: String, lineEnd: String = "\n") -> UnifiedDiff {
    let bytes = [original, text].map { Array($0.replacing("\n", with: lineEnd).utf8) }
    return UnifiedDiff([("f", bytes[0], bytes[1])])
  }

  @Test(arguments: ["\n", "\r\n"]) func contextWithASecretIsCut(end: String) {
    let diff = Self.diff(to: Self.original.replacing("line 5", with: "five"), lineEnd: end)
    let rows = "-line 5\n+five\n line 6\n line 7\n".replacing("\n", with: end)
    #expect(
      diff.hiding { $0.contains("PASSWORD") }?.text == "--- a/f\n+++ b/f\n@@ -5,3 +5,3 @@\n" + rows)
    #expect(diff.hiding { _ in false } == diff)
  }

  @Test func aChangedSecretCannotBeHidden() {
    #expect(
      Self.diff(to: Self.original.replacing("s4", with: "x")).hiding { $0.contains("s4") } == nil)
  }

  @Test func theOutlineHasTheChangedLinesBelowTheirPlace() {
    #expect(
      Self.diff(to: Self.original.replacing("line 9\n", with: "")).outline == ["f:9", "-line 9"])
    #expect(Self.diff(to: Self.original).outline.isEmpty)
  }

  /// `patch` of the system is the judge: the whole diff and what is left must apply without fuzz.
  @Test(
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/patch"), "needs patch"),
    arguments: 0...16, ["line 1\n", "line 6\n", "line 15\n"])
  func whatIsLeftApplies(added: Int, removed: String) throws {
    var lines = Self.original.split(separator: "\n").map { "\($0)\n" }
    lines.insert("new\n", at: added)
    let wanted = lines.filter { $0 != removed }.joined()
    let cut = try #require(Self.diff(to: wanted).hiding { $0.contains("PASSWORD") }).text
    #expect(!cut.contains("PASSWORD"))
    #expect(try [Self.diff(to: wanted).text, cut].map(Self.apply) == [wanted, wanted])
  }

  @Test(arguments: [
    ("a\nb\nc\n", ["f:1", "-a^M", "+a", " and so in 2 more lines"]), ("a\nB\nc\n", []),
  ])
  func aChangeOfLineEndsAloneIsShownOnce(after: String, outline: [String]) {
    let diff = UnifiedDiff([("f", Array("a\r\nb\r\nc\r\n".utf8), Array(after.utf8))])
    #expect(diff.outlineOfLineEnds == outline)
  }

  /// The file after `patch -p1 --fuzz=0`.
  private static func apply(_ patch: String) throws -> String {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data(original.utf8).write(to: folder.appending(path: "f"))
    try Data(patch.utf8).write(to: folder.appending(path: "p"))
    let process = Process()
    process.executableURL = URL(filePath: "/usr/bin/patch")
    process.arguments = ["-p1", "--batch", "--fuzz=0", "-s", "-i", "p"]
    process.currentDirectoryURL = folder
    try process.run()
    process.waitUntilExit()
    #expect(process.terminationStatus == 0, "\(patch)")
    return try String(contentsOf: folder.appending(path: "f"), encoding: .utf8)
  }
}
