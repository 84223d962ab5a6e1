import Findings
import Weaviate
import WeaviateCopy

/// Saves every replica's version of each conflict, with an index that the user can mark.
struct ConflictBackup {
  let folder: ConflictFolder
  /// The conflicts as they are saved.
  private(set) var conflicts: [Conflict] = []
  /// By key, the answers that the user has written into the index of the last run.
  private(set) var marks: [String: ConflictAnswer] = [:]

  private static let header =
    "decision\tcollection\ttenant\tid\theld by\tdeleted on\tlast write\tlast delete\tcontents\n"

  /// Takes the last folder if it has the same conflicts, and none of them was decided.
  init(saving found: [Conflict], _ inquiries: [String: ReplicaInquiry], with repair: ClusterRepair)
    throws
  {
    let (all, next) = ConflictFolder.all(of: repair)
    let last: ConflictFolder = all.last ?? next
    // An editor may have turned the tabs into spaces.
    let rows: [[Substring]] = (repair.host.read(last.indexPath)?.lines ?? []).dropFirst().map {
      $0.split(whereSeparator: \.isWhitespace)
    }
    let isSaved: Bool =
      Set(rows.map { $0.dropFirst().joined(separator: "\t") }) == Set(found.map(Self.row))
      && last.kept.isEmpty && last.deleted.isEmpty && !last.isEmpty
    folder = isSaved ? last : next
    conflicts = isSaved ? found : try save(found, inquiries)
    var marked: [String: String] = [:]
    for row in rows {
      marked[row.dropFirst().dropLast().joined(separator: "\t")] = row.first.map(String.init)
    }
    var index: String = Self.header
    for conflict in conflicts {
      let mark: String = marked[Self.facts(of: conflict)] ?? "?"
      marks[conflict.key] = ConflictAnswer(mark, services: repair.nodes.services)
      index += "\(mark)\t\(Self.row(of: conflict))\n"
    }
    guard !conflicts.isEmpty else { return }
    // The index comes last, so that a folder with one is complete.
    if !isSaved { try repair.host.write(index, to: folder.indexPath) }
    try folder.recordOpen(conflicts.map(\.key))
  }

  /// Reads the replicas again, and returns the conflicts that they still have.
  private func save(_ found: [Conflict], _ inquiries: [String: ReplicaInquiry]) throws -> [Conflict]
  {
    var saved: [Conflict] = []
    try folder.save(found) { conflict in
      guard let inquiry = inquiries[conflict.partition.collection] else { return [] }
      var states: ReplicaStates = conflict.states
      let responses = try inquiry.read(states.holders, into: &states, in: conflict.partition)
      guard states.kind == .conflict else { return [] }
      saved.append(Conflict(partition: conflict.partition, states: states))
      return states.holdersByContent.flatMap { holders in
        SavedObject.line(of: responses[holders[0]] ?? [], on: holders)
      }
    }
    return saved
  }

  private static func row(of conflict: Conflict) -> String {
    let states: ReplicaStates = conflict.states
    let contents: [String] = states.holders.compactMap { states.versions[$0]?.fingerprint }
    return "\(facts(of: conflict))\t\(contents.joined(separator: ","))"
  }

  /// A mark counts only while all of these are unchanged.
  private static func facts(of conflict: Conflict) -> String {
    let states: ReplicaStates = conflict.states
    let times: [String] = [states.lastWrite, states.lastDelete].map { time in
      time == 0 ? "unknown" : Timestamp(ofVersion: time).description
    }
    let replicas: [String] = [states.holders, states.deleters].map { services in
      services.isEmpty ? "-" : services.joined(separator: ",")
    }
    return ([conflict.key] + replicas + times).joined(separator: "\t")
  }
}
