import ComposeFile
import ComposePatch
package import Diagnosis
import Findings

/// Completes the remedies of an assessment with edits, and decides which of them are automatic.
package struct RemedyPlanner {
  private let text: ProjectText
  private let evidence: RemedyEvidence
  private let plan: (String) -> Cause.RemedyPlan?

  /// The editors that take precedence over the setting changes of a cause file or finding.
  private static var preferred: [any Editor.Type] {
    [
      DollarEditor.self, LoginEditor.self, MemoryLimitEditor.self, StartOrderEditor.self,
      NetworkEditor.self, MemoryVolumeEditor.self,
    ]
  }
  /// The editors that run only if the remedy has no setting changes.
  private static var others: [any Editor.Type] {
    [
      LineEndEditor.self, HealthCheckEditor.self, BalancerCheckEditor.self, BindAddressEditor.self,
      AddressEditor.self, PublishedPortEditor.self, HiddenModulesEditor.self,
      MountSourceEditor.self, MountTargetEditor.self, LimitEditor.self, NamedLimitEditor.self,
      AllowedHostEditor.self, SpellingEditor.self,
    ]
  }

  /// `plan` gives the remedy of a cause as its file states it.
  package init(
    _ text: ProjectText, evidence: RemedyEvidence, plan: @escaping (String) -> Cause.RemedyPlan?
  ) {
    self.text = text
    self.evidence = evidence
    self.plan = plan
  }

  /// Completes all remedies, and returns a notice for each diff that could not be made.
  package func complete(_ assessment: inout Assessment) -> [String] {
    var notices: [String] = []
    var causes = assessment.causes
    for index in assessment.remedies.indices {
      var remedy = assessment.remedies[index]
      guard let causeIndex = causes.firstIndex(where: { $0.id == remedy.cause }) else { continue }
      let cause = causes.remove(at: causeIndex)
      var files: [String: [UInt8]] = [:]
      do {
        files = try edit(
          &remedy, Fault(cause: cause, plan: plan(cause.id), text: text, evidence: evidence))
      } catch {
        notices.append("no diff for \(remedy.cause): \(error)")
      }
      if files.isEmpty { remedy.replaceDiff() }
      // An editor may find the wrong value in another service than the one that fails.
      let edited = files.isEmpty ? [] : text.servicesChanged(by: files)
      let services = remedy.changes.map(\.service).filter { !$0.isEmpty } + edited
      if let changed = services.first, !services.contains(cause.service ?? ""),
        let known = assessment.causes.firstIndex(of: cause)
      {
        assessment.causes[known].service = changed
      }
      decide(&remedy, files, confidence: cause.confidence)
      // Two causes may want the same change; it is to be shown once.
      if remedy.patch != nil,
        assessment.remedies[..<index].contains(where: { $0.patch == remedy.patch })
      {
        remedy.referToDiffAbove()
        (remedy.patch, remedy.file, remedy.edits) = (nil, nil, [])
      }
      assessment.remedies[index] = remedy
    }
    return notices
  }

  // MARK: Edits

  /// Attaches the edits of a remedy and returns the edited files.
  private func edit(_ remedy: inout Remedy, _ fault: Fault) throws(ComposePatchError)
    -> [String: [UInt8]]
  {
    // The order of steps on a Weaviate cluster was proven on live servers, and stays.
    let keepsSteps =
      remedy.cause.hasPrefix("weaviate/")
      || remedy.steps.contains { $0.command?.contains("docker cp ") ?? false }
    let editors = keepsSteps ? [] : Self.preferred + (remedy.changes.isEmpty ? Self.others : [])
    for editor in editors {
      guard let proposal = editor.proposal(for: fault),
        let files = try? files(proposal.files, proposal.changes), !files.isEmpty
      else { continue }
      var step = Remedy.Step("\(proposal.action): \(Remedy.Step.diffSuffix)")
      step.withoutDiff = proposal.action
      step.operation = .edit
      remedy.title = proposal.action
      remedy.changes = proposal.changes
      let next =
        proposal.activation.map { [$0] } ?? activation.steps(for: files, rebuilt: proposal.rebuilt)
      remedy.steps = [step] + next
      if let (service, template) = proposal.followUp {
        var writer = StepWriter(StepScope(stack: evidence.stack, services: [service]))
        remedy.steps += writer.steps([template])
      }
      remedy.warn(proposal.danger.map { [$0] } ?? [])
      attach(files, note: proposal.note, to: &remedy)
      return files
    }
    let files = try files([:], remedy.changes)
    guard !files.isEmpty else { return [:] }
    if !keepsSteps, remedy.steps.allSatisfy(\.isEditOrStart) {
      let edits = remedy.steps.filter { $0.operation == .edit }
      if !edits.isEmpty { remedy.steps = edits + activation.steps(for: files, rebuilt: nil) }
    }
    attach(files, note: "", to: &remedy)
    return files
  }

  private var activation: Activation { Activation(text: text, evidence: evidence) }

  /// The files that differ after edits and setting changes; none if compose has new warnings.
  private func files(_ edited: [String: [UInt8]], _ changes: [SettingChange])
    throws(ComposePatchError) -> [String: [UInt8]]
  {
    var files = edited
    if !changes.isEmpty {
      let patch = try ComposePatch(changes, files: text.project.mainFiles) {
        edited[$0] ?? text.bytes($0)
      }
      for file in patch.files { files[file.path] = file.after }
    }
    files = files.filter { text.bytes($0.key) != $0.value }
    guard !edited.isEmpty else { return files }
    return text.project(with: files).warnings.count <= text.project(with: [:]).warnings.count
      ? files : [:]
  }

  private func attach(_ files: [String: [UInt8]], note: String, to remedy: inout Remedy) {
    var patch = ""
    for (path, after) in files.sorted(by: { $0.key < $1.key }) {
      let before = text.bytes(path) ?? []
      patch += UnifiedDiff.text(path: path, before: before, after: after)
      remedy.files.append(
        Remedy.EditedFile(path: text.projectPath(path), before: before, after: after))
      remedy.edits += Remedy.Edit.all(in: path, before: before, after: after, note: note)
    }
    remedy.patch = patch
    remedy.file = files.keys.min()
  }

  // MARK: Automatic remedies

  private func decide(_ remedy: inout Remedy, _ files: [String: [UInt8]], confidence: Confidence) {
    if files.isEmpty, remedy.steps.contains(where: { $0.operation == .edit }) { return }
    let calls = remedy.steps.flatMap(\.operation.calls)
    guard !calls.isEmpty, !remedy.cause.hasPrefix("weaviate/") else { return }
    let risk = RecreationRisk(project: text.project, evidence: evidence)
    let edited = files.isEmpty ? text.project : text.project(with: files)
    let warnings = calls.flatMap { risk.warnings(for: $0, edited: edited) }
    remedy.warn(warnings)
    guard remedy.steps.allSatisfy({ $0.operation != .manual }) else { return }
    let started = Set(calls.joined()).intersection(text.project.services.map(\.name))
    if let step = activation.startingDependents(of: started) {
      remedy.steps.insert(
        step, at: remedy.steps.lastIndex { !$0.operation.calls.isEmpty }.map { $0 + 1 } ?? 0)
    }
    remedy.isAutomatic = warnings.isEmpty && confidence >= .likely
  }
}

extension Remedy {
  fileprivate mutating func warn(_ warnings: [String]) {
    for warning in warnings where danger?.contains(warning) != true {
      danger = danger.map { warning + " " + $0 } ?? warning
    }
  }
}

extension Remedy.Step {
  /// Whether it edits files, or only starts or recreates containers.
  fileprivate var isEditOrStart: Bool {
    guard case .compose(let calls) = operation else { return operation == .edit }
    return calls.allSatisfy { $0.first == "up" || $0.first == "start" }
  }
}

extension Remedy.Operation {
  /// The arguments of each `docker compose` call.
  package var calls: [[String]] {
    if case .compose(let calls) = self { calls } else { [] }
  }
}
