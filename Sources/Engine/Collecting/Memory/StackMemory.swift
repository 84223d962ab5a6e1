import Basics
import ComposeFile
import Docker
import Failures
import Findings
import Intake
import Redaction
import Rules

/// Compares a running project with its good states, and keeps the present ones once they are judged.
struct StackMemory: Sendable {
  private(set) var difference = Difference()
  /// The earlier texts of the changed files, and the hashes of the secrets that those lack.
  private(set) var formerTexts: [String] = []
  private(set) var formerSecrets: HashedSecrets?
  /// The end of each service's log.
  private(set) var logs: [String: RecentLog] = [:]
  /// The good states that had another image, and whether each of their files has been edited since.
  private(set) var formerImages: [String: GoodState] = [:]
  private(set) var editedFiles: [String: [String: Bool]] = [:]
  /// The services that have worked with their present image before another change.
  private(set) var unchangedImages: Set<String> = []
  private let packages: [String: ContainerPackages]
  private var store: MemoryStore?
  private let key: HashKey
  private var memory: ProjectMemory
  private var notes: [String] = []
  private var isWhole = false
  /// The states of the services that run with the present files, and their texts by key.
  private var present: [String: GoodState] = [:]
  private var texts: [String: SealedText] = [:]

  /// For how many seconds behaviour is compared after a change: with work seen, and without.
  private static let trialSeconds = (proven: 900.0, unproven: 86_400.0)
  /// Changed lines may wait for the next start, so git is asked for files as old as this.
  private static let gitSeconds = 7 * 86_400.0
  private static let maxChanges = 200

  init(
    _ survey: WorkspaceSurvey, _ workspace: Workspace, rules: RuleIndex? = nil,
    now: Timestamp = .systemTime
  ) {
    packages = survey.packages
    store = MemoryStore.active(survey.source.environment)
    key = store?.keyFile.key() ?? HashKey()
    memory = ProjectMemory(
      fingerprint: key.fingerprint, project: survey.containers.first?.project ?? "",
      folder: survey.folder.path)
    load(now: now)
    for service in survey.services {
      logs[service.name] = survey.container(of: service.name).map { container in
        RecentLog(survey.logs[container.id] ?? [], rules)
      }
    }
    let comparison = FileComparison(survey.project, survey.folder, key: key)
    let git = GitHistory(survey.folder, survey.source.environment)
    guard store != nil || git != nil else { return }
    var services = survey.services.compactMap { [logs] service -> PresentService? in
      guard let container = survey.container(of: service.name), let log = logs[service.name] else {
        return nil
      }
      return PresentService(
        service, container, workspace.services[service.name], survey, comparison, log: log, now: now
      )
    }
    for service in services {
      compare(service, git, comparison, now: now)
      noteFormerImage(of: service)
    }
    for (path, name) in present.values.flatMap(\.files)
    where store != nil && memory.texts[name] == nil && texts[name] == nil {
      texts[name] = comparison.sealedText(of: path)
    }
    // A part of a stack does not show whether its clients work.
    let count = survey.ports.containers.count { $0.project == memory.project }
    isWhole = count <= survey.containers.count && workspace.isAccepted != false
    if !isWhole { present = [:] }
    let names = Set(survey.project.services.map(\.name))
    memory.services = memory.services.filter { names.contains($0.key) }
    difference.changes = Array(difference.changes.prefix(Self.maxChanges))
    if !difference.changes.isEmpty {
      markOwnEdits(OwnEdits(in: survey.folder.path, environment: survey.source.environment))
      for index in services.indices { removeExpectedRejections(from: &services[index]) }
      noteSuccesses(among: services)
      for service in services { noteFormerState(of: service) }
      difference.jobs = services.filter { $0.mayBeJob(by: goodState(of: $0)) }.map(\.name)
    }
    difference.departure = departure(among: services, now: now)
    (formerTexts, formerSecrets) = (comparison.formerTexts, comparison.formerSecrets)
    for (index, change) in difference.changes.enumerated() {
      guard let undo = change.undo else { continue }
      if SealedText(undo.former).hasSeals {
        // Without an undo, nothing can write a seal into a file.
        difference.changes[index].undo = nil
      } else if workspace.isLive {
        difference.texts[change.shown.name] = comparison.text(of: change.shown.name)
      } else if change.isHidden || change.hold != nil {
        difference.changes[index].undo = nil
      }
    }
  }

  private mutating func load(now: Timestamp) {
    guard let path = store?.path(of: memory) else { return }
    switch store?.read(path) {
    case .memory(let stored) where stored.fingerprint != memory.fingerprint:
      notes = ["the key of \(path) is lost; the next known good configuration replaces that file"]
    case .memory(let stored):
      memory = stored
      memory.dropExpired(at: now)
      store?.noteUse(of: path)
    case .damaged: notes = ["\(path) is damaged; the next known good configuration replaces it"]
    case .laterVersion:
      (store, notes) = (nil, ["\(path) was written by a later version, and is not used"])
    case .missing, nil: break
    }
  }

  private mutating func compare(
    _ service: PresentService, _ git: GitHistory?, _ comparison: FileComparison, now: Timestamp
  ) {
    let (same, before) = memory.states(of: service.name, around: service.state.identity)
    var state = service.state
    state.isProven = service.showsWork(of: before)
    let isKnown = same != nil || before != nil
    if service.hasSettings, !service.hasUnreadFiles || same != nil || !isKnown && state.isProven {
      present[service.name] = state
    }
    guard isKnown else {
      var tracked = difference.comparedFiles
      difference.changes += service.changes(since: nil) { file in
        guard now.seconds(since: file.saved) < Self.gitSeconds,
          !ServiceFiles.isSourceCode(file.path), let former = git?.former(file.path)
        else { return nil }
        tracked.append(file.path)
        return former
      }
      difference.comparedFiles = tracked.distinct()
      return
    }
    difference.comparedServices.append(service.name)
    guard let before,
      same.map({ Self.isOnTrial(since: $0.firstSeen, isProven: $0.isProven, now) }) ?? true
    else { return }
    let changes = service.changes(since: before) { [memory] file in
      comparison.formerText(of: file.path, in: before, memory).map { ($0, nil) }
    }
    for var change in changes {
      change.isProven = same?.isProven ?? false
      change.shown.workedUntil = before.lastSeen
      // A service that is down now may have worked long with the change.
      let late = service.log.filter {
        $0.time.seconds(since: change.effective) > Self.trialSeconds.proven
      }
      change.shown.hasWorkedSince =
        change.isProven || state.isProven || late.contains(where: \.isSuccess)
      difference.changes.append(change)
    }
  }

  private mutating func noteFormerImage(of service: PresentService) {
    guard let good = memory.states(of: service.name, around: service.state.identity).before else {
      return
    }
    guard good.imageContent != service.state.imageContent else {
      if good.isProven { unchangedImages.insert(service.name) }
      return
    }
    formerImages[service.name] = good
    let changed = difference.changes.map(\.shown).filter { change in change.service == service.name
    }
    for file in service.files where good.files[file.path] != nil {
      // A compose file also has the settings of the other services.
      let affectsOnlyOtherServices =
        file.role == .settings && !changed.isEmpty && !changed.map(\.name).contains(file.path)
      let isEdited =
        good.files[file.path] != service.state.files[file.path] && !affectsOnlyOtherServices
      editedFiles[service.name, default: [:]][file.path] = isEdited
    }
  }

  private func goodState(of service: PresentService) -> GoodState? {
    let (same, before) = memory.states(of: service.name, around: service.state.identity)
    return same ?? before
  }

  /// Notes how well a service did before the changes: its work, its complaints and its failures.
  private mutating func noteFormerState(of service: PresentService) {
    let (same, before) = memory.states(of: service.name, around: service.state.identity)
    let own = difference.changes.indices.filter {
      difference.changes[$0].shown.service == service.name
    }
    guard let good = own.isEmpty ? same ?? before : before else { return }
    let hasWorked = good.isProven || good.hasEnded == true
    difference.provenServices =
      (difference.provenServices ?? []) + (hasWorked ? [service.name] : [])
    let usual = service.log.distinct(by: \.kind).filter { line in
      good.behaviour.hasLogged(line.kind) && line.isComplaint
    }
    difference.usualComplaints = (difference.usualComplaints ?? [:])
      .merging([service.name: usual.prefix(16).map(\.text)], uniquingKeysWith: +)
    let all = Set(difference.changes.map(\.identity))
    for index in own {
      let others = all.subtracting([difference.changes[index].identity])
      let failures = good.failures?.filter { _, changes in changes.isSubset(of: others) }
      difference.changes[index].failedBefore = failures?.keys.sorted()
    }
  }

  private mutating func markOwnEdits(_ edits: OwnEdits) {
    for (index, change) in difference.changes.enumerated() {
      difference.changes[index].isOwn = change.undo.map {
        edits.contains($0, in: change.shown.name, since: change.shown.workedUntil)
      }
    }
  }

  /// Removes the rejections that a change was meant to cause from a service's log, and records them.
  private mutating func removeExpectedRejections(from service: inout PresentService) {
    for (index, change) in difference.changes.enumerated() where change.shown.workedUntil != nil {
      guard let rejections = ExpectedRejections(of: change, in: service.log) else { continue }
      let times = Set(rejections.lines.map(\.time))
      let kinds = Set(rejections.lines.map(\.kind))
      service.log.removeAll { times.contains($0.time) && kinds.contains($0.kind) && !$0.isSuccess }
      let samples = rejections.lines.filter { $0.status == nil }.distinct(by: \.kind).prefix(16)
      difference.changes[index].shown.newStatus = rejections.status
      difference.announced = (difference.announced ?? [:]).merging(
        [service.name: samples.map(\.text)], uniquingKeysWith: +)
    }
  }

  /// Notes for each change whether the work that fails now has succeeded with it.
  private mutating func noteSuccesses(among services: [PresentService]) {
    let work = Dictionary(services.map { ($0.name, $0.failingWork(since: goodState(of: $0))) }) {
      $1
    }
    var known: [Timestamp: [String: Bool]] = [:]
    for (index, change) in difference.changes.enumerated() where change.shown.workedUntil != nil {
      difference.changes[index].succeeded = [:]
      let owner = services.first { $0.name == change.shown.service }
      guard let start = owner?.firstStart(with: change) else { continue }
      known[start] = known[start] ?? work.compactMapValues { $0.hasSucceeded(since: start) }
      // A report has seen a proven change at work, and tracebacks may have displaced those lines.
      difference.changes[index].succeeded = known[start]?.filter { name, hasSucceeded in
        hasSucceeded || !change.isProven || work[name]?.reachesBack(to: start) == true
      }
    }
  }

  private static func isOnTrial(since: Timestamp, isProven: Bool, _ now: Timestamp) -> Bool {
    now.seconds(since: since) < (isProven ? trialSeconds.proven : trialSeconds.unproven)
  }

  /// The first departure of a changed service, or else of any other.
  private mutating func departure(among services: [PresentService], now: Timestamp)
    -> Difference.Deviation?
  {
    let recent = difference.changes.filter {
      $0.shown.workedUntil != nil && $0.hold != .writtenByProgram && $0.isOwn != true
        && Self.isOnTrial(since: $0.effective, isProven: $0.shown.hasWorkedSince, now)
    }
    guard let changed = recent.map(\.shown.time).min() else { return nil }
    let running = services.filter(\.container.state.isRunning)
    let settled = (recent.map(\.effective) + running.map(\.started)).reduce(changed, max)
    var all: [Deviations] = []
    for service in running {
      let own = recent.filter { $0.shown.service == service.name }
      let (same, before) = memory.states(of: service.name, around: service.state.identity)
      guard let good = own.isEmpty ? same ?? before : before else { continue }
      // What a change does to other services must not become their usual behaviour.
      if own.isEmpty { present[service.name]?.behaviour = good.behaviour }
      let departures = Deviations(
        service: service.name, good: good, log: service.log, history: service.history, changes: own,
        changed: changed,
        settled: settled, now: now)
      all.insert(departures, at: own.isEmpty ? all.count : 0)
    }
    return all.compactMap(\.first).first
  }

  /// Stores the states of the services that work and the names of those that fail; returns notes on the store.
  func remember(_ working: [String], failing: [String], isWell: Bool) -> [String] {
    var new = memory
    for name in working {
      // Beside a fault, a changed service may be its cause.
      guard var state = present[name],
        isWell || state.isProven && memory.services[name] == nil
      else { continue }
      // The packages are read once for each image, so that may take longer than for a report.
      let same = memory.services[name]?.last { known in known.imageContent == state.imageContent }
      state.contents = same?.contents ?? (store == nil ? nil : packages[name]?.contents(within: 2))
      state.contents?.users = nil
      new.add(state, of: name)
    }
    let open = Set(difference.changes.filter { !$0.isProven }.map(\.identity))
    for name in failing where isWhole { new.addFailure(of: name, with: open) }
    guard let store, new.services != memory.services else { return notes }
    new.keepTexts(adding: texts)
    return store.write(new)
      ? notes : ["\(store.folder) cannot be written, so this state is not remembered"]
  }
}

extension Difference.Change {
  /// The same for each edit of the same former lines, wherever they are in their file.
  fileprivate var identity: UInt64 {
    let removed = shown.lines.filter { !$0.isAdded }
    return FNV.hash(
      (shown.name + (removed.isEmpty ? shown.lines : removed).map(\.text).joined()).utf8)
  }
}
