import Basics
import Findings
import WeaviateCopy

/// The user's decision about objects that only some replicas have deleted.
package enum ConflictChoice: String, CaseIterable, Sendable {
  /// Accepts the proposals that exist, and leaves the other conflicts open.
  case majority
  case keep
  case delete

  func resolution(proposed proposal: DeleteConflict.Proposal) -> DeleteConflict.Resolution? {
    switch self {
    case .majority: proposal.resolution
    case .keep: .keep
    case .delete: .delete
    }
  }
}

/// An object that one replica holds and another has deleted.
struct DeleteConflict {
  enum Resolution: String {
    case keep, delete
  }

  /// What the answers of the replicas suggest.
  enum Proposal {
    case deleteIsLater, writeIsLater, moreDeleted, moreHold, tie, mayHaveSpread

    /// A replica that never had the object does not vote.
    ///
    /// `strategy` is the collection's before the repair. Under an automatic one, a single read turns
    /// one holder into two.
    init(_ states: ReplicaStates, strategy: String?) {
      if states.lastDelete > states.lastWrite {
        self = .deleteIsLater
      } else if !states.deletes.values.contains(0), states.lastWrite > states.lastDelete {
        self = .writeIsLater
      } else if states.deletes.count > states.writes.count {
        self = .moreDeleted
      } else if states.deletes.count == states.writes.count {
        self = .tie
      } else {
        self = strategy == DeletionStrategy.manual ? .moreHold : .mayHaveSpread
      }
    }

    var resolution: Resolution? {
      switch self {
      case .deleteIsLater, .moreDeleted: .delete
      case .writeIsLater, .moreHold: .keep
      case .tie, .mayHaveSpread: nil
      }
    }

    var phrase: String {
      switch self {
      case .deleteIsLater: "proposal: delete, since the delete is later than the write"
      case .writeIsLater: "proposal: keep, since the write is later than the delete"
      case .moreDeleted: "proposal: probably delete, as most replicas did"
      case .moreHold: "proposal: probably keep, as most replicas do"
      case .tie: "no proposal, since neither times nor a majority decide"
      case .mayHaveSpread:
        "no proposal, since a read or async replication may have undone the delete"
      }
    }
  }

  let partition: CopyPartition
  let states: ReplicaStates
  let proposal: Proposal

  /// Names the object among those of all collections and tenants.
  var key: String { partition.key(ofObject: states.id) }
}

/// The conflicts of one collection or tenant that have the same replicas and proposal.
struct ConflictGroup {
  private struct Key: Hashable {
    var partition: String
    var holders: [String]
    var deleters: [String]
    var proposal: DeleteConflict.Proposal
  }

  /// Never empty.
  let conflicts: [DeleteConflict]

  var proposal: DeleteConflict.Proposal { conflicts[0].proposal }

  /// The groups in the order of their first conflicts.
  static func all(in conflicts: [DeleteConflict]) -> [ConflictGroup] {
    func key(_ conflict: DeleteConflict) -> Key {
      Key(
        partition: conflict.partition.displayName, holders: conflict.states.holders,
        deleters: conflict.states.deleters, proposal: conflict.proposal)
    }
    let groups: [Key: [DeleteConflict]] = Dictionary(grouping: conflicts, by: key)
    return conflicts.map(key).distinct().compactMap { groups[$0].map(ConflictGroup.init) }
  }

  /// The facts that the user decides by.
  var line: String {
    let example: DeleteConflict = conflicts[0]
    let writes: [Int] = conflicts.map(\.states.lastWrite)
    let period: String? = Phrase.period(
      writes.min().map(Timestamp.init(ofVersion:)), writes.max().map(Timestamp.init(ofVersion:)))
    return "\(example.partition.displayName): \(Phrase.count(conflicts.count, "object")) held by "
      + "\(example.states.holders.listed(max: 9)) and deleted on "
      + "\(example.states.deleters.listed(max: 9)), last written \(period ?? ""), such as "
      + "\(example.states.id); \(proposal.phrase)"
  }
}

extension Timestamp {
  /// The time of a write or a delete, which a server gives in milliseconds.
  init(ofVersion milliseconds: Int) {
    let limit: Int64 = .max / 1_000_000
    self.init(nanoseconds: min(max(0, Int64(milliseconds)), limit) * 1_000_000)
  }
}
