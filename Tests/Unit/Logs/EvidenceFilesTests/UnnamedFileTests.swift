import EvidenceFiles
import LogStream
import Foundation
import TestSupport
import Testing

struct UnnamedFileTests {
  @Test func itsSourcesAreIndependentAndNoNameStays() throws {
    let folder = try TemporaryFolder()
    var chunks: [[UInt8]] = [[1, 2], [3]]
    let file = try UnnamedFile(in: folder.path) { chunks.isEmpty ? [] : chunks.removeFirst() }
    let (whole, end) = (file.source(), file.source(from: 2))
    #expect(try end.bytes(limit: .max) == [3])
    #expect(try whole.bytes(limit: .max) == [1, 2, 3])
    #expect(file.size == 3)
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path).isEmpty)
  }

  @Test func aMissingFolderIsAnError() {
    #expect(throws: LogStreamError.self) { try UnnamedFile(in: "/no/such/folder") { [] } }
  }
}
