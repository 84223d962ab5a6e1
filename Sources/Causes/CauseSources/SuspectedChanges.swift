import Basics
package import Diagnosis
import Docker
package import Findings
import Health
import Intake
import StackModel

/// Proposes the changes since the last good state as the cause of an incident.
package struct SuspectedChanges: CauseSource {
  /// A change, and how it relates to one incident.
  package struct Suspect {
    var change: Difference.Change
    var link: Candidate.Link?
    /// The higher, the earlier it is shown and reverted.
    var rank: Int
    /// The line of its file that the error names.
    var line: Int?
    /// Whether it is a typing error, so that the former text is what the user meant.
    var isMistake: Bool = false
  }

  let stack: ObservedStack

  package init(stack: ObservedStack) { self.stack = stack }

  /// A service that has worked for so many seconds after a change did not fail of it.
  private static let maxDelay = 600.0
  /// A change without a link that has worked for so many seconds is not even a hint.
  private static let hintSeconds = 60.0

  private var difference: Difference { stack.difference }

  package func candidates(for symptoms: [IncidentSymptoms]) -> [Candidate] {
    symptoms.compactMap { symptoms in
      let root = symptoms.root
      let linked = suspects(of: root).filter { $0.link != nil }
      guard let first = linked.first else { return nil }
      let title =
        linked.count == 1 || first.link == .named
        ? "The change of \(first.shown.place) broke it"
        : "One of \(linked.count) changes broke it"
      let isConfirmed = first.link == .named && first.change.shown.workedUntil != nil
      var candidate = Candidate(
        .changed, title, link: first.link, service: root,
        confidence: isConfirmed ? .confirmed : .likely, failureClass: symptoms.classes.first)
      let line = departure(of: root)?.line ?? stack.decisive[root]?.evidence
      candidate.cause.incident = root
      candidate.cause.last = [line?.time, stack.lastError(of: root)].compactMap { $0 }.max()
      candidate.quote(line?.text.isEmpty == false ? line : nil)
      let reverts = Reverts(stack: stack, symptoms: symptoms)
      let (held, trials) = (reverts.hold(of: first), reverts.trials(of: linked))
      candidate.peer = first.change.shown.service
      if trials.isEmpty || held != nil && first.link == .named || held == .adoptedPassword {
        candidate.advise([Remedy.Step("Check the change of \(first.change.shown.place)")])
        candidate.cause.facts = [held?.reason].compactMap { $0 }
      } else {
        candidate.repair = .reversed(trials, forward: nil)
      }
      return candidate
    }
  }

  private func departure(of service: String) -> Difference.Departure? {
    difference.departure.flatMap { $0.service == service ? $0 : nil }
  }

  /// The changes that may concern the incident of a root, the likeliest first.
  package func suspects(of root: String) -> [Suspect] {
    guard !difference.changes.isEmpty, let container = stack.evidence.engine.timelines[root],
      !container.wasStopped, container.phase != .paused
    else { return [] }
    let incident = stack.incidents.first { $0.root == root }
    let decisive = stack.decisive[root]
    let lines = [decisive?.evidence, departure(of: root)?.line].compactMap { $0?.text }
    let error = (lines + [stack.container(of: root)?.state.error ?? ""]).joined(separator: " ")
    let (words, servers) = (Difference.words(in: error), servers(of: root))
    let onset = departure(of: root)?.first ?? incident?.since
    let all = difference.changes.prefix(256).compactMap { change -> Suspect? in
      let shown = change.shown
      guard change.isOwn != true else { return nil }
      let nearness = shown.service == root ? 2 : servers.contains(shown.service) ? 1 : 0
      let isFileNamed = error.contains(shown.name.lastPathPart ?? shown.name)
      let numbers = Self.lineNumbers(of: shown.name, in: error)
      let marked = (decisive?.places ?? []).filter { $0.isWrong && $0.file == shown.name }.map(
        \.line)
      let hasSucceeded = hasSucceeded(with: change, in: root)
      // Beside work that has succeeded, a plain word that both have is a coincidence.
      let namedWords = change.changedWords.intersection(words).filter {
        !hasSucceeded || $0.contains("_")
      }
      let isNamed =
        !namedWords.isEmpty || shown.lines.contains { (numbers + marked).contains($0.number) }
        || change.mistake == .syntax && isFileNamed
      // A running server also reports what its clients do wrong.
      let isInvolved =
        incident?.affected.contains(shown.service) == true || words.contains(shown.service)
        || decisive?.failureClass?.isAboutClient != false
          && stack.model.dependencies(of: shown.service).contains(root)
      let isRelated =
        nearness > 0 || departure(of: root) != nil
        || container.phase == .running && container.restarts == 0
          && (isNamed || isInvolved)
      // An unrelated change is still a hint, but not that of a client for its server's failure.
      guard isRelated || !self.servers(of: shown.service).contains(root) else { return nil }
      let shared = min(3, change.words(isAdded: true).intersection(words).count)
      let rank = (isNamed ? 16 : 0) + (isFileNamed ? 4 : 0) + 3 * nearness + shared
      var suspect = Suspect(change: change, rank: rank)
      let withWord = shown.lines.filter {
        $0.isAdded && !Difference.words(in: $0.text).isDisjoint(with: namedWords)
      }
      suspect.line = (numbers + marked).first ?? (withWord.count == 1 ? withWord[0].number : nil)
      suspect.isMistake = change.mistake == .provenSpelling || change.mistake != nil && isNamed
      guard let worked = shown.workedUntil else {
        // Git does not know that the old lines worked.
        let failed = [onset, stack.lastError(of: root)].compactMap { $0 }.max()
        if isNamed, nearness == 2, shown.commit == nil { suspect.link = .named }
        return nearness > 0 && shown.time <= failed ?? shown.time ? suspect : nil
      }
      let isLater = onset.map { $0 > worked && shown.time.seconds(since: $0) > 2 } ?? false
      let delay = (onset ?? stack.lastError(of: root))?.seconds(since: change.effective) ?? 0
      let hasLasted =
        !isNamed && (hasSucceeded || change.isProven && departure(of: root) == nil)
        || shown.hasWorkedSince && delay > Self.maxDelay
      if isRelated, !hasLasted, isNamed || change.hold != .writtenByProgram {
        // Tables that are missing after a change of storage are in the former place.
        let hidesData =
          decisive?.failureClass == .databaseNotPrepared
          && (change.dropsMount == true || change.hold == .otherData)
        suspect.link = isNamed ? .named : isLater ? nil : hidesData ? .sameClass : .followsChange
        if hidesData { suspect.rank += 8 }
      }
      suspect.change.shown.isCleared = hasSucceeded && change.succeeded != nil
      let hasRetired =
        change.isProven || (shown.hasWorkedSince || hasSucceeded) && delay > Self.hintSeconds
      return suspect.link == nil && hasRetired ? nil : suspect
    }
    let ranked = all.sorted { ($0.rank, $0.change.shown.time) > ($1.rank, $1.change.shown.time) }
    let linked = ranked.filter { $0.link != nil }
    return (linked.isEmpty ? ranked : linked).distinct(by: \.change.shown.place)
  }

  /// Whether the work that now fails, at a root or else at its clients, has succeeded with a change.
  private func hasSucceeded(with change: Difference.Change, in root: String) -> Bool {
    // Earlier releases noted only whether the changed service had worked at all.
    guard let succeeded = change.succeeded else { return change.shown.hasWorkedSince }
    let ofClients = succeeded.filter { servers(of: $0.key).contains(root) }.values
    return succeeded[root] ?? (!ofClients.isEmpty && !ofClients.contains(false))
  }

  /// The lines that an error names in a file: `a.conf:9`, or `line 9` beside the file's name.
  private static func lineNumbers(of path: String, in error: String) -> [Int] {
    let name = path.lastPathPart ?? path
    let words = error.contains(name) ? error.split { " :,;()[]\"'=".contains($0) } : []
    return zip(words, words.dropFirst()).compactMap { before, number in
      before.hasSuffix(name) || before.lowercased().hasPrefix("line")
        ? Int(number.prefix(while: \.isNumber).prefix(9)) : nil
    }
  }

  /// The services that one needs, directly or not.
  package func servers(of client: String) -> Set<String> {
    var (found, waiting): (Set<String>, [String]) = ([], [client])
    while let next = waiting.popLast() {
      waiting += stack.model.dependencies(of: next).filter { found.insert($0).inserted }
    }
    return found
  }
}

extension SuspectedChanges.Suspect {
  /// What a report shows; a new block is cited at the line that the error names.
  package var shown: RecentChange {
    var shown = change.shown
    if shown.lines.allSatisfy(\.isAdded), shown.lines.contains(where: { $0.number == line }) {
      shown.namedLine = line
    }
    return shown
  }
}
