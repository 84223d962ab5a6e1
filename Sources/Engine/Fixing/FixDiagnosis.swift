package import Analysis
package import Basics
import Collecting
package import Diagnosis
package import Docker
package import Findings
import Intake
package import Redaction
import Remedies
import ReportModel
package import StackModel

/// One analysis, as `fix` needs it.
package struct FixDiagnosis {
  /// The assessment with its secrets, for the files and the commands.
  @Indirect package var assessment: Assessment
  /// The same without secrets, for the screen.
  @Indirect package var shown: Assessment
  package var redactor: Redactor
  /// The containers of a running stack; none for saved input.
  package var containers: [ContainerInspection] = []
  /// How compose would start the project, which counts where it has no container.
  package var planned: ComposeInvocation?
  package var problems: [String] = []
  /// The changes that the report shows.
  package var changes: [RecentChange] = []
  var checks: [ContainerCheck] = []
  /// When each service last wrote to its log, unless that line reports trouble.
  var lastRecords: [String: Timestamp] = [:]
  var requests: [RecentRequest] = []
  var activities: [String: Activity] = [:]
  /// The project files of each service that were saved last.
  var savedFiles: [String: [Workspace.File]] = [:]
  /// The options of `fix` that a script repeats for its own check.
  package var options: [String] = []
  /// A note on an earlier repair that has not ended.
  package var unfinished: String?
  /// The script of an unfinished repair or restore.
  package var wayBack: WayBack?
  /// What `x-logtriage` and a sender's rules have done to the result.
  var disclosures: [String] = []

  /// The causes whose steps come from a `.logtriage` folder.
  package var untrusted: Set<String> = []
  /// The kinds of obstacles that the user has accepted.
  package var accepted: Set<Remedy.Obstacle.Kind> = []
  package var consent: Consent = .given([])

  /// The project's settings files by their paths, from which an edit may copy a hidden value.
  var projectFiles: [String: [UInt8]] = [:]
  var redacts = true
  /// The whole analysis, from which a model is briefed and an outside diff is planned.
  @Indirect var reading: BundleReading?
  /// Whether the edited files are on this machine, although no container is known.
  var hasLocalFiles = false

  package var isBroken: Bool { assessment.isBroken }

  /// The services that publish a TCP port and were seen without any listening socket.
  package var notListening: Set<String> {
    let silent = Set(checks.filter { $0.listeners?.isEmpty == true }.map(\.container))
    return Set(
      containers.filter { container in
        silent.contains(container.name) && container.publishesTCP
      }.map(\.service))
  }

  /// The services that run without a crash, and have not passed their first check or opened their port.
  package var starting: Set<String> {
    let checked = containers.filter { $0.state.health?.status == "starting" }.map(\.service)
    return notListening.union(checked).intersection(running).filter { name in
      !failsInPresentRun(name)
    }
  }

  /// The services whose containers run, and not merely between two crashes.
  package var running: Set<String> {
    let byService = Dictionary(grouping: containers, by: \.service)
    return Set(
      byService.filter { _, own in
        own.allSatisfy { container in
          let uptime = checks.first { $0.container == container.name }?.uptimeSeconds ?? 0
          return container.state.status == "running"
            && (container.restartCount == 0 || uptime >= Self.steadySeconds)
        }
      }.keys)
  }

  /// The services with a container that has ended and does not run again yet, apart from finished jobs.
  package var crashed: Set<String> {
    let ended = containers.filter { container in
      !container.isOneOff && container.state.status != "running"
        && (container.state.exitCode != 0 || status(of: container.service)?.state != .completed)
    }
    return Set(ended.map(\.service))
  }

  /// The services that fail, or wait for one that does.
  package var troubled: Set<String> {
    services { ![.healthy, .recovered, .completed].contains($0.state) }
  }

  /// The uptime after which a container that has been restarted counts as running.
  static let steadySeconds: Int = 60

  /// The indices of the remedies that repair the first cause of an incident.
  ///
  /// A further cause may be a symptom of the first, so only a fresh diagnosis can tell.
  package var leadingRemedies: [Int] {
    assessment.remedies.indices.distinct { assessment.remedies[$0].incident }
  }

  /// The obstacles to a remedy that the user has not accepted, without secrets.
  package func obstacles(toRemedy index: Int) -> [Remedy.Obstacle] {
    shown.remedies[index].obstacles.filter { !accepted.contains($0.kind) }
  }

  /// What to decide about the obstacles to a remedy, and the command that goes on; empty without any.
  package func wayOn(toRemedy index: Int, by command: String) -> [String] {
    let kinds = obstacles(toRemedy: index).map(\.kind).distinct()
    if kinds.contains(.site) { return [Remedy.Obstacle.Kind.site.decision + "."] }
    let options = Set(accepted.union(kinds).map(\.option)).subtracting([""]).sorted()
    let line = (["To continue:", command] + options).joined(separator: " ")
    return kinds.isEmpty ? [] : kinds.map { $0.decision + "." } + [line]
  }

  /// Whether a remedy ends a risk to data, and no fault.
  func isSafeguard(_ remedy: Remedy) -> Bool {
    remedy.dataMove != nil
      || assessment.risks.contains { risk in risk.isAboutData && risk.id == remedy.cause }
  }

  /// Whether a remedy prepares a database by a command, without any edit.
  func isMigration(_ remedy: Remedy) -> Bool {
    remedy.files.isEmpty && assessment.cause(of: remedy)?.failureClass == .databaseNotPrepared
  }

  /// Whether `fix --apply` may carry out a remedy.
  package func canApply(remedy index: Int) -> Bool {
    assessment.remedies[index].isApplicable && obstacles(toRemedy: index).isEmpty
  }
}

extension FixDiagnosis {
  package init(_ reading: BundleReading, isRunning: Bool, redacts: Bool) {
    let report = reading.outcome.report
    containers = isRunning ? reading.outcome.containers : []
    planned = isRunning ? reading.outcome.planned : nil
    hasLocalFiles = reading.outcome.hasLocalFiles
    checks = reading.outcome.checks
    activities = isRunning ? reading.outcome.activities : [:]
    savedFiles = reading.outcome.workspace?.services.mapValues(\.files) ?? [:]
    for log in reading.outcome.logs { lastRecords[log.service] = log.last }
    for (service, activity) in activities {
      requests += RecentRequest.all(of: service, in: activity)
      if activity.errors.all.contains(where: { $0.last.record == activity.records }) {
        lastRecords[service] = nil
      }
    }
    redactor = Redactor()
    redactor.keep(report.meaningfulNames)
    // The script is run on this machine, so the path of its folder has to stay whole.
    redactor.keepUsers(of: ProjectLabels(containers).folder + "/")
    reading.learn(into: &redactor)
    assessment = report.assessment
    let redacted = redacts ? report.redacted(by: &redactor) : report
    (shown, changes) = (redacted.assessment, redacted.changes)
    (disclosures, wayBack) = (redacted.disclosures, redacted.wayBack)
    problems = reading.outcome.problems
    self.redacts = redacts
    self.reading = reading
    for (file, bytes) in reading.intake.projectTexts where !file.isSecret {
      projectFiles[file.name] = bytes
    }
  }
}

extension BundleReading {
  /// The reading after a short review of its remedies, as a report needs it.
  package func reviewed(_ environment: [String: String]) -> BundleReading {
    var reading = self
    if let wayBack = wayBack(environment) { reading.outcome.report.add(wayBack) }
    reading.reviewRemedies(environment, isStrict: false)
    if let note = unfinishedRepair(environment) { reading.outcome.report.notes.insert(note, at: 0) }
    return reading
  }

  /// Makes the safeguards of the risks the remedies of a stack that needs no other.
  package mutating func offerSafeguards() {
    guard outcome.report.assessment.remedies.isEmpty else { return }
    outcome.report.assessment.remedies = outcome.safeguards
  }

  /// The script of an unfinished restore of this project, or else that of its cluster's open repair.
  package func wayBack(_ environment: [String: String]) -> WayBack? {
    let labels = ProjectLabels(outcome.containers, planned: outcome.planned)
    guard let project = labels.name else { return nil }
    if let script = SnapshotStore(environment).interruptedScript(in: project) {
      return WayBack(script: script, isRestoring: true)
    }
    guard !labels.folder.isEmpty else { return nil }
    return RepairJournals.restoreScript(of: project, in: labels.folder).map { WayBack(script: $0) }
  }

  /// A note on a repair of this project that was killed, or whose rollback failed.
  package func unfinishedRepair(_ environment: [String: String]) -> String? {
    let labels = ProjectLabels(outcome.containers)
    guard !labels.folder.isEmpty else { return nil }
    return FixJournal(environment).unfinishedNote(in: labels.folder)
  }

  /// Adds to the remedies of a running stack the obstacles that its engine and compose show.
  package mutating func reviewRemedies(_ environment: [String: String], isStrict: Bool) {
    let remedies = outcome.report.assessment.remedies
    let risks = outcome.report.assessment.risks
    let suggestsRecreation = risks.contains { risk in risk.recreatedService != nil }
    guard suggestsRecreation || remedies.contains(where: { !$0.operations.isEmpty }),
      let site = try? ProjectSite(outcome.containers, environment)
    else { return }
    outcome.report.assessment.risks = risks.map(RepairReview(site, isStrict: isStrict).review)
    let review = RepairReview(site, isStrict: isStrict).review(remedies)
    outcome.report.assessment.remedies = review.remedies
    outcome.report.notes += review.unanswered.map {
      $0 + " logtriage fix asks again, and waits longer."
    }
  }
}

extension Remedy.Obstacle.Kind {
  /// The option of `fix` that accepts it; empty if there is none.
  package var option: String {
    switch self {
    case .otherChanges, .olderImage: "--with-other-changes"
    case .unsavedData: "--discard-unsaved"
    case .unsetVariable, .site: ""
    }
  }

  /// What the user has to decide.
  package var decision: String {
    switch self {
    case .otherChanges: "Revert those changes, or decide to deploy them too"
    case .olderImage: "Keep the newer image, or back up its data"
    case .unsavedData: "Move that data to a volume, or decide that the service can do without it"
    case .unsetVariable: "Set that variable to the value it had when the stack was started"
    case .site: "Carry out the steps by hand, as the warning says"
    }
  }
}
