import Diagnosis
import Findings
package import ReportModel

/// The differences between two analysed bundles, which show whether a fix helped.
///
/// A finding counts as gone only if the second bundle could have shown it; `caveats` lists the
/// gaps.
package struct ReportComparison: Sendable {
  /// The overall result.
  enum Outcome: String, Sendable {
    /// Broken before, not broken after.
    case fixed
    /// Broken before; after, nothing is seen, but the evidence is less than before.
    case notShown = "not-shown"
    /// Fewer of the same causes.
    case better
    /// The same causes.
    case unchanged
    /// Other causes than before.
    case changed
    /// The same causes and more.
    case worse
    /// Not broken before, broken after.
    case broke
    /// Not broken before and after.
    case clean
  }

  /// A cause in at least one of the two.
  struct Cause: Sendable {
    var id: String
    var title: String
    var before: FoundCause?
    var after: FoundCause?
  }

  /// An observation that is not the same in both.
  struct Observation: Sendable {
    var id: String
    var title: String
    var before: FindingGroup?
    var after: FindingGroup?
    /// Why its absence from the second bundle is not conclusive; nil if it is.
    var reservation: String?

    var severity: Severity {
      max(before?.severity ?? .neutral, after?.severity ?? .neutral)
    }
  }

  /// A setting that is not the same in both; nil where it is not set.
  struct Setting: Sendable {
    var service: String
    var path: String
    var before: String?
    var after: String?
    var origin: String
    /// Whether containers run with it; otherwise a compose file states it.
    var isRunning: Bool
  }

  let before: ComparedRun
  let after: ComparedRun
  let outcome: Outcome
  let causes: [Cause]
  /// New, gone and changed observations, by descending severity.
  let observations: [Observation]
  let settings: [Setting]
  /// The mounted files that differ, each with a unified diff to read.
  let files: [(path: String, diff: String)]
  /// What has changed among values that the bundles hide.
  let secrets: [String]
  /// The gaps in evidence that limit the comparison.
  let caveats: [String]

  package init(before: ComparedRun, after: ComparedRun) {
    self.before = before
    self.after = after
    causes = Self.causes(before.report.assessment.causes, after.report.assessment.causes)
    let gaps = EvidenceCaveats(before: before, after: after)
    let (old, new) = (HiddenValues(before), HiddenValues(after))
    let hidden =
      "Bundles hide secrets, so a secret that was changed everywhere does not show as a change."
    caveats = gaps.texts + (old.isEmpty || new.isEmpty ? [] : [hidden])
    secrets = old.changes(to: new)
    files = SettingChanges.files(old.masked.files, new.masked.files)
    observations = ObservationChanges(before: before, after: after).all
    settings = SettingChanges.between(old.masked, new.masked)
    outcome = Self.outcome(
      before.report.assessment, after.report.assessment, causes, lostEvidence: gaps.isLess)
  }

  private static func causes(_ old: [FoundCause], _ new: [FoundCause]) -> [Cause] {
    let kept = old.map { cause in
      Cause(
        id: cause.id, title: cause.title, before: cause, after: new.first { $0.id == cause.id })
    }
    let known = Set(old.map(\.id))
    let added = new.filter { !known.contains($0.id) }.map { cause in
      Cause(id: cause.id, title: cause.title, before: nil, after: cause)
    }
    return kept + added
  }

  private static func outcome(
    _ old: Assessment, _ new: Assessment, _ causes: [Cause], lostEvidence: Bool
  ) -> Outcome {
    switch (isBroken(old), isBroken(new)) {
    case (false, false): return .clean
    case (false, true): return .broke
    case (true, false): return lostEvidence ? .notShown : .fixed
    case (true, true):
      let isNew = causes.contains { $0.before == nil }
      let isGone = causes.contains { $0.after == nil }
      let stays = causes.contains { $0.before != nil && $0.after != nil }
      if isNew, isGone || !stays { return .changed }
      if isNew { return .worse }
      return isGone ? (stays ? .better : .changed) : .unchanged
    }
  }

  /// Whether something is broken or unexplained at the end of the evidence.
  private static func isBroken(_ assessment: Assessment) -> Bool {
    assessment.verdict == .faulty || assessment.verdict == .unknown && !assessment.isWorking
  }
}

extension ReportComparison.Outcome {
  /// The outcome as a sentence.
  var sentence: String {
    switch self {
    case .fixed: "What was broken before is not broken any more."
    case .notShown: "Nothing is broken in AFTER, but AFTER contains less evidence than BEFORE."
    case .better: "Part of what was broken is gone; the rest is still there."
    case .unchanged: "The same faults remain."
    case .changed: "Something is still broken, and it is not the same as before."
    case .worse: "The earlier faults remain, and there are new ones."
    case .broke: "Nothing was broken before; now something is."
    case .clean: "Nothing is broken, before and after."
    }
  }
}
