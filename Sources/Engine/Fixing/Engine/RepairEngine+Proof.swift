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

  /// The longest wait for a service that is starting.
  var startTimeout: Double { timeout ?? 300 }

  /// Decides whether a complete attempt has helped; nil after a signal.
  func judge(_ remedy: Remedy, check: OperationResult?) -> Verdict? {
    if case .verifiedWithLoss(let line) = check {
      return (RepairResult(.partlyRepaired, [line]), nil)
    }
    if remedy.isFinal { return judgeCluster(remedy, check: check).map { ($0, nil) } }
    guard let (outcome, sentences) = observe(remedy) else { return nil }
    if open.last?.isHarmful == true { return (RepairResult(.notRepaired, sentences), nil) }
    if outcome == .repaired {
      return (RepairResult(.repaired, sentences + rest(after: remedy)), nil)
    }
    // Only a proven state may be remembered as good.
    let fresh = try? site.diagnose(isTrial: outcome == .notShownYet)
    guard !site.isInterrupted else { return nil }
    guard let fresh else { return (RepairResult(.notRepaired, sentences), nil) }
    let root = remedy.incident ?? ""
    if outcome == .notShownYet {
      // A program may log its error once, before the command that started it has ended.
      let hasCrashed = !fresh.crashed.isDisjoint(with: remedy.started)
      let fails =
        !remedy.effect.isNamedByError && remedy.activated.contains(root)
        && fresh.status(of: root)?.state == .failing
      if hasCrashed { return (RepairResult(.notRepaired, [fresh.headline]), nil) }
      if onlySilences(remedy, in: fresh) { return (RepairResult(.notRepaired, sentences), nil) }
      return (RepairResult(fails ? .notRepaired : .notShown, sentences), nil)
    }
    let showsWork = open.last?.proof.showsWork(of: root, in: fresh) == true
    if showsWork, fresh.hasEnded(incidentOf: root, in: diagnosis) {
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
    // An edit that stays open may have hidden the first fault behind a crash, so its proof is due too.
    guard var proof = open.first?.proof else { return nil }
    for later in open.dropFirst() { proof.add(later.proof) }
    let start = site.seconds
    var watch = RepairWatch(
      remedy, proof, before: diagnosis, since: site.engineTime, timeout: timeout ?? 60,
      startTimeout: startTimeout)
    func look(isTrial: Bool) -> RepairProgress.Outcome? {
      let seconds = site.seconds - start
      return watch.observe(try? site.diagnose(isTrial: isTrial), after: seconds)
    }
    var lastLine = start
    user.show("waiting for the result")
    while !site.isInterrupted {
      site.pause()
      var outcome = look(isTrial: true)
      // The look that remembers the good state is the last one, so it has to agree.
      if outcome == .repaired, !remedy.isFinal { outcome = look(isTrial: false) }
      guard !site.isInterrupted else { break }
      let observed = watch.result?.sentences ?? []
      if outcome == .repaired {
        return (.repaired, (hasWorkedAround ? [] : ["No fault is left."]) + observed)
      }
      if outcome != nil, watch.result?.state == .harmed {
        open[open.count - 1].isHarmful = true
        return (.notRepaired, ([watch.summary] + observed).distinct())
      }
      if let outcome { return (outcome, [watch.summary]) }
      if site.seconds - lastLine >= Self.silentSeconds {
        user.show("  after \(Int(site.seconds - start)) s:", redacted(watch.summary))
        lastLine = site.seconds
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
