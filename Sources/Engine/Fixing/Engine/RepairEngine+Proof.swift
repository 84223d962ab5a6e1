import Basics
import Diagnosis
import Findings
import Remedies
import StackModel

/// The part of a repair that waits for its result.
extension RepairEngine {
  private typealias Observation = (outcome: RepairProgress.Outcome, sentences: [String])

  /// The longest time without a line of progress.
  private static let silentSeconds = 10.0

  /// Decides whether a complete attempt has helped; nil after a signal.
  func judge(_ remedy: Remedy, check: OperationResult?) -> Verdict? {
    if case .verifiedWithLoss(let line) = check {
      return (RepairResult(.partlyRepaired, [line]), nil)
    }
    if remedy.isFinal { return judgeCluster(remedy, check: check).map { ($0, nil) } }
    guard let (outcome, sentences) = observe(remedy) else { return nil }
    if open.last?.isHarmful == true { return (RepairResult(.notRepaired, sentences), nil) }
    // Only a proven state may be remembered as good.
    let fresh = try? site.diagnose(isTrial: outcome == .notShownYet)
    if outcome == .repaired {
      return (RepairResult(.repaired, sentences + rest(after: remedy)), nil)
    }
    guard !site.isInterrupted else { return nil }
    guard let fresh else { return (RepairResult(.notRepaired, sentences), nil) }
    let root = remedy.incident ?? ""
    if outcome == .notShownYet {
      // A program may log its error once, before the command that started it has ended.
      let fails =
        !remedy.effect.isNamedByError && remedy.activated.contains(root)
        && fresh.status(of: root)?.state == .failing
      return (RepairResult(fails ? .notRepaired : .notShown, sentences), nil)
    }
    if fresh.hasEnded(incidentOf: root, in: diagnosis) {
      keep()
      return (RepairResult(.nextFault, ["\(root) works again."] + sentences), fresh)
    }
    // A wrong edit changes the error too, so the attempt stays open until the next one has helped.
    let next = nextRemedy(in: fresh).map { fresh.assessment.remedies[$0] }
    let continues =
      !remedy.reverts && next != nil
      && (outcome == .otherFault || next?.cause == remedy.cause && next?.reverts == false)
    return (RepairResult(continues ? .nextFault : .notRepaired, sentences), fresh)
  }

  /// What a successful remedy leaves to the user, as its cause says.
  private func rest(after remedy: Remedy) -> [String] {
    let cause = diagnosis.shown.causes.first(where: remedy.repairedCause.matches)
    return [cause?.afterwards ?? ""].filter { !$0.isEmpty }
  }

  /// A cluster is repaired if its own check has passed, and a diagnosis no longer finds the cause.
  private func judgeCluster(_ remedy: Remedy, check: OperationResult?) -> RepairResult? {
    guard case .verified(let line) = check else {
      return RepairResult(
        .notShown, ["The steps are done, but none has checked the cluster and its data."])
    }
    guard let (outcome, sentences) = observe(remedy) else { return nil }
    if outcome == .notRepaired { return RepairResult(.notRepaired, sentences) }
    if outcome == .notShownYet { return RepairResult(.notShown, sentences) }
    var end = RepairResult(.repaired, [line] + rest(after: remedy))
    end.otherFault = outcome == .otherFault ? sentences.first : nil
    return end
  }

  /// Analyses the stack until the result is known; nil after a signal.
  private func observe(_ remedy: Remedy) -> Observation? {
    let (start, since) = (site.seconds, site.engineTime)
    var progress = RepairProgress(
      of: remedy.repairedCause, since: since, timeout: timeout ?? 60, startTimeout: timeout ?? 300)
    let proof = RepairProof(of: remedy, before: diagnosis)
    var earlier = EarlierWork(beside: remedy, before: diagnosis)
    var settled: Timestamp?
    var loss: String?
    let clients = diagnosis.members(ofIncident: remedy.incident ?? "").subtracting(remedy.started)
    var lastLine = 0.0
    user.show("waiting for the result")
    while !site.isInterrupted {
      site.pause()
      let seconds = site.seconds - start
      let now = try? site.diagnose(isTrial: true)
      guard !site.isInterrupted else { break }
      var summary = now?.headline ?? "The engine does not answer."
      let outcome: RepairProgress.Outcome?
      if remedy.isFinal {
        outcome = progress.observe(verified: now?.assessment, after: seconds)
      } else {
        // A server that is still starting logs no error, and has not shown that it works.
        // Nor has a client in the engine's back-off, which lasts up to a minute.
        let delayed = now?.awaitingRestart(since: since).intersection(clients) ?? []
        let starting = now?.starting.intersection(remedy.started).union(delayed).min()
        if settled == nil || starting != nil {
          settled = Timestamp(nanoseconds: since.nanoseconds + Int64(seconds * 1e9))
        }
        if let now {
          earlier.observe(now, settled: settled ?? since)
          loss = starting == nil ? earlier.loss(in: now) : nil
        }
        let gap = loss ?? now.flatMap { proof.gap(in: $0, since: since, after: seconds) }
        if let gap, now?.isBroken == false { summary = redacted(gap) }
        if let starting { summary = "\(starting) is still starting." }
        outcome = progress.observe(
          now?.assessment, isStarting: starting != nil,
          hasCrashed: now?.crashed.isDisjoint(with: remedy.started) == false,
          showsWork: gap == nil, after: seconds)
      }
      if outcome == .repaired, let now {
        let verdict = hasWorkedAround ? [] : ["No fault is left."]
        return (.repaired, verdict + proof.sentences(in: now, since: since))
      }
      if outcome != nil, let loss {
        open[open.count - 1].isHarmful = true
        return (.notRepaired, [summary, loss].distinct())
      }
      if let outcome { return (outcome, [summary]) }
      if seconds - lastLine >= Self.silentSeconds {
        user.show("  after \(Int(seconds)) s:", summary)
        lastLine = seconds
      }
    }
    return nil
  }
}

extension Remedy {
  var repairedCause: RepairedCause {
    RepairedCause(
      id: cause, incident: incident, repairedServices: operations.map(\.service.service))
  }
}
