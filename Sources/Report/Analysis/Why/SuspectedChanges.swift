import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Health
import Redaction
import ReportModel
import StackModel

/// Proposes the changes since the last good state as the cause of an incident.
struct SuspectedChanges: CauseSource {
  /// A change, and how it relates to one incident.
  struct Suspect {
    var change: Difference.Change
    var link: Candidate.Link?
    /// The higher, the earlier it is shown and taken back.
    var rank: Int
  }

  let stack: ObservedStack

  /// A service that has worked for so many seconds after a change did not fail of it.
  private static let maxDelay = 600.0
  /// So many changes are taken back alone, and so many of them in pairs.
  private static let maxTried = (alone: 4, inPairs: 3)

  private var difference: Difference { stack.workspace?.difference ?? Difference() }

  func candidates(for symptoms: [IncidentSymptoms]) -> [Candidate] {
    symptoms.compactMap { symptoms in
      let root = symptoms.root
      let linked = suspects(of: root).filter { $0.link != nil }
      guard let first = linked.first else { return nil }
      let title =
        linked.count == 1 || first.link == .named
        ? "The change of \(first.change.shown.place) broke it"
        : "One of \(linked.count) changes broke it"
      let isConfirmed = first.link == .named && first.change.shown.workedUntil != nil
      var candidate = Candidate(
        .changed, title, link: first.link, service: root,
        confidence: isConfirmed ? .confirmed : .likely, failureClass: symptoms.classes.first)
      let line = departure(of: root)?.line ?? stack.decisive[root]?.evidence
      candidate.cause.incident = root
      candidate.cause.last = [line?.time, stack.lastError(of: root)].compactMap { $0 }.max()
      candidate.quote(line?.text.isEmpty == false ? line : nil)
      let held = hold(of: first.change, symptoms)
      let trials = reversals(of: linked.map(\.change).filter { hold(of: $0, symptoms) == nil })
      if trials.isEmpty || held != nil && first.link == .named {
        candidate.advise([Remedy.Step("Check the change of \(first.change.shown.place)")])
        candidate.cause.facts = [held?.reason].compactMap { $0 }
      } else {
        candidate.repair = .reversed(trials)
      }
      return candidate
    }
  }

  private func departure(of service: String) -> Difference.Departure? {
    difference.departure.flatMap { $0.service == service ? $0 : nil }
  }

  /// The changes that may concern the incident of a root, the likeliest first.
  func suspects(of root: String) -> [Suspect] {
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
      let nearness = shown.service == root ? 2 : servers.contains(shown.service) ? 1 : 0
      let isFileNamed = error.contains(shown.name.lastPathPart ?? shown.name)
      let numbers = isFileNamed ? error.split { !$0.isNumber }.compactMap { Int($0) } : []
      let marked = (decisive?.places ?? []).filter { $0.isWrong && $0.file == shown.name }.map(
        \.line)
      let isNamed =
        !change.changedWords.isDisjoint(with: words)
        || shown.lines.contains { (numbers + marked).contains($0.number) }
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
      guard let worked = shown.workedUntil else {
        // Git does not know that the old lines worked.
        let failed = [onset, stack.lastError(of: root)].compactMap { $0 }.max()
        if isNamed, nearness == 2, shown.commit == nil { suspect.link = .named }
        return nearness > 0 && shown.time <= failed ?? shown.time ? suspect : nil
      }
      let isLater = onset.map { $0 > worked && shown.time.seconds(since: $0) > 2 } ?? false
      let hasLasted =
        change.isProven && !isNamed && departure(of: root) == nil
        || shown.hasWorkedSince && onset?.seconds(since: change.effective) ?? 0 > Self.maxDelay
      if isRelated, !hasLasted, isNamed || change.hold != .writtenByProgram {
        suspect.link = isNamed ? .named : isLater ? nil : .followsChange
      }
      return suspect
    }
    let ranked = all.sorted { ($0.rank, $0.change.shown.time) > ($1.rank, $1.change.shown.time) }
    let linked = ranked.filter { $0.link != nil }
    return (linked.isEmpty ? ranked : linked).distinct(by: \.change.shown.place)
  }

  /// The services that one needs, directly or not.
  func servers(of client: String) -> Set<String> {
    var (found, waiting): (Set<String>, [String]) = ([], [client])
    while let next = waiting.popLast() {
      waiting += stack.model.dependencies(of: next).filter { found.insert($0).inserted }
    }
    return found
  }

  // MARK: Taking back

  /// What speaks against taking a change back, in any of the services that have it.
  private func hold(of change: Difference.Change, _ symptoms: IncidentSymptoms) -> Difference.Hold?
  {
    let same = difference.changes.filter { $0.shown.place == change.shown.place }
    let services = Set(same.map(\.shown.service))
    if let hold = same.compactMap(\.hold).first { return hold }
    if !stack.clusterNodes.isDisjoint(with: services) { return .clusterNode }
    guard change.isHidden, change.changedWords.isEmpty else { return nil }
    // A client with the old password is refused, or one with the new password works.
    let failing = Set(stack.incidents.flatMap { [$0.root] + $0.affected })
    let isClient = { !stack.model.dependencies(of: $0).isDisjoint(with: services) }
    let clients = same.map(\.shown).filter { isClient($0.service) }
    let isAdopted =
      clients.contains { $0.hasWorkedSince && !failing.contains($0.service) }
      || clients.isEmpty && symptoms.classes.contains(.wrongCredentials)
        && services.allSatisfy { stack.model.dependencies(of: $0).isEmpty }
        && failing.contains(where: isClient)
    return isAdopted ? .adoptedPassword : nil
  }

  /// The trials, the smallest first: single changes, then pairs, then all.
  private func reversals(of changes: [Difference.Change]) -> [Reversal] {
    let all = changes.indices.filter { reversal(of: [changes[$0]]) != nil }
    let paired = all.prefix(Self.maxTried.inPairs)
    let pairs: [[Int]] = paired.flatMap { second in
      paired.filter { $0 < second }.map { [$0, second] }
    }
    let sets: [[Int]] = all.prefix(Self.maxTried.alone).map { [$0] } + pairs + [all]
    return sets.distinct().filter { !$0.isEmpty }.compactMap { set in
      reversal(of: set.map { changes[$0] })
    }
  }

  private func reversal(of changes: [Difference.Change]) -> Reversal? {
    var files: [String: [UInt8]] = [:]
    // From the end, so that the lines above keep their numbers.
    for change in changes.sorted(by: { $0.undo?.start ?? 0 > $1.undo?.start ?? 0 }) {
      let path = change.shown.name
      guard let undo = change.undo, ProjectPath.joined("", path) == path,
        stack.workspace?.isLive == true || !Placeholder.occurs(in: undo.former),
        let edited = (files[path] ?? stack.evidence.editableFile(path)).flatMap(undo.applied)
      else { return nil }
      files[path] = edited
    }
    return Reversal(
      places: changes.map(\.shown.place), files: files,
      isHidden: changes.contains(where: \.isHidden), effect: RemedyEffect(.reverts))
  }
}

extension StackEvidence {
  /// A file of the input, or a changed file of a running project that is no evidence otherwise.
  func editableFile(_ path: String) -> [UInt8]? {
    workspace?.difference?.texts[path].map { Array($0.utf8) } ?? readFile(path)
  }
}
