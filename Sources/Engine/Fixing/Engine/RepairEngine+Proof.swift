import Basics
import Diagnosis
import Findings
import Remedies
import StackModel

/// The part of a repair that decides its result.
extension RepairEngine {
  /// Decides whether a complete attempt has helped; nil after a signal.
  func judge(_ remedy: Remedy, check: OperationResult?) -> Verdict? {
    if case .verifiedWithLoss(let line) = check {
      return (RepairResult(.partlyRepaired, [line]), nil)
    }
    if remedy.isFinal { return judgeCluster(remedy, check: check).map { ($0, nil) } }
    guard let observation = observe(remedy) else { return nil }
    let (outcome, sentences) = (observation.outcome, observation.sentences)
    if observation.comparison?.state == .harmed {
      open[open.count - 1].isHarmful = true
      return (RepairResult(.notRepaired, sentences), nil)
    }
    if observation.isDenied { return (RepairResult(.notRepaired, sentences), nil) }
    guard acceptsRows(askingAbout: remedy) else {
      open[open.count - 1].isHarmful = true
      return (RepairResult(.notRepaired), nil)
    }
    if outcome == .repaired {
      noteResolution(by: remedy, observation)
      result.notes += [observation.pendingMigrations].compactMap(\.self)
      return (RepairResult(.repaired, sentences + rest(after: remedy)), nil)
    }
    // The stack may look healthy although the comparison says otherwise.
    let isRefuted = observation.comparison?.state == .failing && remedy.author != .rule
    // Only a proven state may be remembered as good.
    let fresh = try? site.diagnose(isTrial: outcome == .notShownYet || isRefuted)
    guard !site.isInterrupted else { return nil }
    guard let fresh else { return (RepairResult(.notRepaired, sentences), nil) }
    let root = remedy.incident ?? ""
    if let progress = progress(of: remedy, observation, in: fresh) {
      noteResolution(by: remedy, observation)
      keep()
      return (RepairResult(.nextFault, [progress] + sentences), fresh)
    }
    if outcome == .notShownYet, !isRefuted {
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
    if showsWork, !isRefuted, fresh.hasEnded(incidentOf: root, in: diagnosis) {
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

  /// Notes a success that the logs alone do not show.
  private func noteResolution(by remedy: Remedy, _ observation: Observation) {
    guard let proof = openProof, let deployed = open.last?.deployed,
      observation.isConfirmed || diagnosis.isMigration(remedy) || proof.discountsEarlierCode
    else { return }
    result.resolutions.append(proof.resolution(at: deployed))
  }

  /// A sentence on the error that an attempt has ended while another remains; nil if there is none.
  private func progress(of remedy: Remedy, _ observation: Observation, in fresh: FixDiagnosis)
    -> String?
  {
    guard let comparison = observation.comparison, !remedy.files.isEmpty, !remedy.reverts,
      !remedy.effect.isWorkaround,
      observation.outcome != .notShownYet || comparison.state == .failing
    else { return nil }
    let fixedRequest = "The edit fixed one error and stays, but another error remains."
    let fixesRequest = comparison.hasProgress && fresh.crashed.isDisjoint(with: remedy.started)
    guard remedy.author != .rule else {
      let isCauseGone = !fresh.assessment.causes.contains(where: remedy.repairedCause.matches)
      return fixesRequest && comparison.state == .failing && isCauseGone ? fixedRequest : nil
    }
    func exceptions(in look: FixDiagnosis) -> [LoggedError] {
      remedy.started.sorted().flatMap { name -> [LoggedError] in
        guard let start = look.startOfRun(of: name), let activity = look.activities[name] else {
          return []
        }
        return activity.exceptions(after: start).map(\.error)
      }
    }
    let code = EditedCode(remedy.files)
    let present = exceptions(in: fresh)
    if fixesRequest, comparison.state == .failing || !present.contains(where: code.mayHaveCaused) {
      return fixedRequest
    }
    // An error that was there before does not show that the program gets further now.
    let earlier = exceptions(in: diagnosis)
    guard !Set(present.map(\.text)).isSubset(of: earlier.map(\.text)),
      let fixed = earlier.last(where: { old in code.hasFixed(old, leaving: present) })
    else { return nil }
    return
      "The edit stays: \(fixed.text) is gone, and the next error is in code that it did not change."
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
        .notShown, ["The steps are done, but the cluster and its data have not been verified."])
    }
    guard let observation = observe(remedy) else { return nil }
    let (outcome, sentences) = (observation.outcome, observation.sentences)
    if outcome == .notRepaired { return RepairResult(.notRepaired, sentences) }
    if outcome == .notShownYet { return RepairResult(.notShown, sentences) }
    var end = RepairResult(.repaired, [line] + rest(after: remedy))
    end.otherFault = outcome == .otherFault ? sentences.first : nil
    return end
  }
}

extension Remedy {
  var repairedCause: RepairedCause {
    RepairedCause(
      id: cause, incident: incident, repairedServices: operations.map(\.service.service))
  }
}
