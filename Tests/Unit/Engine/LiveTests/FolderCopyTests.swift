import Foundation
import Live
import Testing

/// The ends of files, from a stand-in for `docker cp` that packs its folder `data`.
struct FolderCopyTests {
  private static let pack =
    #"cd "$(dirname "$0")"; COPYFILE_DISABLE=1 tar --format=pax -cf - data"#

  private func copy(_ engine: ScriptedEngine, seconds: Double = 300) -> FolderCopy {
    FolderCopy(
      of: "/data", in: "abc", engine.program(), maxBytes: 1000, until: .now + .seconds(seconds)
    ) { path, _ in path.hasSuffix(".log") }
  }

  @Test func onlyTheEndsOfWantedFilesAreKept() throws {
    let engine = try ScriptedEngine(Self.pack)
    let folder = String(repeating: "f", count: 200)
    try engine.write("data/\(folder)/app.log", String(repeating: "old\n", count: 50_000) + "new\n")
    try engine.write("data/table.db", "rows")
    let copy = copy(engine)
    #expect(copy.isWhole && copy.files.map(\.path) == ["/\(folder)/app.log"])
    #expect(copy.files.first?.end.count == 1000)
    #expect(copy.files.first?.end.suffix(4).elementsEqual("new\n".utf8) == true)
  }

  @Test func aLinkIsNoFile() throws {
    let engine = try ScriptedEngine(#"ln -s app "$(dirname "$0")/data/app.log"; "# + Self.pack)
    try engine.write("data/app", "secret")
    #expect(copy(engine).files.isEmpty)
  }

  @Test(arguments: [
    ("echo 'Error: No such container:path: abc:/data' >&2; exit 1", true),
    ("echo 'permission denied' >&2; exit 1", false), (pack + " | head -c 2000", false),
  ])
  func onlyAMissingFolderIsKnownToHaveNoLog(script: String, isWhole: Bool) throws {
    let engine = try ScriptedEngine(script)
    try engine.write("data/app.log", String(repeating: "a", count: 9000))
    #expect(copy(engine).isWhole == isWhole)
  }

  @Test func anEngineThatHangsLeavesTheFolderUnknown() throws {
    #expect(!copy(try ScriptedEngine("exec sleep 600"), seconds: 0.1).isWhole)
  }
}
