import Basics
package import Diagnosis
package import Findings
import Intake
import Remedies
import StackModel

/// Proposes the changes since the last good state as the cause of an incident.
package struct SuspectedChanges: CauseSource {
  /// A change, and how it relates to one incident.
  package struct Suspect {
    var change: Difference.Change
    var link: Candidate.Link?
    /// The line of its file that the error names.
    var line: Int?
    /// Whether it is a typing error, so that the former text is what the user meant.
    var isMistake: Bool = false
    /// Whether the service did work with the former text; only then can the change have broken it.
    var hadWorked: Bool = false
    /// Whether its service has worked with it, and the error has none of its words.
    package var isCoincidence: Bool = false
    /// Whether it is the change of a server, and the client's error does not point to that server.
    var isInUninvolvedServer: Bool = false
  }

  let stack: ObservedStack

  package init(stack: ObservedStack) { self.stack = stack }

  private var difference: Difference { stack.difference }

  package func candidates(for error: IncidentError) -> [Candidate] {
    guard error.service == error.root || error.isFirst else { return [] }
    let root = error.root
    let linked = suspects(of: root, line: error.line).filter { suspect in
      suspect.link != nil && !isLeftToUpdate(suspect.change, error)
    }
    // Circumstance explains no error that has a reason of its own.
    guard let first = linked.first,
      first.link != .circumstance || error.failureClass?.arisesInOperation != true
    else { return [] }
    // Where the error does not name a change, all that is known is the order of the two.
    let changes =
      linked.count == 1 ? "the change to \(first.shown.place)" : "one of \(linked.count) changes"
    let isConfirmed = first.link == .named && first.hadWorked
    let title =
      isConfirmed
      ? "The change to \(first.shown.place) caused the failure"
      : first.hadWorked
        ? "The failure is linked to \(changes)"
        : "A typing error in \(first.shown.place) is rejected"
    var candidate = Candidate(
      .changed, title, link: first.link, service: root,
      confidence: isConfirmed ? .confirmed : .likely, failureClass: error.failureClass)
    let line = error.line?.evidence ?? departure(of: root)?.line
    // A count of changes says less than the error.
    candidate.cause.isLastResort = first.link != .named && linked.count > 1
    candidate.cause.last = [line?.time, stack.lastError(of: root)].compactMap { $0 }.max()
    candidate.quote(line?.text.isEmpty == false ? line : nil)
    let reverts = Reverts(stack: stack, error: error)
    let (held, trials) = (reverts.hold(of: first), reverts.trials(of: linked))
    let needsOtherClients = held == .adoptedPassword || held == .protection
    if trials.isEmpty || held != nil && first.link == .named || needsOtherClients {
      candidate.advise(advice(on: first.change.shown, heldBy: held))
      candidate.cause.facts = [held?.reason].compactMap { $0 }
    } else {
      candidate.repair = .reversed(trials, forward: nil)
    }
    if linked.count == 1, first.shown.changesImage,
      let update = stack.update(of: first.shown.service)
    {
      UpgradedImages(stack: stack).describe(update, in: &candidate, as: nil)
    }
    return [candidate]
  }

  /// Whether the sources of updates speak for a new image: they blame it, or a server is down.
  private func isLeftToUpdate(_ change: Difference.Change, _ error: IncidentError) -> Bool {
    guard change.shown.kind == .image, change.shown.service == error.root,
      let update = stack.update(of: error.root),
      let facts = ChangeFacts(update, beside: error, in: stack)
    else { return false }
    if case .linked = ChangeTable.row(for: facts).relation { return true }
    return facts.failure.hasDownServer
  }

  /// What to do about a change that is not reverted.
  private func advice(on change: RecentChange, heldBy hold: Difference.RevertObstacle?) -> Remedy {
    if change.changesImage, stack.publishedImage(of: change.service) != nil {
      return UpgradedImages(stack: stack).advice(
        on: stack.update(of: change.service)?.image, of: change.service, adapting: nil)
    }
    return hold == .protection
      ? stack.advice.adaptClients(of: change.service, to: change.place)
      : stack.advice.check(changeOf: change.place)
  }

  private func departure(of service: String) -> Difference.Deviation? {
    difference.departure.flatMap { $0.service == service ? $0 : nil }
  }

  /// The changes that may concern an error of a root, by default its first; the likeliest first.
  package func suspects(of root: String, line: DecisiveLine? = nil) -> [Suspect] {
    guard !difference.changes.isEmpty,
      let failure = FailureContext(of: root, line: line, in: stack)
    else { return [] }
    let all = difference.changes.prefix(ChangePolicy.maxChanges).map { ChangeFacts($0, failure) }
    let ranked = all.sorted { $1.precedence.lexicographicallyPrecedes($0.precedence) }
      .compactMap(ChangeTable.suspect)
    let linked = ranked.filter { $0.link != nil }
    let current = linked.filter { suspect in !linked.contains(where: suspect.isSuperseded) }
    return (linked.isEmpty ? ranked : current).distinct(by: \.change.shown.place)
  }
}

extension SuspectedChanges.Suspect {
  /// Whether the stack ran with this change for a while, and failed only after a later one.
  fileprivate func isSuperseded(by other: Self) -> Bool {
    isCoincidence
      && other.change.effective.seconds(since: change.effective) > ChangePolicy.maxHintDelay
  }

  /// What a report shows; a new block is cited at the line that the error names.
  package var shown: RecentChange {
    var shown = change.shown
    shown.matchesError = link == .named || link == .known
    if shown.lines.allSatisfy(\.isAdded), shown.lines.contains(where: { $0.number == line }) {
      shown.namedLine = line
    }
    return shown
  }
}

extension FoundCause {
  /// Whether it says only that the failure followed a change.
  package var isMereChange: Bool { id == ComposeState.changed.rawValue }
}
