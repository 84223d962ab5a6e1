import Findings
import JSON
import Weaviate
import WeaviateCopy

/// A private folder with a copy of each conflicting object, and an index that the user can mark.
struct ConflictBackup {
  let folder: String
  /// By key, the decisions that the user has written into the index of the last run.
  let marks: [String: DeleteConflict.Resolution]
  private let repair: ClusterRepair

  private static let maxFileBytes = 16 << 20
  private static let indexName = "index.tsv"
  private static let deletedName = "deleted.tsv"
  private static let header =
    "decision\tcollection\ttenant\tid\theld by\tdeleted on\tlast write\tlast delete\tproposal"

  var indexPath: String { "\(folder)/\(Self.indexName)" }
  var files: SavedObjectFiles { SavedObjectFiles(at: folder, with: repair) }
  var restoreCommand: String { repair.command("fill --yes", ["--restore", folder]) }

  /// Saves every object that still has a holder, unless the last folder has the same ones.
  init(saving conflicts: [DeleteConflict], with repair: ClusterRepair) throws {
    self.repair = repair
    let stem: String = "\(repair.project)-conflicts-"
    var number = 1
    while repair.host.size(of: "\(stem)\(number)/.gitignore") != nil { number += 1 }
    let last: String = "\(stem)\(number - 1)"
    let earlier: [String: String] = Self.decisions(
      inIndex: repair.host.read("\(last)/\(Self.indexName)") ?? "")
    let rows: [String] = conflicts.map(Self.row)
    var marks: [String: DeleteConflict.Resolution] = [:]
    for (conflict, row) in zip(conflicts, rows) {
      marks[conflict.key] = earlier[row].flatMap(DeleteConflict.Resolution.init)
    }
    self.marks = marks
    let isSaved: Bool =
      Set(earlier.keys) == Set(rows) && Self.deletedKeys(in: last, of: repair)?.isEmpty == true
      && !SavedObjectFiles(at: last, with: repair).isEmpty
    folder = isSaved ? last : "\(stem)\(number)"
    guard !isSaved else { return }
    try repair.host.write("*\n", to: "\(folder)/.gitignore")
    let saved: Set<String> = try save(conflicts)
    // The index comes last, so that a folder with one is complete.
    let lines: [String] = conflicts.filter { saved.contains($0.key) }.map { conflict in
      "\(marks[conflict.key]?.rawValue ?? "?")\t\(Self.row(of: conflict))\n"
    }
    try repair.host.write(Self.header + "\n" + lines.joined(), to: indexPath)
  }

  /// Lists the objects that a restore of this folder brings back.
  func recordDeletion(of conflicts: [DeleteConflict]) throws {
    let lines: [String] = conflicts.map { $0.key + "\n" }
    try repair.host.write(lines.joined(), to: "\(folder)/\(Self.deletedName)")
  }

  /// The keys of the objects that a repair has deleted; nil for anything but a folder with an index.
  static func deletedKeys(in folder: String, of repair: ClusterRepair) -> Set<String>? {
    guard repair.host.size(of: "\(folder)/\(indexName)") != nil else { return nil }
    return Set(repair.host.read("\(folder)/\(deletedName)")?.lines ?? [])
  }

  // MARK: The index

  /// A mark counts only while all of these facts are unchanged.
  private static func row(of conflict: DeleteConflict) -> String {
    let states: ReplicaStates = conflict.states
    let times: [String] = [states.lastWrite, states.lastDelete].map { time in
      time == 0 ? "unknown" : Timestamp(ofVersion: time).description
    }
    let replicas: [String] = [states.holders, states.deleters].map { $0.joined(separator: ",") }
    let proposal: String = conflict.proposal.resolution?.rawValue ?? "none"
    return ([conflict.key] + replicas + times + [proposal]).joined(separator: "\t")
  }

  /// By row, its first column; an editor may have turned the tabs into spaces.
  private static func decisions(inIndex text: String) -> [String: String] {
    var decisions: [String: String] = [:]
    for line in text.lines.dropFirst() {
      let fields: [Substring] = line.split(whereSeparator: \.isWhitespace)
      decisions[fields.dropFirst().joined(separator: "\t")] = fields.first?.lowercased()
    }
    return decisions
  }

  // MARK: The copies

  /// Returns the keys of the objects that it has saved.
  private func save(_ conflicts: [DeleteConflict]) throws -> Set<String> {
    var saved: Set<String> = []
    var remaining: ArraySlice<DeleteConflict> = conflicts[...]
    var number = 1
    while !remaining.isEmpty {
      var text = ""
      while text.utf8.count < Self.maxFileBytes, let conflict = remaining.popFirst() {
        guard let copy = try copy(of: conflict) else { continue }
        text += copy + "\n"
        saved.insert(conflict.key)
      }
      try repair.host.write(text, to: "\(folder)/objects-\(number)\(SavedObjectFiles.suffix)")
      number += 1
    }
    return saved
  }

  /// The object as its holder sends it; nil if it is gone, as after its expiry.
  private func copy(of conflict: DeleteConflict) throws -> String? {
    let path: String = HTTPRequest.readOnlyPath(
      ofObject: conflict.states.id, in: conflict.partition.collection,
      tenant: conflict.partition.tenant, includesVector: true)
    var isGone = true
    for node in try conflict.states.newestHolders.map(repair.node) {
      let response: HTTPResponse = try repair.send(node, path)
      let version: Int? = JSONValue(response.body)?["lastUpdateTimeUnix"]?.integer
      if response.status == 200, version == conflict.states.lastWrite {
        return String(decoding: response.body.filter { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
      }
      if response.status != 404 { isGone = false }
    }
    guard isGone else { throw conflict.changeError }
    return nil
  }
}

extension DeleteConflict {
  /// The failure for an object whose saved copy is missing or outdated.
  var changeError: RepairError {
    .failed(
      "the object \(states.id) of \(partition.displayName) has changed or cannot be read, so "
        + "nothing was deleted",
      next: "Stop every program that writes to Weaviate, and run {command} again")
  }
}
