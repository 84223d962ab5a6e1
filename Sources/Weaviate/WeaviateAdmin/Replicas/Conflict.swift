import Findings
import Weaviate
import WeaviateCopy

/// The user's decision about objects that only some replicas have deleted.
package enum ConflictChoice: String, CaseIterable, Sendable {
  case keep, delete
}

/// What the user says about conflicts; nothing in the replicas tells which of them is right.
package struct ConflictAnswer: Sendable {
  package var choice: ConflictChoice?
  /// The services whose replicas are right.
  package var trusted: [String] = []

  var isEmpty: Bool { choice == nil && trusted.isEmpty }
}

extension ConflictAnswer {
  /// Reads a choice, or names of these services with commas or spaces between them.
  init?(_ text: String, services: [String]) {
    let words = text.lowercased().split { $0.isWhitespace || ",\"".contains($0) }
    choice = words.count == 1 ? ConflictChoice(rawValue: String(words[0])) : nil
    trusted = services.filter { words.contains($0.lowercased()[...]) }
    guard choice != nil || !words.isEmpty && trusted.count == Set(words).count else { return nil }
  }
}

/// An object whose replicas differ in a way that lag does not explain.
struct Conflict {
  enum Decision: Equatable {
    /// All replicas get the version that this service holds.
    case keep(String)
    case delete
  }

  let partition: CopyPartition
  let states: ReplicaStates

  /// Names the object among those of all collections and tenants.
  var key: String { partition.key(ofObject: states.id) }

  /// Nil if the answer does not decide: the trusted replicas disagree, or none knows the object.
  func decision(by answer: ConflictAnswer) -> Decision? {
    let choice: ConflictChoice? = states.deletes.isEmpty ? nil : answer.choice
    let holders: [String] = states.holders.filter(answer.trusted.contains)
    let agree: Bool = Set(holders.map { states.versions[$0]?.parts }).count == 1
    switch choice {
    case .delete: return .delete
    case .keep: return (agree ? holders.first : states.leadingHolder).map(Decision.keep)
    case nil where states.deleters.contains(where: answer.trusted.contains):
      return holders.isEmpty ? .delete : nil
    case nil: return agree ? .keep(holders[0]) : nil
    }
  }
}

extension Timestamp {
  /// The time of a write or a delete, which a server gives in milliseconds.
  init(ofVersion milliseconds: Int) {
    let limit: Int64 = .max / 1_000_000
    self.init(nanoseconds: min(max(0, Int64(milliseconds)), limit) * 1_000_000)
  }
}
