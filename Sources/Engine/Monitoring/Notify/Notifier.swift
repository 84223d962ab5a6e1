import Analysis
import Collecting
import Docker
import Findings
import Live
import Platform
import Redaction
import ReportModel

/// `watch --notify`: turns the diagnoses of a watch into messages, and has them delivered.
final class Notifier {
  private let command: NotifyCommand
  private let host: String
  private let path: String?
  /// Reports a delivery, or a problem with one.
  private let note: (String) -> Void
  private let began = ContinuousClock.now
  private let startTime = Double(Timestamp.systemTime.nanoseconds) / 1e9
  private let delivery = BackgroundReading<String?>()
  private let analyzeProject: @Sendable (String) -> BundleReading?
  private let writing = BackgroundReading<[String]>()
  /// The messages that are due, the oldest first, until they are in the outbox.
  private var drafts: [MessageDraft] = []
  private var tracker: IncidentTracker
  private var outbox: Outbox
  private var saved: NotifierState?
  private var hasReportedState = false
  private var condition = StackCondition()
  private var isEngineLost = false
  /// When somebody last stopped or created a container, by project.
  private var deployments: [String: Double] = [:]

  /// For how long one such event counts as a deployment; diagnoses are at most as far apart.
  private static let deploymentSeconds = 5.0

  init?(
    _ options: WatchOptions, _ knowledge: TriageKnowledge, source: LiveEvidence,
    note: @escaping (String) -> Void
  ) {
    guard let line = options.notifyCommand else { return nil }
    command = NotifyCommand(line, environment: source.environment)
    host = options.readsInput ? Machine.hostName : source.program.hostName
    path = NotifierState.path(options, source.environment)
    self.note = note
    let mayLook = options.analyzesProjects
    analyzeProject = { mayLook && !$0.isEmpty ? source.analysis(ofProject: $0, knowledge) : nil }
    let state = NotifierState.read(path)
    tracker = IncidentTracker(
      settleTime: options.settleTime, announced: state.announced, openings: state.openings ?? [:],
      now: startTime)
    outbox = Outbox(state.unsent, pause: options.settleTime / 3)
  }

  /// Seconds since 1970, which do not jump when the clock is set.
  private var now: Double { startTime + (ContinuousClock.now - began) / .seconds(1) }

  // MARK: Input

  func noteDeployment(in project: String?) { deployments[project ?? ""] = now }

  func take(_ report: TriageReport, containers: [ContainerInspection], _ redactor: Redactor?) {
    guard !isEngineLost else { return }
    deployments = deployments.filter { now - $0.value <= Self.deploymentSeconds }
    var text = NotificationText(host: host, redactor: redactor ?? Redactor())
    let report = text.redacted(report)
    condition = StackCondition(
      report, containers: containers, deployed: Set(deployments.keys), text)
  }

  func engineIsLost(_ reason: String) {
    isEngineLost = true
    condition = StackCondition(withoutEngine: reason, NotificationText(host: host))
  }

  /// The engine starts its containers again, which is a deployment of all projects.
  func engineIsBack(_ containers: [ContainerInspection]) {
    (isEngineLost, condition) = (false, StackCondition())
    for container in containers { noteDeployment(in: container.project) }
  }

  // MARK: Delivery

  /// Queues the messages that are due, and starts or completes a delivery; it does not wait.
  func poll() {
    let wasWriting = !drafts.isEmpty
    drafts += tracker.take(condition, at: now).map(draft)
    let written = writing.take()
    for text in written ?? [] { outbox.add(text) }
    drafts.removeFirst(written?.count ?? 0)
    if !drafts.isEmpty, !wasWriting || written != nil {
      writing.begin { [drafts, host, analyzeProject] in
        MessageDraft.texts(of: drafts, host: host, analyzeProject)
      }
    }
    takeResult()
    if let text = outbox.begin(at: now) { delivery.begin { [command] in command.send(text) } }
    save()
  }

  /// Waits for a delivery that is under way; what is still unsent stays for the next watch.
  func finish() {
    while outbox.isDelivering {
      Poller.sleep(seconds: 0.02)
      takeResult()
    }
    save()
    guard !outbox.messages.isEmpty || !drafts.isEmpty else { return }
    note("--notify: a message is not delivered; the next watch with these options sends it")
  }

  private func draft(of event: IncidentTracker.Event) -> MessageDraft {
    switch event {
    case .trouble(let trouble):
      let root = condition.services.first { $1.trouble == trouble && !trouble.isStop }
      return MessageDraft(text: trouble.message, root: root.map { ($1.project, $0, trouble.cause) })
    case .recovery(let recovery):
      return MessageDraft(text: NotificationText(host: host).recovery(recovery, in: condition))
    }
  }

  private func takeResult() {
    guard let failure = delivery.take() else { return }
    let wait = outbox.finish(isDelivered: failure == nil, at: now)
    note(
      failure.map { "--notify: \($0); trying again in \(Int(wait)) s" }
        ?? "--notify: a message was delivered")
  }

  private func save() {
    let state = NotifierState(
      announced: tracker.announced, unsent: outbox.messages + drafts.map(\.text),
      openings: tracker.openings)
    guard state != saved else { return }
    saved = state
    guard let problem = state.write(to: path), !hasReportedState else { return }
    hasReportedState = true
    note("--notify: a restart may repeat a message, since nothing can be saved (\(problem))")
  }
}
