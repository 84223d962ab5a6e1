/// Splits a saved file's path into the words that name the request and those that name the node.
///
/// In `dump/weaviate-node2.statistics.json` the node is `node2`.
struct PathWords {
  /// The longest part of the name without request words; else the folder; else `node`.
  let service: String
  /// The last word of the name as written: the collection in `shards-Article`.
  let last: String
  /// The words of the file's name without its extension, in lower case.
  private let words: Set<String>

  private static let requestWords: Set<String> = [
    "ready", "live", "meta", "nodes", "verbose", "cluster", "statistics", "stats", "schema",
    "local", "leader", "consistency", "false", "true", "raft", "shards", "sharding", "state",
    "count", "counts", "aggregate", "tenants", "replication", "operations", "v1", "get", "output",
    "response", "answer", "api", "json", "weaviate", "dump", "saved",
  ]
  private static let genericFolders: Set<String> = [
    "api", "answers", "weaviate", "dumps", "out", "output", "tmp", "json", "curl",
  ]

  init(_ path: String) {
    let pieces = path.split(separator: "/").map(String.init)
    let name = pieces.last ?? ""
    let stem = name.lastIndex(of: ".").map { String(name[..<$0]) } ?? name
    let written = stem.split { !$0.isLetter && !$0.isNumber }
    last = String(written.last ?? "")
    words = Set(written.map { $0.lowercased() })
    let runs = written.split { Self.requestWords.contains($0.lowercased()) }.compactMap { run in
      run.last.map { String(stem[run[run.startIndex].startIndex..<$0.endIndex]) }
    }
    let best = runs.max { $0.count < $1.count } ?? ""
    let folder = pieces.dropLast().last { !Self.genericFolders.contains($0.lowercased()) }
    // A lone collection name behind `shards` or `count` names no node.
    let isOfCollection = !words.isDisjoint(with: ["shards", "count", "tenants", "state"])
    service = best.isEmpty || (isOfCollection && folder != nil) ? folder ?? "node" : best
  }

  func has(_ word: String) -> Bool { words.contains(word) }
}
