import Basics
import ComposeFile
import Docker
import Failures
import Findings
import Health
import Intake
import Platform
import Redaction
import StackModel

/// A service as it is now: the state that may be remembered, and its changes since another.
struct PresentService {
  /// An earlier text of a file, with the commit that changed it.
  typealias Former = (text: String, commit: String?)

  let container: ContainerInspection
  var log: [TailLine]
  let history: WorkHistory
  let files: [Workspace.File]
  private(set) var state: GoodState
  /// Whether the container was made from the present settings.
  let hasSettings: Bool
  private let service: ComposeService
  private let survey: WorkspaceSurvey
  private let comparison: FileComparison

  /// The engine notes a start when the program has already written.
  private static let startDelay: Int64 = 1_000_000_000

  var name: String { service.name }
  var started: Timestamp { container.state.started ?? container.created ?? state.lastSeen }
  /// Whether a mounted file was saved after the start, so that the program may not have read it.
  var hasUnreadFiles: Bool { files.contains { $0.role == .mounted && $0.saved > started } }

  init(
    _ service: ComposeService, _ container: ContainerInspection, _ known: Workspace.Service?,
    _ survey: WorkspaceSurvey, _ comparison: FileComparison, log recent: RecentLog, now: Timestamp
  ) {
    let log = recent.lines
    history = recent.history
    (self.service, self.container, self.log) = (service, container, log)
    (self.survey, self.comparison) = (survey, comparison)
    let files = ServiceFiles(of: service, in: survey.project, survey.folder)
      .remembered(in: survey.project).filter { comparison.text(of: $0.path) != nil }
    self.files = files
    let isEdited = files.contains { $0.role == .settings && $0.saved > container.created ?? now }
    hasSettings =
      !isEdited || known?.hasOtherSettings == false
      || known?.hasOtherSettings == nil
        && PendingChanges(of: container, in: survey.project)
          .changes.isEmpty
    var keys: [String: String] = [:]
    for file in files where file.role != .built || file.saved <= known?.imageTime ?? now {
      keys[file.path] = comparison.text(of: file.path).map(comparison.key.name(of:))
    }
    let content = container.manifestDigest ?? container.imageID
    let parts =
      Self.settings(of: service.name, in: comparison.written).sorted() + [content]
      + files.filter { $0.role == .mounted }.compactMap { keys[$0.path] }
    let start = container.state.started ?? now
    state = GoodState(
      identity: comparison.key.identity(of: parts.joined(separator: "\n")), files: keys,
      container: container.id,
      image: container.image, imageID: container.imageID, imageContent: content,
      mounts: container.mounts.filter(\.isWritable).map(\.identity),
      behaviour: UsualActivity(log.filter { $0.time.seconds(since: start) > -1 }, now: now),
      firstSeen: now, lastSeen: now, isProven: false, hasEnded: !container.state.isRunning)
    guard service.build == nil else { return }
    state.version =
      ImageVersion.of(container.image, labels: container.labels, variables: container.environment)
      ?? ImageReference(container.image).version
  }

  /// The resolved settings as `path=value`, with those of the networks and volumes that it names.
  private static func settings(of name: String, in project: ComposeProject) -> Set<String> {
    func flat(_ node: ComposeNode) -> [String] {
      [node.text ?? ""] + node.items.flatMap(flat)
        + node.entries.flatMap { [$0.key] + flat($0.value) }
    }
    guard let service = project[service: name] else { return [] }
    // Only a program that asks the engine reads labels.
    let readsLabels = project.services.flatMap(\.volumes).contains { $0.target.hasSuffix(".sock") }
    let own = service.settings.filter { readsLabels || !$0.path.hasPrefix("labels") }
    let volumes = project.volumes.filter { service.volumes.map(\.source).contains($0.name) }
    let networks = project.networks.filter { service.node["networks"]?[$0.name] != nil }
    return Set(
      own.map { "\($0.path)=\($0.value)" }
        + volumes.map { "volumes.\($0.name)=\(flat($0.node))" }
        + networks.map { "networks.\($0.name)=\(flat($0.node))" })
  }

  /// Whether it has done the work of a good state since its last start or edit.
  func showsWork(of good: GoodState?) -> Bool {
    // A kind of line that came only with a change may be a complaint in unknown words.
    let usual = state.behaviour.servesRequests ? state.behaviour : (good ?? state).behaviour
    let since = files.filter { $0.role == .mounted }.map(\.saved).reduce(started, max)
    let passes = container.state.health?.status == "healthy" && since == started
    return container.state.isRunning
      && (usual.isShown(by: log, history, since: since) || passes && !usual.servesRequests)
  }

  /// Whether it may be a job, whose earlier command must not run again.
  func mayBeJob(by good: GoodState?) -> Bool {
    if let hasEnded = good?.hasEnded { return hasEnded }
    return good?.isProven != true && service.declaredPorts.isEmpty && service.product?.kind == nil
      && !["always", "unless-stopped"].contains(container.restartPolicy)
  }

  /// The kind of line with which each run begins, if the engine keeps restarting the service.
  private var banner: UInt64? {
    container.restartCount > 0 ? log.first { $0.time.seconds(since: started) > -1 }?.kind : nil
  }

  func failingWork(since good: GoodState?) -> FailingWork {
    FailingWork(
      log: log, history: history, good: (good ?? state).behaviour,
      hasCrashed: !container.state.isRunning || container.restartCount > 0, banner: banner,
      now: state.lastSeen)
  }

  /// The first start with a change; nil for a file that the program may have reloaded at any time.
  func firstStart(with change: Difference.Change) -> Timestamp? {
    guard let file = files.first(where: { $0.path == change.shown.name && $0.role == .mounted })
    else { return min(started, log.first?.time ?? started) }
    guard file.saved <= started else { return nil }
    let banner = banner
    let starts = log.filter { $0.kind == banner && $0.time >= file.saved }.dropLast()
    return starts.suffix(max(0, container.restartCount)).first?.time ?? started
  }

  // MARK: Changes

  /// The changes since a good state, or without one since the texts that git has.
  func changes(since good: GoodState?, _ former: (Workspace.File) -> Former?) -> [Difference.Change]
  {
    let isNewImage = good?.imageContent != state.imageContent
    var changes = files.flatMap { file -> [Difference.Change] in
      let isTaken: Bool =
        switch file.role {
        case .settings: good.map { $0.container != container.id } ?? hasSettings
        case .built: isNewImage && state.files[file.path] != nil
        case .mounted: true
        }
      guard isTaken else { return [] }
      if let former = former(file) { return self.changes(in: file, since: former, good) }
      let isNew = file.role == .mounted && file.saved > good?.lastSeen ?? file.saved
      return isNew ? [change(file, hold: hold(file) ?? .wholeFile)] : []
    }
    guard let good else { return changes }
    for path in good.files.keys.sorted() where survey.folder.timeOfSaving(path) == nil {
      changes.append(change(.init(path: path, role: .mounted, saved: started), hold: .wholeFile))
    }
    if isNewImage, good.image == state.image, !changes.contains(where: { $0.hold == .source }) {
      let old = EngineImages.bareID(good.imageID[...]).prefix(12)
      let gone = survey.hasImage(good.imageID) ? "" : ", which is gone"
      let former = good.version == state.version ? nil : good.version
      let shown = RecentChange(
        service: name, kind: .image,
        name: "\(state.image) (before: \(former ?? String(old))\(gone))",
        time: container.created ?? started)
      var change = Difference.Change(shown, effective: shown.time)
      change.hold = !state.mounts.isEmpty ? .imageWithData : gone.isEmpty ? .sameTag : .imageGone
      changes.append(change)
    }
    return changes
  }

  private func changes(in file: Workspace.File, since former: Former, _ good: GoodState?)
    -> [Difference.Change]
  {
    guard
      let hunks = comparison.hunks(
        of: file.path, since: former.text, isSettings: file.role == .settings)
    else { return [change(file, hold: .wholeFile)] }
    let present = Self.settings(of: name, in: comparison.written)
    return hunks.compactMap { hunk in
      let settings = hunk.reverted.map { Self.settings(of: name, in: $0) }
      guard settings != present else { return nil }
      var change = change(
        file, hold: settings.map { hold(of: $0.symmetricDifference(present), good) } ?? hold(file))
      (change.shown.lines, change.shown.commit) = (hunk.lines, former.commit)
      (change.undo, change.isHidden) = (hunk.undo, hunk.isHidden)
      (change.hold, change.mistake) = (change.hold ?? hunk.hold, hunk.mistake)
      if settings?.subtracting(present).contains(where: { $0.hasPrefix("volumes") }) == true {
        change.dropsMount = good.map { !Set($0.mounts).isSubset(of: state.mounts) }
      }
      if hunk.mistake == .spelling, warns(about: change) { change.mistake = .provenSpelling }
      if let settings, hunk.mistake == nil, change.hold == nil {
        change.hold = Self.hold(
          restoring: settings.subtracting(present), over: present.subtracting(settings))
      }
      return change
    }
  }

  private func warns(about change: Difference.Change) -> Bool {
    let words = change.changedWords
    return log.contains {
      $0.time >= change.shown.time && $0.isComplaint
        && !Difference.words(in: $0.text).isDisjoint(with: words)
    }
  }

  /// A line may choose a secret or a database through a variable, which only the settings show.
  private static func hold(restoring former: Set<String>, over present: Set<String>)
    -> Difference.RevertObstacle?
  {
    let text = ChangedText(
      former: former.sorted().joined(separator: "\n"),
      present: present.sorted().joined(separator: "\n"))
    let secrets = [text.former, text.present].map { Redactor().credentials(in: $0) }
    return !secrets[0].isSubset(of: secrets[1])
      ? .secret : text.pointsToOtherData ? .otherData : nil
  }

  private func change(_ file: Workspace.File, hold: Difference.RevertObstacle?) -> Difference.Change
  {
    let created = container.created ?? started
    let start = Timestamp(nanoseconds: max(0, started.nanoseconds) - Self.startDelay)
    // A later edit of a shared file was that of another service.
    let saved = file.role == .mounted ? file.saved : min(file.saved, created)
    var change = Difference.Change(
      RecentChange(service: name, kind: .file, name: file.path, time: saved),
      effective: file.role == .mounted ? max(saved, start) : created)
    change.hold = hold
    return change
  }

  private func hold(_ file: Workspace.File) -> Difference.RevertObstacle? {
    if file.role == .built || ServiceFiles.isSourceCode(file.path) { return .source }
    let isSetting = ServiceFiles.isWrittenByHand(file.path) || !file.path.contains(".")
    let isAlone = service.volumes.contains { $0.projectSource == file.path }
    let isByUser = isSetting && (isAlone || file.saved <= started)
    return !isByUser && ServiceFiles.isWritable(file.path, in: survey.project)
      ? .writtenByProgram : nil
  }

  private func hold(of settings: Set<String>, _ good: GoodState?) -> Difference.RevertObstacle? {
    func has(_ key: String) -> Bool { settings.contains { $0.hasPrefix(key) } }
    if has("build") { return .source }
    if has("image="), !state.mounts.isEmpty { return .imageWithData }
    if has("image="), let good, !survey.hasImage(good.image) { return .imageGone }
    // Only a single file or an empty folder of this machine is known to hold no data.
    let hasNewData = state.mounts.contains { mount in
      let isHarmless =
        mount.isWithin(survey.folder.path)
        && (FileSystem.kind(of: mount) == .file
          || (try? FileSystem.names(in: mount, limit: 4))?.isEmpty == true)
      return good?.mounts.contains(mount) != true && !isHarmless
    }
    return hasNewData && has("volumes") ? .dataWritten : nil
  }
}
