import JSON
import Weaviate
import WeaviateCopy

/// Files with one saved object on each line; one file is held in memory at a time.
struct SavedObjectFiles {
  private let paths: [String]
  private let repair: ClusterRepair

  static let suffix: String = ".jsonl"

  /// The files of a folder, or one file.
  init(at path: String, with repair: ClusterRepair) {
    self.repair = repair
    let names: [String] = repair.host.entries(of: path).filter { $0.hasSuffix(Self.suffix) }
    paths = path.hasSuffix(Self.suffix) ? [path] : names.sorted().map { "\(path)/\($0)" }
  }

  var isEmpty: Bool { paths.allSatisfy { repair.host.size(of: $0) == nil } }

  /// Visits the objects of each file; with `keys`, only those objects.
  func forEachFile(only keys: Set<String>? = nil, _ visit: ([SavedObject]) throws -> Void) throws {
    let schema: JSONValue = try repair.require(repair.readyNode(), "/v1/schema")
    let classes: [JSONValue] = schema["classes"]?.elements ?? []
    for path in paths {
      guard let text = repair.host.read(path) else {
        throw RepairError.failed(
          "\(path) cannot be read", next: "Run {command} again as the user who owns that file")
      }
      // A text property can hold line ends that JSON does not escape, so only this byte divides.
      let lines = text.utf8.split(separator: UInt8(ascii: "\n"))
      let objects: [SavedObject] = try lines.enumerated().map { index, line in
        guard let object = SavedObject(line, classes: classes) else {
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
