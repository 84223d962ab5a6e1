import EvidenceFiles
import LogStream
import Foundation
import TestSupport
import Testing

/// A packed archive with many large members is unpacked once, not once for each member.
struct ArchiveCopyTests {
  private static func text(_ number: Int) -> String {
    String(repeating: "a line of log \(number)\n", count: 5000)
  }

  private func archive(in folder: TemporaryFolder, temporary: String) throws -> EvidenceTree {
    for number in 0..<6 { try folder.write("logs/\(number).log", Self.text(number)) }
    try #require(folder.shell("tar czf logs.tar.gz logs && mkdir temporary") == 0)
    var limits = EvidenceTree.Limits()
    limits.temporaryFolder = folder.path + "/" + temporary
    return try EvidenceTree(path: folder.path + "/logs.tar.gz", limits: limits)
  }

  private func texts(_ tree: EvidenceTree) throws -> [String] {
    try tree.entries.map { String(decoding: try $0.open().bytes(limit: .max), as: UTF8.self) }
  }

  @Test func membersAreReadWithoutTheArchiveAndNoFileStays() throws {
    let folder = try TemporaryFolder()
    let tree = try archive(in: folder, temporary: "temporary")
    try #require(folder.shell("rm logs.tar.gz && rmdir temporary") == 0)
    #expect(try texts(tree) == (0..<6).map(Self.text))
  }

  @Test func withoutATemporaryFolderMembersAreUnpackedAgain() throws {
    let folder = try TemporaryFolder()
    let tree = try archive(in: folder, temporary: "missing")
    let found = try withExtendedLifetime(folder) { try texts(tree) }
    #expect(found == (0..<6).map(Self.text))
  }
}
