import Basics

/// What a remedy does besides ending the fault, which sets the consent that it needs.
package struct RemedyEffect: Equatable, Sendable {
  /// The kinds of effects, from the one that needs the least consent.
  package enum Kind: String, CaseIterable, Comparable, Sendable {
    /// Corrects a mistake, and keeps what the user meant.
    case corrects
    /// Removes or restores a setting, which the user may have changed on purpose.
    case reverts
    /// Restarts or recreates nodes of a cluster that serve.
    case interruptsCluster = "interrupts-cluster"
    /// Changes a client's target, or may lose data or work; no option agrees to that in advance.
    case needsAnswer = "needs-answer"
    /// Stops a cluster or moves its data.
    case movesData = "moves-data"
    /// Has consequences that no rollback ends, so the remedy is only shown.
    case irreversible

    package static func < (left: Kind, right: Kind) -> Bool {
      allCases.firstIndex(of: left) ?? 0 < allCases.firstIndex(of: right) ?? 0
    }
  }

  /// An edit or an operation that `--yes` alone does not cover.
  package struct Concern: Hashable, Sendable {
    package var kind: Kind
    /// Sentences that name what may be lost, or both possibilities.
    package var text: String
    /// The job that would run again; the user agrees to one run, so a rollback leaves it alone.
    package var job: String?
    /// Whether the step could lose data or weaken protection; any other concern is only a note.
    package var isDanger: Bool = true

    package init(_ text: String, kind: Kind = .needsAnswer, job: String? = nil) {
      self.kind = kind
      self.text = text
      self.job = job
    }

    /// A concern that needs the user's answer, although it loses no data and weakens no protection.
    package init(note text: String) {
      self.init(text)
      isDanger = false
    }

    package init(stoppingReplicasOf service: String) {
      self.init("This stops all replicas of \(service) at once.")
    }

    package init(endingSessionsOf service: String) {
      self.init(
        "Interrupting \(service) ends its sessions. Open transactions, and data that is only in "
          + "memory, are lost.")
    }

    /// The concern about files that were saved after the start of the service that mounts them.
    package init(loading files: [String], into service: String) {
      self.init(
        "\(service) would also load what was saved in \(files.listed(max: 3)) since its start.")
    }
  }

  /// The gravest of its effects.
  package var kind: Kind
  private var lesserKinds: Set<Kind> = []
  package var concerns: [Concern] = []
  /// Why it needs an answer even without a concern, as a clause: `it builds a new image`.
  package private(set) var reasonToAsk: String?
  /// What a revert does, without a value: `removes 8 lines (gzip, deny and 3 more)`.
  package var summary: String?
  /// How many of the user's lines a revert removes, and how many former ones it restores.
  package var removedLines: Int = 0
  package var restoredLines: Int = 0
  /// Whether the files alone prove the edit right, so that it stays even if the fault goes on.
  package var isProvenByFiles: Bool = false
  /// Whether a server may store the new values at its first start, so that no rollback may lose them.
  package var setsFirstLogin: Bool = false
  /// False for a change that is only suspected, since the failure began after it.
  package var isNamedByError: Bool = true
  /// Whether it changes a setting under which the failing work has succeeded, and leaves the fault.
  package var isWorkaround: Bool = false

  package init(_ kind: Kind = .corrects) { self.kind = kind }

  /// All that needs consent; the consent to repair a cluster includes the edits that this takes.
  package var kinds: Set<Kind> { kind == .movesData ? [kind] : lesserKinds.union([kind]) }

  package mutating func raise(to other: Kind) {
    lesserKinds.insert(min(kind, other))
    kind = max(kind, other)
  }

  /// Requires an answer, for a reason that only a refusal has to tell; the first reason counts.
  package mutating func requireAnswer(because reason: String) {
    reasonToAsk = reasonToAsk ?? reason
    raise(to: .needsAnswer)
  }

  package mutating func add(_ concern: Concern) {
    if !concerns.contains(concern) { concerns.append(concern) }
    raise(to: concern.kind)
  }
}
