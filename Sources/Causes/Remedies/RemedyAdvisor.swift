import StackModel
package import Diagnosis
import Findings

/// What repairs the causes of a diagnosis, and what to check next.
package struct Advice {
  /// The advice on one cause.
  package struct Entry {
    /// Nil if the cause has no remedy, or shares that of an earlier cause.
    package var remedy: Remedy?
    /// The service where the change is made, if the remedy shows that.
    package var service: String?
    /// A sentence on the remedy's edit, which a report shows before the facts of the cause.
    package var remark: String?
  }

  /// One for each cause of the diagnosis, in its order.
  package var entries: [Entry] = []
  package var nextCheck: NextCheck?
  /// One for each diff that could not be made.
  package var notices: [String] = []

  package var remedies: [Remedy] { entries.compactMap(\.remedy) }
}

extension Assessment {
  /// A diagnosis beside its advice; a cause is shown at the service where its remedy acts.
  package init(_ diagnosis: StackDiagnosis, _ advice: Advice) {
    self = Assessment(diagnosis)
    (remedies, nextCheck) = (advice.remedies, advice.nextCheck)
    causes = zip(diagnosis.causes, advice.entries).map { cause, entry in
      var shown = cause
      shown.service = entry.service ?? cause.service
      if let remark = entry.remark {
        shown.facts = [([remark] + cause.facts).joined(separator: " ")]
      }
      return shown
    }
  }
}

/// Writes the remedies and the next check of a diagnosis, which it leaves as it is.
package struct RemedyAdvisor {
  private let planner: RemedyPlanner?
  private let evidence: RemedyEvidence?
  private let untrusted: Set<String>
  private let permitted: (Remedy) -> Remedy

  /// - Parameters:
  ///   - planner: Nil without a compose file; no remedy then has edits.
  ///   - evidence: What shows that a remedy is a workaround, with or without files.
  ///   - untrusted: The ids of the causes whose remedies are never automatic.
  ///   - permitted: Replaces a remedy for which the evidence is not enough.
  package init(
    planner: RemedyPlanner? = nil, evidence: RemedyEvidence? = nil, untrusted: Set<String> = [],
    permitted: @escaping (Remedy) -> Remedy = { $0 }
  ) {
    (self.planner, self.untrusted, self.permitted) = (planner, untrusted, permitted)
    self.evidence = evidence
  }

  package func advice(for diagnosis: StackDiagnosis) -> Advice {
    var advice = Advice(nextCheck: Self.nextCheck(of: diagnosis))
    var written: [Remedy] = []
    for cause in diagnosis.entries {
      var entry = Advice.Entry()
      let choice = AdviceChoice(cause: cause, base: diagnosis.base, untrusted: untrusted)
      switch cause.repair {
      case nil:
        if Self.needsAdvice(cause.score, in: diagnosis, after: advice) {
          entry.remedy = choice.chosen(over: nil).remedy
        }
      case .stated(let remedy):
        entry.remedy = choice.chosen(over: remedy).remedy
      case .corrected(let correction, let service):
        var own =
          planner?.remedy(correction, of: service, for: cause.score) ?? Remedy(correction.action)
        own.cause = cause.score.id
        // The services that share a mistake share its steps too.
        let isShared = advice.remedies.contains { earlier in
          earlier.patch == own.patch && earlier.title == own.title
            && own.operations.map(\.service.service) == earlier.operations.map(\.service.service)
        }
        if !isShared || correction.otherServices.isEmpty {
          entry.remedy = choice.chosen(over: own).remedy
        }
      case .reversed(let reversals, let forward):
        entry.remedy = planner?.remedy(reversals, forward: correction(forward), for: cause.score)
      case .planned(let plan, var scored, let text):
        let own = RemedyWriter().remedy(plan, for: scored, text)
        if !cause.isServiceCertain { entry.service = Self.service(changedBy: own, of: scored) }
        // Two causes may share their steps, which are listed once.
        let unedited = choice.chosen(over: own).remedy ?? own
        // A class of failures gets its step only later, from the place of its own error.
        let isStillGeneral = scored.group == .failureClass && unedited.steps.isEmpty
        if !isStillGeneral, written.contains(where: unedited.hasSameSteps) { break }
        written.append(unedited)
        scored.service = entry.service ?? cause.score.service
        let comparison = StackComparison(of: scored, rule: cause.rule, text, planner?.evidence)
        let outcome = choice.chosen(over: own, comparison: comparison) { remedy in
          completed(remedy, for: scored, plan, after: advice.remedies)
        }
        if case .undecided(let check?) = outcome, advice.entries.isEmpty {
          advice.nextCheck = check
        }
        guard case .remedy(let result) = outcome else { break }
        // An editor may find the wrong value in another service than the one that fails.
        if let changed = result.services.first, !result.services.contains(scored.service ?? "") {
          entry.service = changed
        }
        // A class of failures has no remedy unless a rule or an editor gave it a step.
        if scored.group != .failureClass || !result.remedy.steps.isEmpty {
          entry.remedy = result.remedy
        }
        entry.remark = result.remark
        if let notice = result.notice { advice.notices.append(notice) }
      }
      entry.remedy?.incident = cause.score.incident
      if entry.remedy?.isClusterRepair == true { entry.remedy?.effect.raise(to: .movesData) }
      if let planner, let remedy = entry.remedy {
        entry.remedy = planner.judged(remedy)
      }
      // The steps for a cluster may stop any of its nodes.
      if cause.score.group != .weaviate {
        let faulty = Self.faulty(in: cause.score, entry)
        entry.remedy?.limitMemoryWarning(keeping: faulty)
      }
      advice.entries.append(entry)
    }
    return advice
  }

  /// The services that somebody would restart to end a fault; an edit says itself which it needs.
  private static func faulty(in cause: FoundCause, _ entry: Advice.Entry) -> [String] {
    let involved = cause.subjects.map(\.name) + [cause.incident, entry.service].compactMap(\.self)
    return [cause.service].compactMap(\.self)
      + (entry.remedy?.files.isEmpty == true ? involved : [])
  }

  /// Whether a cause without a remedy is accepted, or the best lead for an error that still occurs.
  private static func needsAdvice(
    _ cause: FoundCause, in diagnosis: StackDiagnosis, after advice: Advice
  ) -> Bool {
    guard cause.confidence == .possible else { return true }
    let name = cause.incident ?? cause.service
    let state = diagnosis.services.first { service in service.name == name }?.state
    let isExplained = diagnosis.causes.contains { other in
      other.confidence > .possible && other.incident == cause.incident
    }
    // A restart may bring new settings, but rarely other code or data.
    let mayBeRepaired =
      state == .recovering && ![.programBug, .databaseNotPrepared].contains(cause.failureClass)
    return !mayBeRepaired && !isExplained
      && !advice.remedies.contains { remedy in remedy.incident == cause.incident }
  }

  /// The remedy of a repair, if it corrects a mistake by an edit that `fix --apply` can make.
  private func correction(_ repair: Repair?) -> Remedy? {
    guard case .planned(let plan, let scored, let text) = repair else { return nil }
    let result = completed(
      RemedyWriter().remedy(plan, for: scored, text), for: scored, plan, after: [])
    return result.isCorrection && result.remedy.isApplicable ? result.remedy : nil
  }

  private func completed(
    _ written: Remedy, for cause: FoundCause, _ plan: Cause.RemedyPlan, after earlier: [Remedy]
  ) -> RemedyPlanner.Result {
    let remedy = permitted(written)
    var result =
      planner?.completed(remedy, for: cause, plan: plan) ?? RemedyPlanner.Result(remedy: remedy)
    if let evidence, let workaround = Workaround.of(result.remedy, for: cause, plan: plan, evidence)
    {
      workaround.mark(&result.remedy)
      result.remark = workaround.fact
    }
    // Two causes may want the same change; it is to be shown once.
    if let patch = result.remedy.patch, earlier.contains(where: { $0.patch == patch }) {
      result.remedy.referToDiffAbove()
      (result.remedy.patch, result.remedy.file, result.remedy.edits) = (nil, nil, [])
    }
    if !result.remedy.files.isEmpty { result.remedy.source = .stack }
    if untrusted.contains(cause.id) { result.remedy.isApplicable = false }
    return result
  }

  /// The service whose settings a remedy changes; of several, the root of the incident.
  private static func service(changedBy remedy: Remedy, of cause: FoundCause) -> String? {
    let changed = remedy.changes.map(\.service).filter { !$0.isEmpty }
    return changed.first { $0 == cause.incident } ?? changed.first
  }

  /// The best check whose command can be written, or else the most useful missing input.
  private static func nextCheck(of diagnosis: StackDiagnosis) -> NextCheck? {
    for candidate in diagnosis.checks {
      let command = RemedyWriter().command(
        of: candidate.check, for: candidate.score, candidate.text)
      if let command { return candidate.nextCheck(running: command) }
    }
    return diagnosis.wantedEvidence
  }
}

extension Remedy {
  fileprivate func hasSameSteps(as other: Remedy) -> Bool {
    steps == other.steps && changes == other.changes && danger == other.danger
  }
}
