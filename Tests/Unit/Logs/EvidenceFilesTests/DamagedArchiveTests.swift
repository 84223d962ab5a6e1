import EvidenceFiles
import LogStream
import Foundation
import TestSupport
import Testing

/// What is cut off is read as far as it goes, and the damage is never silent.
struct DamagedArchiveTests {
  private static let logs: [String: String] = ["a.log": "first\nsecond\n", "b.log": "third\n"]

  /// The bytes of the file `x` that a command makes of the logs.
  private func packed(by command: String, in folder: TemporaryFolder) throws -> [UInt8] {
    for (name, text) in Self.logs { try folder.write(name, text) }
    try #require(folder.shell(command) == 0)
    return Array(try Data(contentsOf: folder.url.appending(path: "x")))
  }

  private func read(
    _ bytes: ArraySlice<UInt8>, in folder: TemporaryFolder
  ) throws -> (texts: [String: String], isDamaged: Bool) {
    try Data(bytes).write(to: folder.url.appending(path: "cut"))
    let tree = try EvidenceTree(path: folder.path + "/cut")
    var (texts, isDamaged): ([String: String], Bool) = ([:], !tree.skipped.isEmpty)
    for entry in tree.entries {
      let (bytes, failure) = try entry.open().readableBytes(limit: 1 << 16)
      texts[entry.path] = String(decoding: bytes, as: UTF8.self)
      isDamaged = isDamaged || failure != nil
    }
    return (texts, isDamaged)
  }

  /// Below its first header, an archive cannot be told from any other file.
  @Test(arguments: [("tar cf x a.log b.log", 512), ("zip -q0 x.zip a.log b.log; mv x.zip x", 4)])
  func anArchiveCutAtAnyByteIsWholeOrDamaged(_ command: String, _ header: Int) throws {
    try need(String(command.prefix(3)))
    let folder = try TemporaryFolder()
    let bytes = try packed(by: command, in: folder).prefix(2560)
    for length in Sweep.of(header..<bytes.count, few: 200) + [bytes.count] {
      let (texts, isDamaged) = try read(bytes[..<length], in: folder)
      #expect(isDamaged || texts == Self.logs, "cut at \(length)")
    }
    #expect(try !read(bytes, in: folder).isDamaged)
  }

  @Test func aGzipFileCutAtAnyByteGivesAPrefixAndItsDamage() throws {
    let folder = try TemporaryFolder()
    let bytes = try packed(by: "gzip -n < a.log > x", in: folder)
    let whole = try #require(Self.logs["a.log"])
    for length in 4..<bytes.count {
      let (texts, isDamaged) = try read(bytes[..<length], in: folder)
      #expect(isDamaged && whole.hasPrefix(texts["cut"] ?? ""), "cut at \(length)")
    }
    #expect(try read(bytes.dropLast(5), in: folder).texts == ["cut": whole])
  }
}
