import Findings
import Weaviate
import WeaviateCopy

/// A private folder with saved conflicts, and the lists that say what became of each.
struct ConflictFolder {
  /// A folder, or one file of objects.
  let path: String
  let repair: ClusterRepair

  /// A file has one object on each line, and is held in memory as a whole.
  private static let maxFileBytes = 16 << 20

  var indexPath: String { "\(path)/index.tsv" }
  /// The keys of the objects that a repair has deleted, or that have vanished without a decision.
  var deleted: Set<String> { lines(of: "deleted.tsv") }

  /// By key, the service whose version a repair writes to all replicas.
  var kept: [String: String] {
    var kept: [String: String] = [:]
    for line in lines(of: "kept.tsv") {
      guard let tab = line.lastIndex(of: "\t") else { continue }
      kept[String(line[..<tab])] = String(line[tab...].dropFirst())
    }
    return kept
  }

  /// The project's folders in their order, and the next one.
  static func all(of repair: ClusterRepair) -> (all: [ConflictFolder], next: ConflictFolder) {
    var all: [ConflictFolder] = []
    while true {
      let next = Self(path: "\(repair.project)-conflicts-\(all.count + 1)", repair: repair)
      guard repair.host.size(of: "\(next.path)/.gitignore") != nil else { return (all, next) }
      all.append(next)
    }
  }

  func restoreCommand(_ more: String...) -> String {
    repair.command("fill --yes", ["--restore", path] + more)
  }

  // MARK: The objects

  private var paths: [String] {
    guard !path.hasSuffix(".jsonl") else { return [path] }
    let names: [String] = repair.host.entries(of: path).filter { $0.hasSuffix(".jsonl") }
    return names.sorted().map { "\(path)/\($0)" }
  }

  var isEmpty: Bool { paths.allSatisfy { repair.host.size(of: $0) == nil } }

  /// Fills a new folder with the lines that `read` returns for each item; no item spans two files.
  func save<Item>(_ items: [Item], read: (Item) throws -> [UInt8]) throws {
    var remaining: ArraySlice<Item> = items[...]
    var number = 1
    while !remaining.isEmpty {
      var bytes: [UInt8] = []
      while bytes.count < Self.maxFileBytes, let item = remaining.popFirst() {
        bytes += try read(item)
      }
      guard !bytes.isEmpty else { return }
      if number == 1 { try repair.host.write("*\n", to: "\(path)/.gitignore") }
      try repair.host.write(
        String(decoding: bytes, as: UTF8.self), to: "\(path)/objects-\(number).jsonl")
      number += 1
    }
  }

  func forEachFile(_ visit: ([SavedObject]) throws -> Void) throws {
    let node: RepairNode = try repair.readyNode()
    guard let collections = CollectionSettings.all(try repair.send(node, "/v1/schema").body) else {
      throw RepairError.unexpected("\(node.service) does not return its schema")
    }
    for path in paths {
      guard let text = repair.host.read(path) else {
        throw RepairError.failed(
          "\(path) cannot be read", next: "Run {command} again as the user who owns that file")
      }
      // A text property can hold line ends that JSON does not escape, so only this byte divides.
      let lines = text.utf8.split(separator: UInt8(ascii: "\n"))
      let objects: [SavedObject] = try lines.enumerated().map { index, line in
        guard let object = SavedObject(line, collections: collections) else {
          throw RepairError.failed(
            "line \(index + 1) of \(path) is not an object of a collection that the cluster has",
            next: "Create the collection, or remove that line, and run {command} again")
        }
        return object
      }
      try visit(objects)
    }
  }

  // MARK: The lists

  /// Lists the objects about which nobody has decided.
  func recordOpen(_ keys: [String]) throws { try change("open.tsv") { $0.formUnion(keys) } }

  func record(kept: [String: String] = [:], deleted: [String]) throws {
    try change("kept.tsv") { $0.formUnion(kept.map { "\($0.key)\t\($0.value)" }) }
    try change("deleted.tsv") { $0.formUnion(deleted) }
  }

  /// Notes in all folders that the user's decision about these objects holds.
  static func settle(_ keys: some Sequence<String>, of repair: ClusterRepair) throws {
    for folder in all(of: repair).all { try folder.change("open.tsv") { $0.subtract(keys) } }
  }

  /// A sentence for each folder with objects that have vanished without a decision.
  ///
  /// The replicas of the chosen collections must agree; an object that they hold needs no decision.
  static func vanished(of repair: ClusterRepair, where isChosen: (String) -> Bool = { _ in true })
    throws -> [String]
  {
    try all(of: repair).all.compactMap { try $0.vanished(where: isChosen) }
  }

  private func vanished(where isChosen: (String) -> Bool) throws -> String? {
    let open: Set<String> = lines(of: "open.tsv")
    guard !open.isEmpty else { return nil }
    var (asked, gone) = ([String](), [String]())
    for collection in try repair.collections(on: repair.nodes[0]) where isChosen(collection.name) {
      for partition in try repair.partitions(of: collection, on: repair.nodes[0]) {
        let stem: String = partition.key(ofObject: "")
        let ids: [String] = open.filter { $0.hasPrefix(stem) }
          .map { String($0.trimmingPrefix(stem)) }.filter(ReplicaDifference.isID)
        asked += ids.map(partition.key)
        gone += try repair.absent(ids, in: partition).map(partition.key)
      }
    }
    if case let back = Set(asked).subtracting(gone).subtracting(deleted).count, back > 0 {
      repair.host.log(
        "warning: the replicas now agree about \(Phrase.count(back, "object")) of \(indexPath) "
          + "without your decision. Delete those that should not exist; "
          + "`\(restoreCommand("--trust", "SERVICES"))` writes the versions that some nodes had")
    }
    try change("open.tsv") { $0 = $0.subtracting(asked).union(gone) }
    try record(deleted: gone)
    guard !gone.isEmpty else { return nil }
    return "\(Phrase.count(gone.count, "object")) vanished while waiting for your decision; "
      + "`\(restoreCommand())` writes the saved copies, and "
      + "`\(ClusterRepair.shellLine(["rm", "\(path)/open.tsv"]))` ends this warning"
  }

  private func lines(of name: String) -> Set<String> {
    Set(repair.host.read("\(path)/\(name)")?.lines ?? [])
  }

  private func change(_ name: String, _ change: (inout Set<String>) -> Void) throws {
    let before: Set<String> = lines(of: name)
    var after: Set<String> = before
    change(&after)
    guard after != before else { return }
    try repair.host.write(after.sorted().map { $0 + "\n" }.joined(), to: "\(path)/\(name)")
  }
}
