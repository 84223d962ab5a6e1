import Foundation
import JSON
import TestSupport
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// The room for the snapshot files of vector indexes.
struct IndexFileForecastTests {
  @Test func `Only an index without a snapshot file is listed`() throws {
    let folder = try TemporaryFolder()
    for file in [
      "docs/a/main.hnsw.commitlog.d/1", "docs/b/main.hnsw.commitlog.d/2.snapshot",
      "docs/c/main.hnsw.commitlog.d/1", "docs/c/main.hnsw.snapshot.d/2.snapshot",
      "flat/a/lsm/objects/1",
    ] { try folder.write(file, "x") }
    let (process, output) = (Process(), Pipe())
    process.executableURL = URL(filePath: "/bin/sh")
    process.arguments = ClusterRepair.shell(ShardCopy.indexesWithoutSnapshot, in: folder.path)
    process.standardOutput = output
    try process.run()
    let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    process.waitUntilExit()
    withExtendedLifetime(folder) {}
    #expect(text == "docs/a/main.hnsw.commitlog.d\n" && process.terminationStatus == 0)
  }

  @Test(arguments: [("x", 8_500), ("y", 500)])
  func `A new replica needs room for the index files of its own shard`(shard: String, bytes: Int) {
    let settings = JSONValue(#"{"class":"Docs","replicationConfig":{"factor":3}}"#.utf8)
    let schema: [CollectionSchema] = [settings ?? .null].compactMap(CollectionSchema.init)
    let file = ShardCopy(service: "a", folder: "docs", shard: shard, bytes: 4_000)
    let shards = [ShardCopy(service: "a", folder: "docs", shard: "x", bytes: 500)]
    #expect(shards.adding([file, file]).growth(on: "b", of: 3, schema, aside: []) == bytes)
  }
}
