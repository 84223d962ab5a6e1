import Basics
import Diagnosis
import Docker
import Findings
import Health
import Redaction

/// The first half of a proof: all the work that failed before a change, and has to recover after it.
struct FailedWork: Codable {
  /// A route or job, or else the task that an error has interrupted.
  private struct Item: Codable {
    let service: String
    var route: String = ""
    var error: ErrorGroup?
    /// Whether the route has succeeded, or has failed in the program's own code.
    var isKnownToExist: Bool = false
    var failures: FormerFailures = FormerFailures()

    var work: InterruptedWork { error.map(InterruptedWork.task) ?? .named(route) }
    var name: String { route.isEmpty ? "the work of \(service)" : route }
    var identity: [String] { [service, route, error?.key.id ?? ""] }
  }

  /// Each of these has to recover.
  private var failed: [Item] = []
  /// The refused routes, where only they show the fault; some refusals are right, so one suffices.
  private var refused: [Item] = []
  /// The services that failed after their start, and whose logs have no error to name the work.
  private var silentWorkers: Set<String> = []
  private(set) var hasRoutes: Bool = false
  /// The seconds that the fault took to show, or to show again.
  private(set) var period: Double = 0

  /// An error within so many seconds belongs to the start, which the state of a service proves.
  private static let startSeconds = 5.0
  private static let maxItems = 256

  init(
    of members: Set<String>, in before: FixDiagnosis, cause: FoundCause?, followsChanges: Bool,
    isEdited: Bool
  ) {
    let running = members.intersection(before.running)
    failed = running.sorted().flatMap { service in Self.failedRoutes(of: service, in: before) }
    let mayRefuse = followsChanges || cause?.failureClass == .limitReached
    if cause?.supporting.contains("http/requests-refused") == true || failed.isEmpty && mayRefuse {
      refused = running.sorted().flatMap(before.requests(of:))
        .filter { request in [.refused, .abandoned].contains(request.outcome) }
        .map { request in Item(service: request.service, route: request.route) }
    }
    let withRoutes = (failed + refused).map(\.service)
    hasRoutes = !withRoutes.isEmpty
    // A server's errors end when its clients succeed.
    let servers = members.flatMap { name in before.status(of: name)?.dependsOn ?? [] }
    let workers = running.intersection(before.troubled).subtracting(withRoutes + servers)
    for container in before.containers where members.contains(container.service) {
      // A health check that failed is itself the work to wait for.
      guard let start = container.state.started, container.state.health?.status != "unhealthy"
      else { continue }
      if workers.contains(container.service) {
        addTasks(of: container.service, startedAt: start, before)
        let isAfterStart = cause?.last?.seconds(since: start) ?? 0 > Self.startSeconds
        if isAfterStart, failed.isEmpty, refused.isEmpty { silentWorkers.insert(container.service) }
      } else if !container.hasProcess, isEdited, !hasRoutes {
        period = max(period, container.state.finished?.seconds(since: start) ?? 0)
      }
    }
    let histories = Self.histories(of: failed, in: before)
    for (index, item) in failed.enumerated() {
      failed[index].failures = histories[item.service]?.failures(of: item.work) ?? item.failures
    }
  }

  private static func histories(of items: [Item], in look: FixDiagnosis) -> [String: WorkHistory] {
    let names = Set(items.map(\.service))
    return look.activities.filter { names.contains($0.key) }.mapValues { WorkHistory($0) }
  }

  /// The routes whose last request failed, and those that keep failing for a share of theirs.
  private static func failedRoutes(of service: String, in before: FixDiagnosis) -> [Item] {
    guard let activity = before.activities[service] else { return [] }
    let history = WorkHistory(activity)
    let ownErrors = activity.errors.all.filter { group in group.error.frame != nil }
    let served = activity.routes.filter { route in route.successes > 0 }
    let existing = Set((served + ownErrors.flatMap(activity.work(failedBy:))).map(\.text))
    return before.requests(of: service).compactMap { request in
      let item = Item(
        service: service, route: request.route, isKnownToExist: existing.contains(request.route))
      let failsInPart = request.outcome == .done && history.recovery(of: item.work) == .failing
      return request.outcome == .failed || failsInPart ? item : nil
    }
  }

  private mutating func addTasks(
    of service: String, startedAt start: Timestamp, _ before: FixDiagnosis
  ) {
    guard let activity = before.activities[service] else { return }
    let onset = before.status(of: service)?.since ?? start
    let errors = activity.errors.all.filter { error in
      guard !error.key.isWarning, let last = error.last.time else { return false }
      return last >= onset && last.seconds(since: start) > Self.startSeconds
    }
    for error in errors {
      let routes = activity.work(failedBy: error)
      failed += routes.map { route in Item(service: service, route: route.text) }
      if routes.isEmpty { failed.append(Item(service: service, error: error)) }
    }
    guard let newest = errors.max(by: { $0.last.record < $1.last.record }), newest.count > 1,
      let seconds = newest.last.seconds(since: newest.first)
    else { return }
    period = max(period, seconds / Double(newest.count - 1))
  }

  func contains(_ route: String, of service: String) -> Bool {
    failed.contains { item in item.identity == [service, route, ""] }
  }

  // MARK: After the change

  func result(in now: FixDiagnosis, since change: Timestamp) -> ProofResult {
    var open = recoveries(of: failed + newErrors(in: now, since: change), in: now, since: change)
    if open[.recovered] != nil {
      // During an outage even a path that does not exist fails; now it has its ordinary answer.
      open[.failing]?.removeAll { item in
        !item.isKnownToExist && now.lastRequest(item.route, of: item.service)?.outcome == .refused
      }
    }
    let ofRefused = recoveries(of: refused, in: now, since: change)
    if ofRefused[.recovered] == nil { open.merge(ofRefused, uniquingKeysWith: +) }
    let failing = Self.sentence("Still failing", open[.failing])
    let untried =
      Self.sentences(onUntried: open[.untried] ?? [], in: now) + silence(in: now, since: change)
    guard failing.isEmpty, untried.isEmpty else {
      return ProofResult(state: failing.isEmpty ? .untried : .failing, sentences: failing + untried)
    }
    let all = recoveries(of: failed + refused, in: now, since: change)
    var sentences = Self.sentence("Succeeds again", all[.recovered])
    sentences += Self.sentence("Refused", all[.failing])
    sentences += Self.sentence("Refused before, and not tried again", all[.untried])
    return ProofResult(state: .recovered, sentences: sentences)
  }

  /// A route that failed only for a share of its requests needs more than one success.
  private static func sentences(onUntried items: [Item], in now: FixDiagnosis) -> [String] {
    let histories = histories(of: items, in: now)
    var untried: [String] = []
    var tooSeldom: [String] = []
    for item in items {
      if item.error == nil, item.failures.rate != .always, let history = histories[item.service] {
        let missing = max(1, history.missingSuccesses(of: item.route, after: item.failures))
        tooSeldom.append("\(item.name) (\(missing) more)")
      } else {
        untried.append(item.name)
      }
    }
    return ProofResult.sentence("Not tried again", untried)
      + ProofResult.sentence("Failed only at times, and needs more successes in a row", tooSeldom)
  }

  private func silence(in now: FixDiagnosis, since change: Timestamp) -> [String] {
    let lastLine = silentWorkers.compactMap { name in now.lastRecords[name] }.max()
    guard let worker = silentWorkers.subtracting(now.jobs).min(),
      lastLine?.seconds(since: change) ?? 0 <= Self.startSeconds
    else { return [] }
    return ["\(worker) has logged no work since its start."]
  }

  private func recoveries(of items: [Item], in now: FixDiagnosis, since change: Timestamp)
    -> [Recovery: [Item]]
  {
    let histories = Self.histories(of: items, in: now)
    return Dictionary(grouping: items) { item in
      if now.status(of: item.service)?.state == .completed { return .recovered }
      return histories[item.service]?.recovery(of: item.work, since: change, after: item.failures)
        ?? .untried
    }
  }

  /// The errors that a worker logs in place of the repaired one, whose further lines are no work.
  private func newErrors(in now: FixDiagnosis, since change: Timestamp) -> [Item] {
    let tasks = failed.filter { item in item.error != nil }
    return silentWorkers.union(tasks.map(\.service)).flatMap { service -> [Item] in
      let errors = (now.activities[service]?.errors.all ?? []).filter { error in
        let seconds: Double = error.last.time?.seconds(since: change) ?? 0
        return !error.key.isWarning && seconds > Self.startSeconds
      }
      return errors.map { error in Item(service: service, error: error) }
    }
  }

  private static func sentence(_ label: String, _ items: [Item]?) -> [String] {
    ProofResult.sentence(label, (items ?? []).map(\.name))
  }

  // MARK: Between two commands

  mutating func add(_ later: FailedWork) {
    failed = Array((later.failed + failed).distinct(by: \.identity).prefix(Self.maxItems))
    refused = Array((later.refused + refused).distinct(by: \.identity).prefix(Self.maxItems))
    silentWorkers.formUnion(later.silentWorkers)
    period = later.period
  }

  mutating func keepServices(_ names: Set<String>) {
    failed.removeAll { item in !names.contains(item.service) }
    refused.removeAll { item in !names.contains(item.service) }
    silentWorkers.formIntersection(names)
  }

  /// Keeps of an error only its key and its message, which find its task in another log.
  mutating func redact(by redactor: inout Redactor) {
    func redacted(_ item: Item) -> Item {
      var item = item
      item.route = redactor.redact(item.route)
      item.error = item.error.map { group in
        let error = LoggedError(message: redactor.redact(group.error.message))
        return ErrorGroup(group.key, error, sample: Evidence(source: ""))
      }
      return item
    }
    failed = failed.map(redacted)
    refused = refused.map(redacted)
  }
}
