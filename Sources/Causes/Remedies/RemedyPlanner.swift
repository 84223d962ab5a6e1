import Basics
import ComposeChecks
import ComposeFile
import ComposePatch
import Diagnosis
import Findings
import StackModel

/// Completes a remedy with edits, and decides whether it is automatic.
package struct RemedyPlanner {
  let text: ProjectText
  let evidence: RemedyEvidence

  /// The editors that take precedence over the setting changes of a cause file or finding.
  private static var preferred: [any Editor.Type] {
    [
      MismatchEditor.self, NetworkEditor.self, DollarEditor.self, MemoryLimitEditor.self,
      StartOrderEditor.self, MemoryVolumeEditor.self, HostPortEditor.self,
    ]
  }
  /// The editors that run only if the remedy has no setting changes.
  private static var others: [any Editor.Type] {
    [
      UnpassedVariableEditor.self,
      LineEndEditor.self, HealthCheckEditor.self, BalancerCheckEditor.self,
      PublishedPortEditor.self, HiddenModulesEditor.self, TemporaryFolderEditor.self,
      MountSourceEditor.self, MountTargetEditor.self, LimitEditor.self, NamedLimitEditor.self,
      AllowedHostEditor.self, ForwardedHeaderEditor.self, SpellingEditor.self, PlaceEditor.self,
      DirectiveEditor.self, SemicolonEditor.self,
    ]
  }
  /// The editors that correct a mismatch or a misspelling, and so keep what the user meant.
  private static var correcting: [any Editor.Type] {
    [
      MismatchEditor.self, DollarEditor.self, LineEndEditor.self, MountSourceEditor.self,
      MountTargetEditor.self, SpellingEditor.self, PlaceEditor.self, DirectiveEditor.self,
      SemicolonEditor.self,
    ]
  }

  package init(_ text: ProjectText, evidence: RemedyEvidence) {
    self.text = text
    self.evidence = evidence
  }

  /// A whole remedy.
  struct Result {
    var remedy: Remedy
    /// The services whose settings or files it changes.
    var services: [String] = []
    /// Why its diff could not be made.
    var notice: String?
    /// What shows that it is only a workaround.
    var remark: String?
    /// Whether its edit corrects a mismatch or a misspelling.
    var isCorrection: Bool = false
  }

  /// Completes the steps that were written from the plan of a cause file.
  func completed(_ written: Remedy, for cause: FoundCause, plan: Cause.RemedyPlan) -> Result {
    var remedy = written
    var files: [String: [UInt8]] = [:]
    var notice: String?
    var isCorrection = false
    let fault = RepairCase(cause: cause, plan: plan, text: text, evidence: evidence)
    do {
      (files, isCorrection) = try edit(&remedy, fault)
    } catch {
      notice = "no diff for \(remedy.cause): \(error)"
    }
    if let file = EditReach(files, in: text).filesWithNewSecret.first {
      // Made by hand, the edit still undoes a new secret, so the advice keeps that warning.
      evidence.userChanges.judge(&remedy, for: fault, isCorrection: isCorrection)
      remedy.replaceEdit(
        copyingSecretInto: file,
        isComposeFile: text.project.files.map(text.projectPath).contains(file))
      (files, isCorrection) = ([:], false)
    } else if files.isEmpty {
      remedy.replaceDiff()
      PlaceEditor.locate(&remedy, for: fault)
      LimitEditor.pointOutSufficient(&remedy, for: fault)
    }
    let edited = files.isEmpty ? [] : text.servicesChanged(by: files)
    let services = remedy.changes.map(\.service).filter { !$0.isEmpty } + edited
    evidence.userChanges.judge(&remedy, for: fault, isCorrection: isCorrection)
    decide(&remedy, files, for: cause)
    let larger = largerMemoryLimits(after: remedy, for: cause)
    if !larger.isEmpty { remedy.trials = [remedy] + larger }
    return Result(remedy: remedy, services: services, notice: notice, isCorrection: isCorrection)
  }

  /// The remedy and its trials, each with the questions that its operations and its reach raise.
  func judged(_ planned: Remedy) -> Remedy {
    // The repair of a cluster has its own consent, and its commands guard the data.
    guard !planned.isClusterRepair else { return planned }
    let resumed = activation.resumingStack(for: planned)
    var remedy = OperationTable(evidence: evidence).judged(activation.rollingReplicas(in: resumed))
    let started = Set(remedy.operations.filter(\.starts).map(\.service.service))
    if remedy.isApplicable, started.isDisjoint(with: evidence.clusterNodes),
      let last = remedy.steps.lastIndex(where: { $0.kind == .automatic }),
      let reload = activation.reloadingProxies(of: started)
    {
      remedy.steps.insert(reload, at: last + 1)
    }
    // What a person's own edits and commands reach is not known.
    if remedy.isApplicable || !remedy.files.isEmpty {
      for concern in Reach(of: remedy, in: text, evidence).concerns { remedy.effect.add(concern) }
    }
    remedy.trials = planned.trials.map(judged)
    // No lasting repair is worth the data that it would delete.
    if remedy.isDestructive, let last = remedy.trials.last, last.effect.isWorkaround { return last }
    return remedy
  }

  /// The first trial with all trials: typing errors, the repair that keeps the changes, reverts.
  func remedy(_ reversals: [Reversal], forward: Remedy?, for cause: FoundCause) -> Remedy? {
    let back = reversals.map { trial($0, for: cause) }
    let ordered =
      back.filter { $0.effect.kind == .corrects } + [forward].compactMap { $0 }
      + back.filter { $0.effect.kind != .corrects }
    var trials = ordered.distinct { $0.files.map(\.after) }
    for index in trials.indices {
      (trials[index].cause, trials[index].incident) = (cause.id, cause.incident)
    }
    var first = trials.first
    if first?.isApplicable == true { first?.trials = trials.filter(\.isApplicable) }
    return first
  }

  private func trial(_ reversal: Reversal, for cause: FoundCause) -> Remedy {
    let places = reversal.places.listed(max: 3)
    var step = Remedy.Step(
      reversal.effect.summary.map { "Revert the change of \(places); this \($0)" }
        ?? "Correct the typo in \(places)")
    (step.kind, step.diff, step.withoutDiff) = (.edit, .below, step.task)
    var remedy = Remedy(
      cause: cause.id, title: step.task,
      steps: [step] + activation.steps(for: reversal.files, rebuilt: nil))
    (remedy.takenBack, remedy.effect) = (reversal.places, reversal.effect)
    let jobs = remedy.operations.map(\.service.service).filter(evidence.userChanges.jobs.contains)
    if let job = jobs.first {
      remedy.effect.raise(to: .irreversible)
      remedy.effect.add(OperationTable.concern(repeating: job))
    }
    attach(reversal.files, note: "", to: &remedy)
    decide(&remedy, reversal.files, for: cause)
    if reversal.isHidden {
      (remedy.patch, remedy.edits) = (nil, [])
      remedy.replaceDiff()
    }
    return remedy
  }

  // MARK: Edits

  /// Attaches the edits of a remedy and returns the edited files.
  private func edit(_ remedy: inout Remedy, _ fault: RepairCase) throws(ComposePatchError)
    -> (files: [String: [UInt8]], isCorrection: Bool)
  {
    // The order of steps on a Weaviate cluster was proven on live servers, and stays. So does a
    // step that copies data out and mounts the copy.
    let keepsSteps =
      fault.cause.group == .weaviate
      || remedy.steps.contains { $0.appliesEdits && $0.operations.contains(where: \.savesData) }
    let editors = keepsSteps ? [] : Self.preferred + (remedy.changes.isEmpty ? Self.others : [])
    for editor in editors {
      guard let proposal = editor.proposal(for: fault),
        let files = try? files(proposal.files, proposal.changes), !files.isEmpty
      else { continue }
      let later = proposal.keepsLaterSteps ? remedy.steps.dropFirst() : []
      var step = Remedy.Step(proposal.action)
      step.diff = .below
      step.withoutDiff = proposal.action
      step.kind = .edit
      remedy.title = proposal.action
      remedy.changes = proposal.changes
      if let concern = proposal.kind.concern { remedy.effect.add(concern) }
      let rebuilt = serviceToBuild(after: files, among: fault.services.map(\.name))
      let next = proposal.activation.map { [$0] } ?? activation.steps(for: files, rebuilt: rebuilt)
      remedy.steps = [proposal.alternative, step].compactMap { $0 } + next + later
      if let (service, template) = proposal.followUp {
        var writer = StepWriter(StepScope(stack: evidence.stack, services: [service]))
        remedy.steps += writer.steps([template])
      }
      // The warning of such a cause is about changing the server's password.
      let changesServer = text.servicesChanged(by: files).contains {
        evidence.stack[$0]?.dataFolder != nil
      }
      if fault.cause.failureClass == .wrongCredentials, !changesServer { remedy.caution = nil }
      if let danger = proposal.danger {
        remedy.caution = remedy.caution.map { danger + " " + $0 } ?? danger
      }
      attach(files, note: proposal.note, to: &remedy)
      if let step = proposal.workaround {
        remedy.trials = [remedy, workaround(step, inPlaceOf: remedy, for: fault.cause)]
      }
      return (files, Self.correcting.contains { $0 == editor })
    }
    remedy.changes = text.project.keepingSwap(remedy.changes)
    let files = try files([:], remedy.changes)
    guard !files.isEmpty else {
      // A repair that goes on after an interruption has made its edit already.
      if !remedy.changes.isEmpty, remedy.steps.contains(where: \.isResumable) {
        (remedy.steps, remedy.changes) = (remedy.steps.filter { $0.kind != .edit }, [])
      }
      return ([:], false)
    }
    if !keepsSteps, remedy.steps.allSatisfy(\.isEditOrStart) {
      let edits = remedy.steps.filter { $0.kind == .edit }
      if !edits.isEmpty { remedy.steps = edits + activation.steps(for: files, rebuilt: nil) }
    }
    if !remedy.steps.contains(where: \.isResumable),
      let concern = EditKind(remedy.changes, for: fault.cause).concern
    {
      remedy.effect.add(concern)
    }
    attach(files, note: "", to: &remedy)
    return (files, false)
  }

  var activation: Activation { Activation(text: text, evidence: evidence) }

  /// The files that differ after edits and setting changes; none if compose has new warnings.
  func files(_ edited: [String: [UInt8]], _ changes: [SettingChange])
    throws(ComposePatchError) -> [String: [UInt8]]
  {
    var files = edited
    if !changes.isEmpty {
      let patch = try ComposePatch(
        changes, files: text.project.mainFiles, environmentFiles: text.project.environmentFiles
      ) {
        edited[$0] ?? text.bytes($0)
      }
      for file in patch.files { files[file.path] = file.after }
    }
    files = files.filter { text.bytes($0.key) != $0.value }
    guard !edited.isEmpty else { return files }
    return text.project(with: files).warnings.count <= text.project(with: [:]).warnings.count
      ? files : [:]
  }

  func attach(_ files: [String: [UInt8]], note: String, to remedy: inout Remedy) {
    var shown: [(path: String, before: [UInt8], after: [UInt8])] = []
    for (path, after) in files.sorted(by: { $0.key < $1.key }) {
      let before = text.bytes(path) ?? []
      shown.append((text.shownPath(path), before, after))
      var file = Remedy.EditedFile(
        path: text.projectPath(path), before: before, after: after, source: path)
      file.isNew = text.bytes(path) == nil
      remedy.files.append(file)
      remedy.edits += Remedy.Edit.all(
        in: text.shownPath(path), before: before, after: after, note: note)
    }
    remedy.patch = UnifiedDiff(shown)
    remedy.file = files.keys.min().map(text.shownPath)
  }

  // MARK: Automatic remedies

  func decide(_ remedy: inout Remedy, _ files: [String: [UInt8]], for cause: FoundCause?) {
    guard !remedy.operations.isEmpty else { return }
    if !files.isEmpty, remedy.operations.contains(where: \.builds) {
      remedy.effect.requireAnswer(
        because: "it builds a new image, which may also get other edits and newer packages")
    }
    let edited = files.isEmpty ? text.project : text.project(with: files)
    let changed = files.isEmpty ? [] : text.servicesChanged(by: files)
    let isComplete = remedy.steps.allSatisfy {
      $0.kind != .manual && ($0.kind != .edit || !files.isEmpty)
    }
    // What a person edits by hand may be the image.
    let keepsImages = remedy.steps.allSatisfy { $0.command != nil || $0.kind != .manual }
    remedy.steps = remedy.steps.map { step in
      var step = step.kind == .automatic ? activation.includingSharers(step) : step
      for (index, operation) in step.operations.enumerated() {
        let name = operation.service.service
        if operation.action == .update, changed.contains(name) {
          step.operations[index].action = .recreate(.named)
        } else if case .recreate(.named, let isForced) = operation.action, keepsImages,
          step.kind == .automatic, hasSameImage(name, in: edited)
        {
          step.operations[index].action = .recreate(.same, isForced: isForced)
        } else if operation.action == .recreate(.named), !keepsImages,
          edited[service: name]?.mountsConfiguration == true
        {
          // Compose does not notice an edit that the person makes in a mounted file.
          step.operations[index].action = .recreate(.named, isForced: true)
        }
      }
      if step.kind == .automatic {
        step.command = ContainerOperation.command(of: step.operations)
      }
      return step
    }
    let started = Set(remedy.operations.filter(\.starts).map(\.service.service))
    if isComplete, let step = activation.startingDependents(of: started) {
      let last = remedy.steps.lastIndex { $0.kind == .automatic }
      remedy.steps.insert(step, at: last.map { $0 + 1 } ?? 0)
    }
    remedy.obstacles = RecreationRisk(project: text.project, evidence: evidence)
      .obstacles(to: remedy.operations, edited: edited)
    // The version that a program names as that of its data is safe, though it may be older.
    remedy.obstacles.removeAll {
      $0.kind == .olderImage && cause?.failureClass == .dataVersion && cause?.group != .weaviate
        && !hasSameImage($0.service, in: edited)
    }
    remedy.isApplicable =
      isComplete && cause?.confidence != .possible
      && remedy.effect.kind != .irreversible
      && !remedy.operations.contains { [.stop, .recreate(.newest)].contains($0.action) }
  }

  /// Whether a service has a container, or may have one, and the edits leave its image alone.
  private func hasSameImage(_ name: String, in edited: ComposeProject) -> Bool {
    let (before, after) = (text.project[service: name], edited[service: name])
    return before?.image?.value == after?.image?.value
      && before?.platform?.value == after?.platform?.value
      && (evidence.containers.isEmpty || !evidence.containers(of: name).isEmpty)
  }
}

extension Remedy {
  /// Leaves the edit to a person, with a way that keeps the secret in one place.
  fileprivate mutating func replaceEdit(copyingSecretInto file: String, isComposeFile: Bool) {
    let place = edits.first { $0.file.hasSuffix(file) }.map { "\(file):\($0.line)" } ?? file
    let way =
      isComposeFile
      ? "write ${NAME} at \(place) and for the server"
      : "pass ${NAME} to both services, in place of the value at \(place)"
    let task = "\(title): move it to a variable NAME in .env, outside of git, and \(way)"
    let why =
      "No secret is copied into \(file), which others may read or commit. A URL needs it percent-encoded."
    steps = steps.map { $0.kind == .edit ? Step(task, why: why) : $0 }
    title = task
    (changes, files, edits) = ([], [], [])
    (patch, self.file) = (nil, nil)
  }
}

extension Remedy.Step {
  /// Whether it edits files, or only starts or recreates containers.
  fileprivate var isEditOrStart: Bool {
    kind == .edit
      || kind == .automatic && operations.allSatisfy { $0.starts && $0.action != .restart }
  }
}
