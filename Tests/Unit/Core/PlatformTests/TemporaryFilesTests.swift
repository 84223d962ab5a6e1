import Foundation
import Platform
import Testing

/// A signal that ends the process leaves no draft behind.
struct TemporaryFilesTests {
  /// A folder of the child process of an exit test, which its parent finds by its own process id.
  private static func folder(of parent: Int32, _ name: String) -> String {
    FileManager.default.temporaryDirectory.path + "/signal-\(parent)-\(name)"
  }

  private static func takeFiles(_ name: String) throws -> [String] {
    let path = folder(of: getpid(), name)
    defer { try? FileManager.default.removeItem(atPath: path) }
    return try FileManager.default.contentsOfDirectory(atPath: path)
  }

  private static func write(in name: String, finishes: Bool) throws {
    let path = folder(of: getppid(), name)
    try FileSystem.makeFolders(path)
    let file = try NewFile(path: path + "/out.log", isPrivate: true)
    try file.write("text".utf8)
    if finishes { try file.finish() }
    withExtendedLifetime(file) {
      kill(getpid(), SIGTERM)
      // Another thread may be the one that handles it.
      for _ in 0..<60 { sleep(1) }
    }
  }

  @Test func aDraftIsRemoved() async throws {
    await #expect(processExitsWith: .signal(SIGTERM)) {
      try TemporaryFilesTests.write(in: "draft", finishes: false)
    }
    #expect(try Self.takeFiles("draft") == [])
  }

  @Test func aFinishedFileStays() async throws {
    await #expect(processExitsWith: .signal(SIGTERM)) {
      try TemporaryFilesTests.write(in: "finished", finishes: true)
    }
    #expect(try Self.takeFiles("finished") == ["out.log"])
  }
}
