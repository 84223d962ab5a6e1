import Weaviate
import WeaviateCopy

/// Files with one saved object on each line; one file is held in memory at a time.
struct SavedObjectFiles {
  /// A folder, or one file.
  let path: String
  private let repair: ClusterRepair

  private static let suffix: String = ".jsonl"
  private static let maxFileBytes = 16 << 20

  init(at path: String, with repair: ClusterRepair) {
    self.path = path
    self.repair = repair
  }

  /// The folders whose name is the stem and a number, and the next one.
  static func folders(_ stem: String, of repair: ClusterRepair) -> (all: [String], next: String) {
    var all: [String] = []
    while case let next = "\(stem)\(all.count + 1)",
      repair.host.size(of: "\(next)/.gitignore") != nil
    { all.append(next) }
    return (all, "\(stem)\(all.count + 1)")
  }

  private var paths: [String] {
    guard !path.hasSuffix(Self.suffix) else { return [path] }
    let names: [String] = repair.host.entries(of: path).filter { $0.hasSuffix(Self.suffix) }
    return names.sorted().map { "\(path)/\($0)" }
  }

  var isEmpty: Bool { paths.allSatisfy { repair.host.size(of: $0) == nil } }

  /// Fills a new folder with the response that `read` returns for each item, if any.
  func save<Item>(_ items: [Item], read: (Item) throws -> [UInt8]?) throws {
    try repair.host.write("*\n", to: "\(path)/.gitignore")
    var remaining: ArraySlice<Item> = items[...]
    var number = 1
    while !remaining.isEmpty {
      var bytes: [UInt8] = []
      while bytes.count < Self.maxFileBytes, let item = remaining.popFirst() {
        guard let response = try read(item) else { continue }
        bytes += response.filter { $0 != UInt8(ascii: "\n") } + "\n".utf8
      }
      try repair.host.write(
        String(decoding: bytes, as: UTF8.self), to: "\(path)/objects-\(number)\(Self.suffix)")
      number += 1
    }
  }

  /// Visits the objects of each file; with `keys`, only those objects.
  func forEachFile(only keys: Set<String>? = nil, _ visit: ([SavedObject]) throws -> Void) throws {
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
      try visit(objects.filter { keys?.contains($0.key) ?? true })
    }
  }
}
