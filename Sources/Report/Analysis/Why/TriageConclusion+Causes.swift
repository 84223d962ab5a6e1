import CauseSources
import ComposeFile
import Diagnosis
import Findings
import ReportModel

/// The answer to why a stack fails: its diagnosis, with the lines and places that show the causes.
struct ExplainedStack {
  var diagnosis: StackDiagnosis
  /// The decisive lines in the order of the incidents.
  var decisive: [DecisiveLine]
  /// The places in source code where errors were raised.
  let code: [CodeLocation]
  /// The findings of the stack, and those on which only a cause rests.
  var findings: [Finding]
  /// The error groups of all services.
  let errors: ErrorList
  let activity: ActivityTable
}

extension TriageConclusion {
  /// Decides why each incident happens.
  func causes(
    of stack: ExaminedStack, _ assessed: AssessedFindings, _ observed: ObservedStack,
    _ base: EvidenceBase
  ) -> ExplainedStack {
    var diagnosis = Diagnostician(stack.causes).diagnose(
      base, sources: observed.causeSources(inputs: stack.inputs), isIgnored: stack.ignored.covers,
      refined: stack.product.refined)
    diagnosis.entries = stack.product.arranged(diagnosis.entries)
    let remarks = stack.product.remarks(on: diagnosis)
    diagnosis.effects += remarks.effects
    diagnosis.caveats += remarks.caveats
    for (index, risk) in diagnosis.risks.enumerated() {
      let safer: String? = risk.command.flatMap { remarks.saferCommands[$0] }
      diagnosis.risks[index].command = remarks.riskCommands[risk.id] ?? safer ?? risk.command
    }
    diagnosis.recovered = diagnosis.recovered.map(stack.product.explained)
    diagnosis.isErrorLocated = diagnosis.incidents.contains {
      observed.decisive[$0.root].flatMap(observed.trace) != nil
    }
    var findings = assessed.all
    findings.merge(FindingSet(diagnosis.ownFindings))
    for (index, cause) in diagnosis.causes.enumerated() {
      diagnosis.entries[index].score.facts += stack.places.facts(on: cause)
      diagnosis.entries[index].score.facts += OperatingCauses(stack: observed).facts(on: cause)
    }
    diagnosis.risks += assessed.ignoredSettings
    let mounts = AddedDataMounts.risks(in: base.stack, after: observed.difference)
    diagnosis.risks.insert(contentsOf: mounts, at: 0)
    DataRisks(stack, base).add(to: &diagnosis)
    let activity = assessed.activity
    let errors = ErrorListing(
      timelines: assessed.timelines.timelines, logs: assessed.timelines.logs,
      health: assessed.health, table: activity,
      code: OwnCode(stack: observed)
    ).list
    let decisive = diagnosis.errors.map(errors.readable)
    diagnosis.unexplainedError = diagnosis.message(of: decisive.first, among: errors)
    // A line that stands for its first occurrence has the trace of that one.
    let first = diagnosis.explainedErrors + assessed.decisive.values
    let code = decisive.compactMap { line in
      observed.code(of: first.first { other in other.id == line.id } ?? line)
    }
    var explained = ExplainedStack(
      diagnosis: diagnosis, decisive: decisive, code: code,
      findings: findings.all, errors: errors, activity: activity)
    explained.addDetails(of: observed, stack.places)
    return explained
  }
}

extension ErrorList {
  /// The line with its message in place of the JSON object that holds it.
  fileprivate func readable(_ line: DecisiveLine) -> DecisiveLine {
    guard line.evidence.hasNestedJSON, let error = entries.group(of: line)?.error, error.type != nil
    else { return line }
    var result = line
    result.evidence.text = error.text
    return result
  }
}

extension StackDiagnosis {
  /// The message of the first incident's error, unless a cause says more than its class.
  fileprivate func message(of line: DecisiveLine?, among errors: ErrorList) -> String? {
    guard causes.first(where: { cause in cause.confidence > .possible })?.isLastResort ?? true,
      let line, line.service == incidents.first?.root,
      let group = errors.entries.group(of: line), !group.isWarning
    else { return nil }
    return group.error(in: line.evidence).text
  }
}
