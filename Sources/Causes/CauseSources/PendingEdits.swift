import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Interpretation
import Redaction
import Remedies
import StackModel

/// Finds the edits of settings and source files that a service's container has not got yet.
struct PendingEdits: CauseSource {
  private let stack: ObservedStack
  private let project: ComposeProject
  private let service: ComposeService
  private let container: ContainerInspection
  private let known: Workspace.Service?
  /// The settings in which the container differs from the files.
  private var changes: [PendingChanges.Change] = []
  /// The files of the build that were saved after the container's image was built.
  private var newerSources: [String] = []

  private var name: String { service.name }

  /// Nil unless the service has a container that was made from the files.
  init?(of service: ComposeService, in project: ComposeProject, _ stack: ObservedStack) {
    guard let container = stack.container(of: service.name),
      stack.wasCreatedFromTheseFiles(container)
    else {
      return nil
    }
    (self.stack, self.service, self.container, self.project) = (stack, service, container, project)
    known = stack.workspace?.services[service.name]
    if service.node["develop"] == nil, let known, let built = known.imageTime {
      newerSources = known.files.filter { $0.role == .built && $0.saved > built }.map(\.path)
    }
    guard known == nil || isEdited else { return }
    // The shell that started the container may have set what the files leave open.
    let open = service.settings.filter { $0.written != nil }.filter { setting in
      let uses = service[environment: String(setting.path.trimmingPrefix("environment."))]?
        .variables
      return !(uses ?? project.variables.filter { $0.origin == setting.origin }).allSatisfy {
        if case .set = $0.outcome { true } else { false }
      }
    }
    let unknown = open.map(\.path) + service.unsetPassThroughs.map { "environment." + $0.value }
    changes = PendingChanges(of: container, in: project).changes.filter { change in
      !unknown.contains { $0 == Self.path(change) || $0.hasPrefix(Self.path(change) + ".") }
    }
  }

  /// Whether a settings file was saved after the container was made, and compose sees a difference.
  private var isEdited: Bool {
    guard let known, let created = container.created else { return false }
    return known.hasOtherSettings != false
      && known.files.contains { $0.role == .settings && $0.saved > created }
  }

  func candidates(for error: IncidentError) -> [Candidate] {
    guard error.concerns(name) else { return [] }
    var edit = changes.first { change in concerns(change, error) }.map(notRecreated)
    edit?.cause.failureClass = error.failureClass ?? error.line?.failureClass
    guard error.root == name, error.service == name else { return [edit].compactMap(\.self) }
    return [edit, unread(named: error.line), oldImage(explaining: error)].compactMap(\.self)
  }

  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    guard var image = oldImage else { return [settingsRisk].compactMap(\.self) }
    let ifFailed =
      newerSources.isEmpty || stack.evidence.failedBuild != nil
      ? "" : " If its build fails, pipe docker compose build 2>&1 into logtriage."
    image.risk = image.remedy.map {
      risk(image.cause.id, image.cause.title + "." + ifFailed, endedBy: $0)
    }
    return [settingsRisk, image].compactMap(\.self)
  }

  private var settingsRisk: Candidate? {
    guard isEdited, !changes.isEmpty || known?.hasOtherSettings == true else { return nil }
    let list = changes.isEmpty ? "its settings" : changes.map(\.setting).listed(max: 3)
    let renewal = stack.advice.renew(container, in: project)
    let older = renewal.obstacles.first { $0.kind == .olderImage }
    let text =
      "\(name) was not recreated after your edit of \(list)"
      + (older.map { ". \($0.warning)" } ?? "; a restart does not apply it.")
    var candidate = Candidate(risk: .notRecreated, of: name, text)
    candidate.risk = risk(candidate.cause.id, text, endedBy: renewal)
    return candidate
  }

  private var oldImage: Candidate? {
    guard !newerSources.isEmpty || known?.hasNewerImage == true && service.build != nil else {
      return nil
    }
    let what = newerSources.isEmpty ? "image" : newerSources.listed(max: 2)
    var candidate = Candidate(.imageOutdated, "\(name) still runs the old \(what)", service: name)
    candidate.cause.facts = [
      newerSources.isEmpty
        ? "The image was built again after the container was created."
        : "The image was built before that file was saved, and neither restart nor up builds it again."
    ]
    candidate.advise(stack.advice.renew(container, in: project, image: .built))
    return candidate
  }

  private func oldImage(explaining error: IncidentError) -> Candidate? {
    guard var candidate = oldImage else { return nil }
    let isRaised = error.line.flatMap(stack.code)?.isEditedSince == true
    let failureClass = error.failureClass ?? (isRaised ? .programBug : error.line?.failureClass)
    let isLinked =
      failureClass?.mayLieInSource != false && (isRaised || leadsToBuild(error.line, failureClass))
    guard isLinked || isRaised && isNoLongerRead(error) else { return nil }
    candidate.link = isRaised || failureClass != nil ? .named : .known
    candidate.cause.failureClass = failureClass
    return candidate
  }

  /// Whether an error leads to what the container lacks: by its class, a frame or a file's name.
  private func leadsToBuild(_ line: DecisiveLine?, _ failureClass: FailureClass?) -> Bool {
    // Any file of a build may bring a missing module, program or file.
    if let failureClass, failureClass != .programBug { return true }
    guard let line, line.service == name else { return false }
    guard !newerSources.isEmpty else {
      return failureClass != nil || !container.state.isRunning || container.state.isRestarting
    }
    let frames = stack.trace(of: line)?.frames ?? []
    let ofFrames = (known?.sources ?? []).filter { source in
      frames.contains { frame in frame.path == source.path }
    }
    let reached = ofFrames.map(\.file.path)
    let named = Self.words(line.evidence.text)
    return newerSources.contains { path in
      reached.contains(path) || named.contains(path.lastPathPart ?? path)
    }
  }

  /// Whether the line that missed a setting is still in its place, and now asks for another one.
  private func isNoLongerRead(_ error: IncidentError) -> Bool {
    guard error.failureClass == .settingMissing, let code = error.line.flatMap(stack.code),
      let old = code.text,
      let new = known?.sources.first(where: { source in
        source.path == code.path && source.line == code.line
      })?.text
    else { return false }
    let gone = Self.words(of: old, notIn: new)
    return gone.count < Self.words(old).count
      && gone.contains(where: Self.words(code.error).contains)
      && Self.words(of: new, notIn: old).contains { word in container.variable(word) != nil }
  }

  /// A mounted file that the error names, and that was saved after the last failure.
  private func unread(named line: DecisiveLine?) -> Candidate? {
    guard let failed = stack.lastError(of: name), let started = container.state.started,
      line.flatMap(stack.code)?.isEditedSince != true
    else { return nil }
    let paths = (line?.evidence.text ?? "").split { " \"':,()".contains($0) }
    let named = paths.compactMap { service.projectFile(mountedAt: String($0)) }
    let saved = known?.files.first { named.contains($0.path) && $0.saved > max(failed, started) }
    guard let saved else { return nil }
    return Candidate(
      risk: .notRecreated, of: name,
      "\(saved.path) was saved after that error, and \(name) has not started since.",
      command: stack.advice.compose(["restart", "--no-deps", name]))
  }

  /// Whether the failure names the old value or the setting, or is of the setting's kind.
  private func concerns(_ change: PendingChanges.Change, _ error: IncidentError) -> Bool {
    let text = ([error.line?.evidence.text ?? "", container.state.error] + error.objects)
      .joined(separator: " ")
    let words = Set(Self.words(text))
    let gone = Self.words(of: change.old ?? "", notIn: change.new ?? "")
    let classes = [error.failureClass, error.line?.failureClass]
    let isVariable = change.path.hasPrefix("environment.")
    if isVariable, words.contains(change.setting) { return true }
    if gone.contains(where: { $0.count > 1 && words.contains($0) }) {
      return true
    }
    guard isVariable else {
      return ["command", "entrypoint"].contains(change.setting)
        && classes.contains(.startCommandBroken)
    }
    // A server keeps the password of its first start, so a new container would not help.
    return classes.contains(.wrongCredentials) && stack.known[name]?.dataFolder == nil
      && Self.shown(change) == nil
  }

  private func notRecreated(_ change: PendingChanges.Change) -> Candidate {
    let title =
      change.old == nil
      ? "\(name) was created without the new \(change.setting)"
      : "\(name) still has the old \(change.setting)"
    var candidate = Candidate(.notRecreated, title, link: .named, service: name)
    let path = Self.path(change)
    let setting = service.settings.first { $0.path == path || $0.path.hasPrefix(path + ".") }
    let uses = service[environment: change.setting]?.variables ?? []
    let origins = uses.compactMap { if case .set(let origin) = $0.outcome { origin } else { nil } }
    if let origin = origins.count == 1 ? origins.first : setting?.origin, origin.line > 0 {
      let shown = Self.shown(change)
      let note = change.old == nil ? "lacks this" : "has \(shown?.old ?? "another value")"
      candidate.mark(
        shown?.new ?? "", in: stack.line(at: origin), "the container \(note)")
    }
    candidate.advise(stack.advice.renew(container, in: project, intended: change))
    if candidate.remedy?.isApplicable == true, !keepsTarget(change) {
      candidate.remedy?.effect.add(.init("The new \(change.setting) may not be meant to run yet."))
    }
    return candidate
  }

  /// Whether an edit only adds a value, or corrects a secret, a spelling or the name of a service.
  private func keepsTarget(_ change: PendingChanges.Change) -> Bool {
    guard change.old?.isEmpty == false, let (old, new) = Self.shown(change) else { return true }
    let isPortOfServer = stack.model.servers(of: name).compactMap(stack.model.service(named:))
      .contains { server in Int(new).map(stack.model.ports(of: server).contains) == true }
    return Spelling.isTypingError(old, for: new) || isPortOfServer
      || stack.model.service(named: old) == nil && stack.model.service(named: new) != nil
  }

  /// A risk with the command of a new container, or else with what that would lose.
  private func risk(_ id: String, _ text: String, endedBy renewal: Remedy) -> Risk {
    var losses = renewal.obstacles.filter { obstacle in obstacle.kind == .unsavedData }.map(
      \.warning)
    if !changes.isEmpty, let path = PendingChanges(of: container, in: project).dataLeftBehind {
      // The other warnings are about the new path, which has no data yet.
      if service.dataPath ?? path != path, service.dataMount == nil { losses = [] }
      losses.append(
        "A new container would start without the data that \(name) has in \(path) now. Undo that "
          + "edit, or move the data first.")
    } else if changes.contains(where: \.replacesVolume) {
      losses.append("A new container does not get the files that \(name) has at that mount now.")
    }
    let isSafe = losses.isEmpty && !renewal.isDestructive
    var risk = Risk(
      pending: id, ([text] + losses.prefix(1)).joined(separator: " "),
      command: isSafe ? renewal.steps.first?.command : nil)
    risk.recreatedService = name
    return risk
  }

  /// The path of a change among the resolved settings, which number the mounts.
  private static func path(_ change: PendingChanges.Change) -> String {
    change.path.hasPrefix("volumes.") ? "volumes" : change.path
  }

  /// The parts in which the two values differ; nil if they differ only in a secret.
  private static func shown(_ change: PendingChanges.Change) -> (old: String, new: String)? {
    var redactor = Redactor(isNumbered: false)
    let mark = change.setting + "="
    let values = [change.old, change.new].map { value in
      String(redactor.redact(mark + (value ?? "")).trimmingPrefix(mark))
    }
    guard values[0] != values[1], !values[0].hasPrefix("<") else { return nil }
    let gone = words(of: values[0], notIn: values[1])
    let added = words(of: values[1], notIn: values[0])
    if gone.count == 1, added.count == 1 { return (gone[0], added[0]) }
    return (values[0].count > 60 || values[0].isEmpty ? "another value" : values[0], values[1])
  }

  /// The words that one text has more often: in `postgres://postgres/shop` the host repeats the scheme.
  private static func words(of text: String, notIn other: String) -> [String] {
    var counts = Dictionary(words(other).map { ($0, 1) }, uniquingKeysWith: +)
    return words(text).filter { word in
      counts[word, default: 0] -= 1
      return counts[word, default: 0] < 0
    }
  }

  private static func words(_ text: String) -> [String] {
    text.split { !$0.isLetter && !$0.isNumber && !"_-.".contains($0) }
      .map { String($0.trimming { $0 == "." }) }
  }
}
