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

  private static let indexName = "index.tsv"
  private static let deletedName = "deleted.tsv"
  /// It lists the saved objects about which nobody has decided.
  private static let openName = "open.tsv"
  private static let header =
    "decision\tcollection\ttenant\tid\theld by\tdeleted on\tlast write\tlast delete\tproposal"

  var indexPath: String { "\(folder)/\(Self.indexName)" }
  var files: SavedObjectFiles { SavedObjectFiles(at: folder, with: repair) }
  var restoreCommand: String { repair.command("fill --yes", ["--restore", folder]) }

  /// Saves every object that still has a holder, unless the last folder has the same ones.
  init(saving conflicts: [DeleteConflict], with repair: ClusterRepair) throws {
    self.repair = repair
    let (all, next) = Self.folders(of: repair)
    let last: String = all.last ?? next
    let earlier: [String: String] = Self.decisions(
      inIndex: repair.host.read("\(last)/\(Self.indexName)") ?? "")
    var marks: [String: DeleteConflict.Resolution] = [:]
    for conflict in conflicts {
      // A mark outlasts a change of the proposal.
      let marked: [String] = ["keep", "delete", "none"].compactMap { proposal in
        earlier["\(Self.facts(of: conflict))\t\(proposal)"]
      }
      marks[conflict.key] = marked.first.flatMap(DeleteConflict.Resolution.init)
    }
    self.marks = marks
    let isSaved: Bool =
      Set(earlier.keys) == Set(conflicts.map(Self.row))
      && Self.deletedKeys(in: last, of: repair)?.isEmpty == true
      && !SavedObjectFiles(at: last, with: repair).isEmpty
    folder = isSaved ? last : next
    let saved: Set<String> = isSaved ? Set(conflicts.map(\.key)) : try save(conflicts)
    try Self.change(Self.openName, in: folder, of: repair) { $0.formUnion(saved) }
  }

  /// Returns the keys of the objects that still had a holder.
  private func save(_ conflicts: [DeleteConflict]) throws -> Set<String> {
    var saved: Set<String> = []
    try files.save(conflicts) { conflict in
      let response: [UInt8]? = try copy(of: conflict)
      if response != nil { saved.insert(conflict.key) }
      return response
    }
    // The index comes last, so that a folder with one is complete.
    let lines: [String] = conflicts.filter { saved.contains($0.key) }.map { conflict in
      "\(marks[conflict.key]?.rawValue ?? "?")\t\(Self.row(of: conflict))\n"
    }
    try repair.host.write(Self.header + "\n" + lines.joined(), to: indexPath)
    return saved
  }

  /// Lists the objects that a restore of this folder brings back.
  func recordDeletion(of conflicts: [DeleteConflict]) throws {
    try Self.change(Self.deletedName, in: folder, of: repair) { $0.formUnion(conflicts.map(\.key)) }
  }

  /// Notes in all folders that the user's decision about these objects holds.
  func settle(_ conflicts: [DeleteConflict]) throws {
    for folder in Self.folders(of: repair).all {
      try Self.change(Self.openName, in: folder, of: repair) { $0.subtract(conflicts.map(\.key)) }
    }
  }

  /// A sentence for each folder with objects that have vanished without a decision.
  ///
  /// The replicas of the chosen collections must agree; an object that they hold needs no decision.
  static func vanished(of repair: ClusterRepair, where isChosen: (String) -> Bool = { _ in true })
    throws -> [String]
  {
    try folders(of: repair).all.compactMap { folder in
      let open: [String] = repair.host.read("\(folder)/\(openName)")?.lines ?? []
      guard !open.isEmpty else { return nil }
      var (asked, gone) = ([String](), [String]())
      for collection in try repair.collections(on: repair.nodes[0]) where isChosen(collection.name)
      {
        for partition in try repair.partitions(of: collection, on: repair.nodes[0]) {
          let stem: String = partition.key(ofObject: "")
          let own: [String] = open.filter { $0.hasPrefix(stem) }
          let ids = own.map { String($0.trimmingPrefix(stem)) }.filter(ReplicaDifference.isID)
          asked += ids.map(partition.key)
          gone += try repair.absent(ids, in: partition).map(partition.key)
        }
      }
      let restored: Set<String> = deletedKeys(in: folder, of: repair) ?? []
      let back: Int = Set(asked).subtracting(gone).subtracting(restored).count
      if back > 0 {
        repair.host.log(
          "warning: all replicas now hold \(Phrase.count(back, "object")) of \(folder)/\(indexName) "
            + "without your decision; delete those that should not exist")
      }
      try change(openName, in: folder, of: repair) { $0 = $0.subtracting(asked).union(gone) }
      try change(deletedName, in: folder, of: repair) { $0.formUnion(gone) }
      guard !gone.isEmpty else { return nil }
      return
        "\(Phrase.count(gone.count, "object")) vanished while waiting for your decision about missed deletes; "
        + "`\(repair.command("fill --yes", ["--restore", folder]))` writes the saved copies, and "
        + "`\(ClusterRepair.shellLine(["rm", "\(folder)/\(openName)"]))` ends this warning"
    }
  }

  private static func folders(of repair: ClusterRepair) -> (all: [String], next: String) {
    SavedObjectFiles.folders("\(repair.project)-conflicts-", of: repair)
  }

  /// Changes a file with one key on each line.
  private static func change(
    _ name: String, in folder: String, of repair: ClusterRepair,
    _ change: (inout Set<String>) -> Void
  ) throws {
    let before = Set(repair.host.read("\(folder)/\(name)")?.lines ?? [])
    var after: Set<String> = before
    change(&after)
    guard after != before else { return }
    try repair.host.write(after.sorted().map { $0 + "\n" }.joined(), to: "\(folder)/\(name)")
  }

  /// The keys of the objects that a repair has deleted; nil for anything but a folder with an index.
  static func deletedKeys(in folder: String, of repair: ClusterRepair) -> Set<String>? {
    guard repair.host.size(of: "\(folder)/\(indexName)") != nil else { return nil }
    return Set(repair.host.read("\(folder)/\(deletedName)")?.lines ?? [])
  }

  // MARK: The index

  private static func row(of conflict: DeleteConflict) -> String {
    "\(facts(of: conflict))\t\(conflict.proposal.resolution?.rawValue ?? "none")"
  }

  /// A mark counts only while all of these are unchanged.
  private static func facts(of conflict: DeleteConflict) -> String {
    let states: ReplicaStates = conflict.states
    let times: [String] = [states.lastWrite, states.lastDelete].map { time in
      time == 0 ? "unknown" : Timestamp(ofVersion: time).description
    }
    let replicas: [String] = [states.holders, states.deleters].map { $0.joined(separator: ",") }
    return ([conflict.key] + replicas + times).joined(separator: "\t")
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

  /// The object as its holders send it; nil if it is gone, as after its expiry.
  private func copy(of conflict: DeleteConflict) throws -> [UInt8]? {
    let path: String = HTTPRequest.readOnlyPath(
      ofObject: conflict.states.id, in: conflict.partition.collection,
      tenant: conflict.partition.tenant, includesVector: true)
    let responses: [HTTPResponse] = try conflict.states.newestHolders.map { service in
      try repair.send(repair.node(service), path)
    }
    let copies: [[UInt8]] = responses.filter { $0.status == 200 }.map(\.body).filter { body in
      JSONValue(body)?["lastUpdateTimeUnix"]?.integer == conflict.states.lastWrite
    }
    guard !copies.isEmpty || responses.allSatisfy({ $0.status == 404 }) else {
      throw conflict.changeError
    }
    // A search may have left a holder with only a part of the object.
    return copies.max { $0.count < $1.count }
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
