import Basics
import ComposeFile
import Diagnosis
import Findings
import StackModel

/// One accepted cause with everything that an editor may consult.
struct RepairCase {
  let cause: FoundCause
  @Indirect private(set) var plan: Cause.RemedyPlan?
  let text: ProjectText
  let evidence: RemedyEvidence

  var project: ComposeProject { text.project }

  /// The mismatch of the stack that the cause rests on.
  var mismatch: SettingMismatch? { cause.mismatch.map { evidence.model.mismatches[$0] } }

  /// The findings that support the cause.
  var findings: [Finding] { cause.supporting.flatMap { evidence.findings.all($0) } }

  /// The services that the cause is about, the one at fault first.
  var services: [ComposeService] {
    let names = [cause.service].compactMap { $0 } + cause.subjects.map(\.name) + values("service")
    return names.distinct().compactMap { project[service: $0] }
  }

  func isOf(_ classes: FailureClass...) -> Bool {
    cause.failureClass.map(classes.contains) ?? false
  }

  /// Whether the cause, or one of its findings, has one of these ids.
  func isAbout(_ ids: String...) -> Bool {
    ([cause.id] + cause.supporting).contains(where: ids.contains)
  }

  /// The values that the cause's findings captured under these names.
  func values(_ names: String...) -> [String] {
    findings.flatMap { finding in names.flatMap { finding.values[$0] ?? [] } }
  }

  /// Whether the cause's findings name a port, as `10.0.0.3:81` names 81 but not 3.
  func names(port: Int) -> Bool {
    findings.flatMap { $0.samples.map(\.text) + $0.values.values.joined() }.contains { text in
      text.split { !$0.isNumber && $0 != "." }.contains { $0 == "\(port)" || $0 == "\(port)." }
    }
  }

  /// The lines of a service's settings that its program reads.
  func programLines(of service: ComposeService) -> [SettingLine] {
    text.lines(of: service).filter(\.isProgramSetting)
  }
}

/// A way to repair one kind of fault by editing files.
protocol Editor {
  /// The edit for a fault; nil where the fault is of another kind or the right value is not known.
  static func proposal(for fault: RepairCase) -> Proposal?
}

/// An edit that an editor has found.
struct Proposal {
  var kind: EditKind
  /// The action text of the step; it holds no secret.
  var action: String
  /// A short explanation of why the value is wrong.
  var note: String
  /// Edited files by their path in the input.
  var files: [String: [UInt8]] = [:]
  /// Compose settings that are placed after those edits.
  var changes: [SettingChange] = []
  var danger: String?
  /// What the user can do in place of the edit.
  var alternative: Remedy.Step?
  /// The step that activates the edit, in place of those that `Activation` would take.
  var activation: Remedy.Step?
  /// A step with a smaller reach, which ends the failure for now and leaves its cause.
  var workaround: Remedy.Step?
  /// Whether the steps of the cause file follow; the edit replaces only the first of them.
  var keepsLaterSteps: Bool = false

  /// Steps that follow the new containers, with the names of a step in braces.
  var followUp: (service: String, step: StepTemplate)?
}
