import Basics
import Diagnosis
import Docker
import Findings
import Health
import Remedies

/// All the work that failed before a repair, and that has to recover after it.
struct RepairProof {
  private struct FailedWork {
    let service: String
    let work: InterruptedWork

    var name: String {
      if case .named(let route) = work, !route.isEmpty { route } else { "the work of \(service)" }
    }
  }

  /// The services that have to show that they run.
  private let services: [String]
  /// The routes, jobs and tasks that failed; each of them has to recover.
  private var failed: [FailedWork] = []
  /// The refused routes, where only they show the fault; some refusals are right, so one suffices.
  private var refused: [FailedWork] = []
  /// The services that failed after their start, and whose logs have no error to name the work.
  private var silentWorkers: Set<String> = []
  /// Whether a running service failed after changes, so that a restart alone may silence it.
  private let doubtsChanges: Bool
  /// The seconds that the fault took to show, or to show again.
  private var period: Double = 0

  /// An error within so many seconds belongs to the start, which the state of a service proves.
  private static let startSeconds = 5.0
  private static let maxNames = 8

  init(of remedy: Remedy, before: FixDiagnosis) {
    // Where only their clients failed, the services that were changed have to show their work.
    let troubled = remedy.activated.intersection(before.troubled)
    services = (troubled.isEmpty ? remedy.activated : troubled).sorted()
    let members = before.members(ofIncident: remedy.incident ?? "").union(troubled)
    let running = members.intersection(before.running)
    let requests = running.sorted().flatMap(before.requests(of:))
    let cause = before.assessment.causes.first(where: remedy.repairedCause.matches)
    let followsChanges = !remedy.takenBack.isEmpty && running.contains(remedy.incident ?? "")
    func routes(_ outcome: WorkOutcome) -> [FailedWork] {
      requests.filter { $0.outcome == outcome }.map {
        FailedWork(service: $0.service, work: .named($0.route))
      }
    }
    failed = routes(.failed)
    let mayRefuse = followsChanges || cause?.failureClass == .limitReached
    if cause?.supporting.contains("http/requests-refused") == true || failed.isEmpty && mayRefuse {
      refused = routes(.refused) + routes(.abandoned)
    }
    let withRoutes = (failed + refused).map(\.service)
    doubtsChanges = followsChanges && withRoutes.isEmpty
    // A server's errors end when its clients succeed.
    let servers = members.flatMap { before.status(of: $0)?.dependsOn ?? [] }
    let workers = running.intersection(before.troubled).subtracting(withRoutes + servers)
    for container in before.containers where members.contains(container.service) {
      // A health check that failed is itself the work to wait for.
      guard let start = container.state.started, container.state.health?.status != "unhealthy"
      else { continue }
      if workers.contains(container.service) {
        addTasks(of: container.service, startedAt: start, before)
        let isAfterStart = cause?.last?.seconds(since: start) ?? 0 > Self.startSeconds
        if isAfterStart, failed.isEmpty, refused.isEmpty { silentWorkers.insert(container.service) }
      } else if !container.hasProcess, !remedy.files.isEmpty, withRoutes.isEmpty {
        period = max(period, container.state.finished?.seconds(since: start) ?? 0)
      }
    }
  }

  private mutating func addTasks(
    of service: String, startedAt start: Timestamp, _ before: FixDiagnosis
  ) {
    guard let activity = before.activities[service] else { return }
    let history = WorkHistory(activity)
    let onset = before.status(of: service)?.since ?? start
    let errors = activity.errors.all.filter { error in
      guard !error.key.isWarning, let last = error.last.time else {
        return false
      }
      return last >= onset && last.seconds(since: start) > Self.startSeconds
    }
    failed += errors.flatMap(history.work).map { FailedWork(service: service, work: $0) }
    guard let newest = errors.max(by: { $0.last.record < $1.last.record }), newest.count > 1,
      let seconds = newest.last.seconds(since: newest.first)
    else { return }
    period = max(period, seconds / Double(newest.count - 1))
  }

  /// A sentence on what a diagnosis does not show yet; nil if it shows all.
  func gap(in now: FixDiagnosis, since repair: Timestamp, after seconds: Double) -> String? {
    var open = recoveries(of: failed + newErrors(in: now, since: repair), in: now, since: repair)
    if open[.recovered] != nil {
      // During an outage even a path that does not exist fails; now it has its ordinary answer.
      open[.failing]?.removeAll { isRefused($0, in: now) }
    }
    let ofRefused = recoveries(of: refused, in: now, since: repair)
    if ofRefused[.recovered] == nil { open.merge(ofRefused, uniquingKeysWith: +) }
    let sentences =
      Self.sentence("Still failing", open[.failing])
      + Self.sentence("Not tried again", open[.untried])
    guard sentences.isEmpty else { return sentences.joined(separator: " ") }
    let lastLine = silentWorkers.compactMap { now.lastRecords[$0]?.seconds(since: repair) }.max()
    if let worker = silentWorkers.subtracting(now.jobs).min(), lastLine ?? 0 <= Self.startSeconds {
      return "\(worker) has logged no work since its start."
    }
    if seconds < period, !now.jobs.isSuperset(of: services) {
      return "The fault took \(Int(period)) s to show, and that time has not passed yet."
    }
    let unproven = now.changes.first { doubtsChanges && !$0.hasWorkedSince }
    let silent = services.first { now.work(of: $0) == nil } ?? unproven?.service
    return silent.map { "\($0) logs no error, but nothing shows yet that it works." }
  }

  func sentences(in now: FixDiagnosis, since repair: Timestamp) -> [String] {
    let all = recoveries(of: failed + refused, in: now, since: repair)
    return Self.sentence("Succeeds again", all[.recovered])
      + Self.sentence("Refused", all[.failing])
      + Self.sentence("Refused before, and not tried again", all[.untried])
      + services.compactMap(now.work)
  }

  private func recoveries(of work: [FailedWork], in now: FixDiagnosis, since repair: Timestamp)
    -> [Recovery: [FailedWork]]
  {
    let names = Set(work.map(\.service))
    let histories = now.activities.filter { names.contains($0.key) }.mapValues(WorkHistory.init)
    return Dictionary(grouping: work) { one in
      if now.status(of: one.service)?.state == .completed { return .recovered }
      return histories[one.service]?.recovery(of: one.work, since: repair) ?? .untried
    }
  }

  /// The errors that a worker logs in place of the repaired one, whose further lines are no work.
  private func newErrors(in now: FixDiagnosis, since repair: Timestamp) -> [FailedWork] {
    var workers = silentWorkers
    for one in failed {
      if case .task = one.work { workers.insert(one.service) }
    }
    return workers.flatMap { service -> [FailedWork] in
      let errors = (now.activities[service]?.errors.all ?? []).filter { error in
        let seconds: Double = error.last.time?.seconds(since: repair) ?? 0
        return !error.key.isWarning && seconds > Self.startSeconds
      }
      return errors.map { FailedWork(service: service, work: .task($0)) }
    }
  }

  private func isRefused(_ one: FailedWork, in now: FixDiagnosis) -> Bool {
    now.requests.contains { request in
      request.service == one.service && .named(request.route) == one.work
        && request.outcome == .refused
    }
  }

  private static func sentence(_ label: String, _ work: [FailedWork]?) -> [String] {
    let names = Set((work ?? []).map(\.name)).sorted()
    return names.isEmpty ? [] : ["\(label): \(names.listed(max: maxNames))."]
  }
}
