import Basics

/// A server reports unapplied migrations only when it starts, and pages that need none still succeed.
///
/// A later migration is not in its log either, so the stack is neither known to work nor to be broken.
extension Assessment {
  private static let pendingID = "app/migrations-pending"

  /// The risk that prevents a good verdict.
  package var pendingMigrations: Risk? {
    risks.first { risk in risk.id == Self.pendingID }
  }

  /// Whether the services work, as far as waiting longer could show.
  package var isWorking: Bool {
    [.healthy, .recovered].contains(verdict)
      || (pendingMigrations != nil || hasUnopenedPort) && !isBroken
  }

  /// Turns a good verdict into UNKNOWN, with exit status 0, if some services report unapplied migrations.
  package mutating func notePendingMigrations(of services: [String]) {
    guard isWorking, !services.isEmpty else { return }
    let names = services.listed(max: 3)
    verdict = .unknown
    summary = "\(names) started with unapplied migrations, and may still need them."
    let advice =
      "Some requests may fail until you apply the migrations of \(names), after a backup; "
      + "then restart it to check again."
    risks.append(Risk(id: Self.pendingID, explanation: advice))
  }
}
