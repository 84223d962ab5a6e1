import Foundation
import Platform
import Testing

/// A file is replaced whole or not at all.
struct NewFileTests {
  private static func withFile(_ body: (URL, URL) throws -> Void) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "new-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let file = folder.appending(path: "kept")
    try Data("old".utf8).write(to: file)
    try body(folder, file)
  }

  private static func text(_ file: URL) throws -> String {
    try String(contentsOf: file, encoding: .utf8)
  }

  @Test func whatIsNotFinishedLeavesTheOldFileAlone() throws {
    try Self.withFile { folder, file in
      do {
        let new = try NewFile(path: file.path(), isPrivate: true)
        try new.write("half".utf8)
        #expect(try Self.text(file) == "old")
      }
      #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path()) == ["kept"])
      #expect(try Self.text(file) == "old")
    }
  }

  @Test func aFinishedFileReplacesTheOldOneAndIsPrivate() throws {
    try Self.withFile { folder, file in
      let new = try NewFile(path: file.path(), isPrivate: true)
      try new.write("new".utf8)
      try new.finish()
      #expect(try Self.text(file) == "new")
      #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path()) == ["kept"])
      let rights = try FileManager.default.attributesOfItem(atPath: file.path())[.posixPermissions]
      #expect(rights as? Int == 0o600)
    }
  }

  @Test func aLinkStaysALink() throws {
    try Self.withFile { folder, file in
      let link = folder.appending(path: "link")
      try FileManager.default.createSymbolicLink(at: link, withDestinationURL: file)
      let new = try NewFile(path: link.path(), isPrivate: true)
      try new.write("new".utf8)
      try new.finish()
      #expect(try Self.text(file) == "new")
      #expect(try FileManager.default.destinationOfSymbolicLink(atPath: link.path()) == file.path())
    }
  }

  @Test func aDeviceIsWrittenAsItIs() throws {
    let new = try NewFile(path: "/dev/null", isPrivate: true)
    try new.write("x".utf8)
    try new.finish()
    #expect(FileManager.default.fileExists(atPath: "/dev/null"))
  }

  @Test func aMissingFolderIsAnError() {
    #expect(throws: SystemError.self) {
      try NewFile(path: "/no/such/folder/file", isPrivate: true)
    }
  }
}
