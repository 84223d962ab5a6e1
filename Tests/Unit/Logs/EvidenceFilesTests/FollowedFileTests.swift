import EvidenceFiles
import LogStream
import Platform
import TestSupport
import Testing

struct FollowedFileTests {
  @Test(arguments: [
    ("echo three >> a.log", "three\n"),
    ("echo a much longer first line > a.log", "a much longer first line\n"),
    ("mv a.log a.log.1; echo late >> a.log.1; echo new > a.log", "late\nnew\n"),
    ("echo private > other; ln -sf other a.log", ""),
  ])
  func newLinesAreReadWhole(change: String, expected: String) throws {
    let folder = try TemporaryFolder()
    try folder.write("a.log", "one\ntwo\n")
    let path = try #require(FileSystem.resolved(folder.path + "/a.log"))
    let file = try FollowedFile(path: path, tail: 1, followsLinks: false)
    try #require(try file.bytes(limit: 100) == Array("two\n".utf8))
    try folder.shell(change)
    let bytes = try file.bytes(limit: 100) + file.bytes(limit: 100)
    #expect(String(decoding: bytes, as: UTF8.self) == expected, "\(folder.path)")
  }
}
