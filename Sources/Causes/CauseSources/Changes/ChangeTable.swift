import Diagnosis
import Findings
import Intake

/// Decides how a change relates to a failure.
///
/// The first row that holds decides. The comment above each row gives a case that it is for.
enum ChangeTable {
  enum Relation: Equatable {
    /// The report does not show it.
    case unrelated
    /// The report shows it, and blames nothing on it.
    case hint
    case linked(Candidate.Link)
  }

  struct Row {
    let name: String
    let relation: Relation
    let holds: (ChangeFacts) -> Bool
  }

  static var rows: [Row] { rowsOfUpdates + rowsOfEdits }

  /// Every rebuild changes some packages, so all other explanations come first.
  private static var rowsOfUpdates: [Row] {
    func row(_ name: String, _ relation: Relation, _ holds: @escaping (ChangeFacts, Update) -> Bool)
      -> Row
    {
      Row(name: name, relation: relation) { facts in facts.update.map { holds(facts, $0) } ?? false
      }
    }
    return [
      // The disk is full.
      row("update-of-other-fault", .unrelated) { facts, _ in !facts.mayFollowFromUpdate },
      // The driver was updated, and the database is stopped.
      row("update-beside-down-server", .unrelated) { facts, _ in facts.failure.hasDownServer },
      // The user pulled a new image because the service was crashing.
      row("update-after-error", .unrelated) { facts, _ in facts.isErrorOlderThanUpdate },
      // The route was served with the new version, and fails now.
      row("update-has-worked", .unrelated) { facts, _ in facts.hasWorkedWithUpdate },
      // The user's new call fails inside a framework that the same rebuild has updated.
      row("update-beside-edit", .hint) { _, update in update.isBesideEdit },
      // The trace ends in a package that has a new version.
      row("update-named", .linked(.named)) { _, update in !update.suspects.all.isEmpty },
      // A new image replaces the whole program; a rebuild needs the proof that the former one worked.
      row("update", .linked(.circumstance)) { facts, update in
        update.image != nil || facts.hasFailingWorkWorked
      },
      // The application's own code fails, and nobody has seen it work.
      row("update-unnamed", .hint) { _, _ in true },
    ]
  }

  private static var rowsOfEdits: [Row] {
    [
      // `fix --apply` corrected a port.
      Row(name: "own-repair", relation: .unrelated) { $0.change.isOwn == true },
      // The application was edited, and its database crashes.
      Row(name: "of-a-client", relation: .unrelated) { !$0.isRelated && $0.isInClient },

      // Git has a file of a service that the failing one does not need, or one saved after the failure.
      Row(name: "git-elsewhere", relation: .unrelated) {
        $0.isKnownOnlyFromGit && ($0.distance == .other || $0.isAfterLastError)
      },
      // `unknown variable 'max_alowed_packet'`: the error is the proof, and the change has the spelling.
      Row(name: "rejected-typing-error", relation: .linked(.named)) { facts in
        facts.mayBeCause && facts.isRejectedTypingError
      },
      // Git knows the former lines, and not that they worked.
      Row(name: "git", relation: .hint) { $0.isKnownOnlyFromGit },
      // A directive was added, and the program refuses its line.
      Row(name: "named", relation: .linked(.named)) { $0.isCause && $0.isNamed },
      // The program crashed on a keyword, the user corrected it, and now a module is missing.
      Row(name: "ended-an-error", relation: .unrelated) { $0.hasEndedAnError },
      // A mount was added, the image was upgraded, and now a module is missing.
      Row(name: "beside-new-image", relation: .hint) { $0.isBesideNewImage },
      // A volume was dropped, and tables are missing.
      Row(name: "hides-data", relation: .linked(.known)) { $0.isCause && $0.hidesData },
      // The password was changed, and the login is refused.
      Row(name: "changed-secret", relation: .linked(.known)) { facts in
        facts.isCause && facts.failure.hasChangedSecret && facts.change.isHidden
      },
      // The name of a task was corrected in the same deployment.
      Row(name: "beside-changed-secret", relation: .hint) {
        $0.isCause && $0.failure.hasChangedSecret
      },
      // A line of app.conf was deleted, and the program refuses that file.
      Row(name: "file-named", relation: .linked(.known)) { $0.isCause && $0.isFileNamed },
      // A proxy was put in front of the application, and one route fails of a bug.
      Row(name: "adds-a-service", relation: .hint) { $0.isCause && $0.addsService },
      // A price was edited in a service that works, and its client raises an unrelated exception.
      Row(name: "uninvolved-server", relation: .hint) { facts in
        facts.isCause && facts.isCoincidence && facts.isInUninvolvedServer
      },
      // A line of haproxy.cfg was deleted, and every request gets 503.
      Row(name: "precedes-failure", relation: .linked(.circumstance)) { $0.isCause },
      // A price was edited in a service that works, and a database that it does not use fails.
      Row(name: "works-elsewhere", relation: .unrelated) { facts in
        !facts.isRelated && facts.isCoincidence
      },
      // A label was added yesterday, and the stack has served requests since.
      Row(name: "has-worked", relation: .unrelated) { $0.hasRetired },
    ]
  }

  /// Any other change: uploads got 413, the user raised the limit, and they still get it.
  static var otherwise: Row { Row(name: "other", relation: .hint) { _ in true } }

  static func row(for facts: ChangeFacts) -> Row { rows.first { $0.holds(facts) } ?? otherwise }

  /// Nil for a change that the report does not show.
  static func suspect(_ facts: ChangeFacts) -> SuspectedChanges.Suspect? {
    let relation = row(for: facts).relation
    guard relation != .unrelated else { return nil }
    var suspect = SuspectedChanges.Suspect(
      change: facts.change, line: facts.namedLine, isMistake: facts.isTypingError)
    if case .linked(let link) = relation { suspect.link = link }
    suspect.hadWorked = facts.wasFormerGood
    suspect.isCoincidence = facts.isCoincidence
    suspect.isInUninvolvedServer = facts.isInUninvolvedServer
    if !facts.isKnownOnlyFromGit {
      suspect.change.shown.isFormerInDoubt = !facts.wasFormerGood
      suspect.change.shown.isCleared = facts.hasSucceeded && facts.change.succeeded != nil
    }
    // Text that has failed is never restored.
    if facts.hasEndedAnError { suspect.change.undo = nil }
    return suspect
  }
}
