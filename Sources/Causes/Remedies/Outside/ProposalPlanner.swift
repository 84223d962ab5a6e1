package import Basics
import ComposeFile
package import Diagnosis
import Findings
package import StackModel

/// Makes a remedy of files that somebody else has edited.
///
/// Its operations, its reach and its questions follow from the difference alone.
package struct ProposalPlanner {
  private let rules: RemedyPlanner
  private let assessment: Assessment

  private var evidence: RemedyEvidence { rules.evidence }

  package init(_ rules: RemedyPlanner, assessment: Assessment) {
    self.rules = rules
    self.assessment = assessment
  }

  /// A file of the input, by its path from the project's folder.
  package func file(_ path: String) -> [UInt8]? { rules.text.bytes(rules.text.inputPath(path)) }

  /// The stack as some edits leave it.
  package func stack(after edited: [Remedy.EditedFile]) -> Stack {
    var files: [String: [UInt8]] = [:]
    for file in edited { files[rules.text.inputPath(file.path)] = file.after }
    return rules.text.stack(with: files)
  }

  /// The remedy, without operations if no service gets the edits.
  ///
  /// `readFile` gives the project's other files, of which an edit may name one for the first time.
  package func remedy(
    editing edited: [Remedy.EditedFile], by author: Remedy.Author,
    readFile: @escaping (String) -> [UInt8]?
  ) throws(PlainError) -> Remedy {
    let text = rules.text.including(edited, readFile: readFile)
    let planner = RemedyPlanner(text, evidence: evidence)
    var files: [String: [UInt8]] = [:]
    for file in edited { files[text.inputPath(file.path)] = file.after }
    let change = ProjectChange(files, in: text)
    if change.after.services.isEmpty, files.keys.contains(where: text.project.mainFiles.contains) {
      let problem = change.after.project.warnings.first.map { warning in ": \(warning)" }
      throw PlainError("the compose file cannot be read after the diff\(problem ?? "")")
    }

    var edit = Remedy.Step("Edit \(edited.map(\.path).listed(max: 4))")
    edit.kind = .edit
    var remedy = Remedy(cause: "", title: edit.task, steps: [edit] + steps(after: change, planner))
    remedy.author = author
    remedy.incident = incident(reachedBy: remedy)
    remedy.cause = assessment.causes.first { cause in cause.incident == remedy.incident }?.id ?? ""
    planner.attach(files, note: "", to: &remedy)
    remedy.files = edited.map { file in
      var located = file
      located.source = text.inputPath(file.path)
      return located
    }
    planner.decide(&remedy, files, for: nil)
    remedy.effect = effect(of: change, by: author)
    guard remedy.effect.kind != .irreversible else {
      remedy.isApplicable = false
      return remedy
    }
    remedy = planner.judged(remedy)
    remedy.obstacles += SiteObstacles(stack: evidence.stack, model: change.before).obstacles(
      to: remedy)
    return remedy
  }

  private func incident(reachedBy remedy: Remedy) -> String? {
    let operated = remedy.operations.map(\.service.service)
    let own = assessment.incidents.first { incident in !incident.services.isDisjoint(with: operated)
    }
    return (own ?? assessment.incidents.first)?.root
  }

  private func effect(of change: ProjectChange, by author: Remedy.Author) -> RemedyEffect {
    var effect = RemedyEffect()
    // The user has written or read a patch.
    if author != .patch {
      effect.requireAnswer(because: "a model wrote the diff, and a log line may have misled it")
    }
    let lasting = LastingChanges(
      change: change, clusterNodes: evidence.clusterNodes, assessment: assessment)
    for sentence in lasting.sentences {
      effect.add(RemedyEffect.Concern(sentence, kind: .irreversible))
    }
    var sentences = HiddenFailures(change: change).sentences
    sentences += StoreChanges(change: change).replacements
    effect.isWorkaround = !sentences.isEmpty
    if effect.kind != .irreversible { sentences += lasting.doubts }
    sentences += StoreChanges(change: change).droppedSettings
    sentences += SettingDangers(change: change).sentences
    sentences += TextDangers(change: change).sentences
    sentences += builds(after: change).later.map { name in
      "\(name) does not fail, and gets the edit at its next build."
    }
    for sentence in sentences { effect.add(RemedyEffect.Concern(sentence)) }
    return effect
  }

  // MARK: Operations

  /// The services that Compose starts with the user's profiles.
  private func activeServices(of change: ProjectChange) -> [ServiceChange] {
    let profiles = evidence.planned?.profiles ?? []
    return change.services.filter { service in
      guard let own = service.new?.profiles.map(\.value) else { return false }
      return own.isEmpty || own.contains(where: profiles.contains)
        || !evidence.containers(of: service.name).isEmpty
    }
  }

  /// Of the services whose image gets the edit, those that work are spared if one fails.
  private func builds(after change: ProjectChange) -> (now: [String], later: [String]) {
    let all = activeServices(of: change).filter(change.needsBuild)
    let needed = all.filter { service in
      evidence.planned != nil || evidence.standing(of: service.name).mayChange
        || !service.keys.isEmpty
    }
    let now = (needed.isEmpty ? all : needed).map(\.name)
    return (now, all.map(\.name).filter { name in !now.contains(name) })
  }

  private func steps(after change: ProjectChange, _ planner: RemedyPlanner) -> [Remedy.Step] {
    guard !evidence.hasNamesake else { return [] }
    let active = activeServices(of: change)
    let built = builds(after: change).now
    guard evidence.planned == nil else {
      return step("Build", .build, built) + step("Start", .create, active.map(\.name))
    }
    let added = active.filter { service in service.old == nil }.map(\.name)
    let rebuilt = built.filter { name in !added.contains(name) }
    return step("Start", .create, added)
      + planner.activation.steps(for: change.files, building: rebuilt)
  }

  private func step(_ verb: String, _ action: ContainerOperation.Action, _ names: [String])
    -> [Remedy.Step]
  {
    let operations = names.map { name in
      var operation = evidence.stack.operation(action, on: name)
      operation.invocation = evidence.planned ?? evidence.stack.invocation(of: evidence.stack[name])
      return operation
    }
    return names.isEmpty
      ? [] : [Remedy.Step("\(verb) \(names.listed(max: 8))", operations: operations)]
  }
}
