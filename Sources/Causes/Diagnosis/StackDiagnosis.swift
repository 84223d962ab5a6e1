package import StackModel
package import Findings
import Health

/// Why a stack fails: its causes and risks, before any remedy is written.
package struct StackDiagnosis {
  /// The evidence, with the health of the services as their symptoms show it.
  package let base: EvidenceBase
  /// The state of each service, including the faults that only a cause proves.
  package let services: [ServiceStatus]
  /// The incidents, including those that only a cause proves.
  package let incidents: [Incident]
  /// The present causes, the most probable first.
  package var entries: [DiagnosedCause] = []
  package var ruledOut: [RuledOutCause] = []
  package var risks: [Risk] = []
  /// The causes that the risks may become, each with the remedy of its file.
  package var preventions: [DiagnosedCause] = []
  package var recovered: [Incident] = []
  /// The moments of failure around deployments and first starts, which are no faults.
  package var interruptions: [Incident]
  package var effects: [Effect] = []
  package var timeline: [TimelineEntry] = []
  package var onset: Onset?
  /// The checks that could separate the causes, the most informative first.
  package var checks: [CheckCandidate] = []
  /// Whether a stack trace shows where an error arose, although no cause explains it.
  package var isErrorLocated = false
  /// The message of the first fault's error, if no cause says more.
  package var unexplainedError: String?
  /// Sentences on what could not be examined, which end the summary.
  package var caveats: [String] = []
  /// The choice of the table, which `--explain` prints.
  var choice = CauseChoice()

  init(_ base: EvidenceBase, proving faults: [Incident] = []) {
    let health = base.health.including(faults)
    (self.base, services) = (base, health.statuses)
    incidents = health.incidents.map(base.withCollections)
    interruptions = base.health.interruptions
  }

  package var causes: [FoundCause] { entries.map(\.score) }

  package var hasOpenRepair: Bool { choice.chosen.first?.ground == .openRepair }

  /// The findings on which only a cause rests.
  package var ownFindings: [Finding] {
    choice.chosen.compactMap(\.finding).filter { $0.kind != .log || !base.findings.contains($0) }
  }

  /// The errors that the causes explain.
  package var explainedErrors: [DecisiveLine] { choice.chosen.compactMap(\.error) }

  package var verdict: Assessment.Verdict { VerdictTable(self).judgement.verdict }

  /// The command that gathers the most useful missing input, while no cause explains a fault.
  package var wantedEvidence: NextCheck? {
    let verdict = verdict
    let isOpen = verdict == .unknown || verdict == .faulty && !causes.contains(where: \.isAccepted)
    return isOpen ? WantedEvidence(base: base).check : nil
  }
}

/// A cause, and how it is to be repaired.
package struct DiagnosedCause {
  package var score: FoundCause
  /// Nil unless the cause is accepted and a repair is known.
  package var repair: Repair?
  /// Whether the evidence names the service at fault, which otherwise is the likeliest one.
  package var isServiceCertain = false
  /// The rule that knows its error more exactly than the cause does.
  package var rule: RuleAdvice?
  /// Whether it normally ends by itself, as a start does.
  package var isTransient = false
}

/// What a remedy is made from.
package enum Repair {
  /// The plan of a cause file, with the score and the texts that fill its placeholders.
  case planned(Cause.RemedyPlan, FoundCause, PassageContext)
  /// The steps that follow from an observed fact, such as a container that lacks an edit.
  case stated(Remedy)
  /// A correction of the project's files, for the service that is then built or started anew.
  case corrected(FileCorrection, service: String?)
  /// The reverts in the order of their trials, and a repair that may keep the changes.
  indirect case reversed([Reversal], forward: Repair?)
}

/// The check of a cause file, before its command is written.
package struct CheckCandidate {
  package let check: Cause.Check
  /// Nil for a cause that is only a rival of the reported ones.
  package let score: FoundCause?
  /// The ids of the causes that its output separates.
  let separates: [String]
  package let text: PassageContext

  package func nextCheck(running command: String) -> NextCheck {
    NextCheck(command: command, separates: separates, why: text.filled(check.why))
  }
}

extension Assessment {
  /// A diagnosis as a report holds it, with its verdict and without remedies.
  package init(_ diagnosis: StackDiagnosis) {
    let table = VerdictTable(diagnosis)
    self.init(
      judgement: table.judgement, causes: diagnosis.causes, ruledOut: diagnosis.ruledOut,
      risks: diagnosis.risks, recovered: diagnosis.recovered,
      interruptions: diagnosis.interruptions,
      effects: diagnosis.effects + diagnosis.incidents.prefix(1).compactMap(\.slowWork),
      timeline: diagnosis.timeline, onset: diagnosis.onset, services: diagnosis.services,
      incidents: diagnosis.incidents, caveats: table.caveats,
      starts: StackStarts(diagnosis.base.health))
  }
}
