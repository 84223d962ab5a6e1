import TestSupport
import Testing

@testable import Platform

struct InvokingUserTests {
  @Test(
    arguments: [(["SUDO_UID": "1000"], 1000), (["SUDO_UID": "0"], nil), (["HOME": "/"], nil)]
      as [([String: String], UInt32?)])
  func rootAloneWorksForNobody(environment: [String: String], id: UInt32?) {
    #expect(InvokingUser { environment[$0] }?.id == id)
  }

  @Test(arguments: [(1000, 1000), (1001, 0)] as [(UInt32, UInt32)])
  func aNewFileIsHandedOverOnlyInTheUsersFolder(folderOwner: UInt32, fileOwner: UInt32) throws {
    let folder = try TemporaryFolder()
    guard try folder.shell("[ $(id -u) = 0 ] && touch new && chown \(folderOwner) .") == 0 else {
      try skip(needing: "root")
    }
    let path = folder.path + "/new"
    let user = try #require(InvokingUser { $0 == "SUDO_UID" ? "1000" : nil })
    user.receive(try FileDescriptor(reading: path), at: path)
    #expect(try FileMetadata(path: path).owner == fileOwner)
  }
}
