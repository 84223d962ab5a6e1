import Diagnosis
import Findings
import ReportModel

/// The answer to why a stack fails: its diagnosis, with the lines and places that show the causes.
struct ExplainedStack {
  var diagnosis: StackDiagnosis
  /// The decisive lines in the order of the incidents.
  let decisive: [DecisiveLine]
  /// The places in source code where errors were raised.
  let code: [CodeLocation]
  /// The findings of the stack, and those on which only a cause rests.
  var findings: [Finding]
}

extension TriageConclusion {
  /// Decides why each incident happens: by the cause files, and then by facts that say more.
  func causes(
    of stack: ExaminedStack, _ assessed: AssessedFindings, _ observed: ObservedStack,
    _ base: EvidenceBase
  ) -> ExplainedStack {
    var diagnosis = Diagnostician(stack.causes).diagnose(base)
    stack.product.complete(&diagnosis)
    var findings = assessed.all
    findings.merge(base.unlistedFindings(of: diagnosis.causes))
    let decisive = Self.decisive(assessed, for: diagnosis, stack.model)
    diagnosis.refineCauses(by: Array(assessed.decisive.values))
    let ownCode = OwnCode(stack: observed)
    ownCode.explain(decisive, in: &diagnosis)
    var explained = ExplainedStack(
      diagnosis: diagnosis, decisive: decisive,
      code: ownCode.locations(of: decisive, diagnosis.services), findings: findings.all)
    ComposeStates(stack: observed, inputs: stack.inputs).explain(&explained)
    return explained
  }
}
