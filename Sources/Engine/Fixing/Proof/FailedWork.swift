import Basics
import Diagnosis
import Docker
import Findings
import Health
import Redaction

/// The requests and jobs that failed before a repair, and must succeed after it.
struct FailedWork: Codable {
  private typealias Item = FailedItem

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
    isEdited: Bool, editsProgram: Bool
  ) {
    let running = members.intersection(before.running)
    failed = members.sorted().flatMap { service in
      // A bug in a request handler outlasts a stop of the stack.
      Self.failedRoutes(of: service, in: before, editsProgram: editsProgram).filter { item in
        running.contains(service) || item.exceptions?.isEmpty == false
      }
    }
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
      let isWorker = workers.contains(container.service)
      if isWorker, cause?.failureClass == .databaseNotPrepared,
        before.listens(container.service) == true,
        before.activities[container.service]?.exceptions(after: start).isEmpty != false
      {
        failed.append(Item(service: container.service, scope: .anyRequest))
      } else if isWorker {
        addTasks(of: container.service, startedAt: start, before, editsProgram: editsProgram)
        let isAfterStart = cause?.last?.seconds(since: start) ?? 0 > Self.startSeconds
        if isAfterStart, failed.isEmpty, refused.isEmpty { silentWorkers.insert(container.service) }
      } else if editsProgram, !hasRoutes,
        before.hasFailedUnloggedRequest(container.service, after: start)
      {
        addTasks(of: container.service, startedAt: start, before, editsProgram: true)
      } else if !container.hasProcess, isEdited, !hasRoutes, !container.endedByStop {
        period = max(period, container.state.finished?.seconds(since: start) ?? 0)
      }
    }
    noteRates(among: members, in: before)
  }

  /// Notes how often each item has failed, counting only the attempts of the code that ran last.
  private mutating func noteRates(among members: Set<String>, in before: FixDiagnosis) {
    let histories = Self.histories(of: failed, in: before)
    for (index, item) in failed.enumerated() {
      guard let history = histories[item.service] else { continue }
      failed[index].failures = history.failures(of: item.work)
      guard item.error == nil, failed[index].failures.rate != .always else { continue }
      // A proxy logs the failures of the code behind it.
      let servers = before.status(of: item.service)?.dependsOn ?? []
      let edits = members.intersection(servers + [item.service]).flatMap(before.timesOfLoadedEdits)
      guard edits.contains(where: { time in history.hasOnlyFailed(route: item.route, since: time) })
      else { continue }
      failed[index].failures = FormerFailures()
      failed[index].hasOutdatedSuccesses = true
    }
  }

  private static func histories(of items: [Item], in look: FixDiagnosis) -> [String: WorkHistory] {
    let names = Set(items.map(\.service))
    return look.activities.filter { names.contains($0.key) }.mapValues { WorkHistory($0) }
  }

  /// The routes whose last request failed, and those that keep failing for a share of theirs.
  private static func failedRoutes(of service: String, in before: FixDiagnosis, editsProgram: Bool)
    -> [Item]
  {
    guard let activity = before.activities[service] else { return [] }
    let history = WorkHistory(activity)
    var exceptions: [String: [LoggedError]] = [:]
    for group in activity.errors.all where group.error.frame != nil {
      for route in activity.work(failedBy: group) {
        exceptions[route.text, default: []].append(group.error)
      }
    }
    return before.requests(of: service).compactMap { request in
      let item = Item(
        request, in: activity, exceptions: exceptions[request.route] ?? [],
        editsProgram: editsProgram)
      let failsInPart = request.outcome == .done && history.recovery(of: item.work) == .failing
      return request.outcome == .failed || failsInPart ? item : nil
    }
  }

  private mutating func addTasks(
    of service: String, startedAt start: Timestamp, _ before: FixDiagnosis, editsProgram: Bool
  ) {
    guard let activity = before.activities[service] else { return }
    let onset = before.status(of: service)?.since ?? start
    let errors = activity.errors.all.filter { error in
      guard !error.key.isWarning, let last = error.last.time else { return false }
      let isOfRequest = error.error.requestPath != nil && last > start
      return isOfRequest || last >= onset && last.seconds(since: start) > Self.startSeconds
    }
    for error in errors {
      let routes = activity.work(failedBy: error)
      failed += routes.map { route in Item(service: service, route: route.text) }
      guard routes.isEmpty else { continue }
      var item = Item(service: service, error: error, path: error.error.requestPath)
      if item.path != nil || before.listens(service) == true && activity.requests == 0 {
        item.scope = .unloggedRequest
      } else if before.listens(service) == false {
        item.scope = .taskOrStart
      }
      if editsProgram, error.error.frame != nil { item.exceptions = [error.error] }
      failed.append(item)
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

  var services: [String] { (failed + refused).map(\.service) }

  var discountsEarlierCode: Bool { failed.contains { item in item.hasOutdatedSuccesses == true } }

  var names: [String] { (failed + refused).map(\.name).distinct().sorted() }

  private static func instruction(for items: [Item]) -> String? {
    let steps = items.map(\.instruction).distinct().sorted().prefix(maxInstructions)
    return steps.isEmpty ? nil : steps.map { step in step + " now." }.joined(separator: " ")
  }

  private static let maxInstructions = 4
  private static let labels: [(outcome: NewRun.Outcome, text: String)] = [
    (.fails, "Still failing"), (.logsSameError, "The same error is still logged for"),
    (.answersDifferently, "The response has changed, and the log cannot show whether it is right"),
    (.untried, "Not tried again"),
    (.needsMoreSuccesses, "Failed intermittently, and needs more successes in a row"),
    (.succeeds, "Succeeds again"), (.confirmed, "You confirmed that this works"),
  ]

  /// Compares each failure with the new run; `isConfirmed` decides what the log leaves open.
  func result(in now: FixDiagnosis, since change: Timestamp, settled: Timestamp, isConfirmed: Bool)
    -> ProofResult
  {
    var (all, remarks) = comparisons(in: now, since: change, settled: settled)
    let undecided: [NewRun.Outcome] = [.answersDifferently, .untried, .needsMoreSuccesses]
    for index in all.indices where isConfirmed && undecided.contains(all[index].outcome) {
      all[index].outcome = .confirmed
    }
    let open = all.filter { one in undecided.contains(one.outcome) }
    let failing = all.filter { one in [.fails, .logsSameError].contains(one.outcome) }
    let silence = isConfirmed ? [] : silence(in: now, since: change)
    let sentences = Self.labels.flatMap { outcome, label in
      ProofResult.sentence(label, all.filter { one in one.outcome == outcome }.map(\.text))
    }
    var result = ProofResult(state: .recovered, sentences: sentences + silence + remarks)
    if !open.isEmpty || !silence.isEmpty { result.state = .untried }
    if !failing.isEmpty { result.state = .failing }
    result.instruction = Self.instruction(for: open.map(\.item))
    result.isConclusive = open.isEmpty && failing.contains(where: \.hasFailedAgain)
    // An edit that hides one error is not kept for the sake of another.
    guard !failing.contains(where: { one in one.outcome == .logsSameError }) else { return result }
    result.hasProgress = all.contains { one in
      one.outcome == .confirmed || one.outcome == .succeeds && one.item.error == nil
    }
    result.doubt = Self.doubt(about: open)
    return result
  }

  private static func doubt(about open: [NewRun.Comparison]) -> ProofResult.Doubt? {
    let unanswered = open.filter { one in one.outcome != .answersDifferently }
    if unanswered.isEmpty { return open.isEmpty ? nil : .changedStatus }
    return unanswered.allSatisfy { one in one.item.scope == .unloggedRequest } ? .noAccessLog : nil
  }

  /// The comparisons that decide the result, and sentences about those that do not.
  private func comparisons(in now: FixDiagnosis, since change: Timestamp, settled: Timestamp)
    -> (deciding: [NewRun.Comparison], remarks: [String])
  {
    var runs: [String: NewRun] = [:]
    for service in silentWorkers.union((failed + refused).map(\.service)) {
      runs[service] = NewRun(of: service, in: now, since: change, settled: settled)
    }
    let items = (failed + newErrors(in: now, since: change)).distinct(by: \.identity)
    var deciding = items.compactMap { item in runs[item.service]?.compare(item) }
    let ofRefused = refused.map { item in
      NewRun.Comparison(item: item, outcome: runs[item.service]?.recovery(of: item) ?? .untried)
    }
    var others: [NewRun.Comparison] = []
    func succeeds(_ one: NewRun.Comparison) -> Bool { one.outcome == .succeeds }
    // During an outage even a path that does not exist fails; now it has its ordinary response.
    func isUnknownPath(_ one: NewRun.Comparison) -> Bool {
      one.outcome == .answersDifferently && !one.item.isKnownToExist
        && one.status.map(WorkOutcome.init(status:)) == .refused
    }
    if deciding.contains(where: succeeds) {
      others = deciding.filter(isUnknownPath)
      deciding.removeAll(where: isUnknownPath)
    }
    if ofRefused.contains(where: succeeds) {
      deciding += ofRefused.filter(succeeds)
      others += ofRefused.filter { one in !succeeds(one) }
    } else {
      deciding += ofRefused
    }
    let untried = others.filter { one in one.outcome == .untried }.map(\.text)
    let rejected = others.filter { one in one.outcome != .untried }.map(\.text)
    let remarks =
      ProofResult.sentence("Rejected", rejected)
      + ProofResult.sentence("Rejected before, and not tried again", untried)
    return (deciding, remarks)
  }

  private func silence(in now: FixDiagnosis, since change: Timestamp) -> [String] {
    let lastLine = silentWorkers.compactMap { name in now.lastRecords[name] }.max()
    guard let worker = silentWorkers.subtracting(now.jobs).min(),
      lastLine?.seconds(since: change) ?? 0 <= Self.startSeconds
    else { return [] }
    return ["\(worker) has logged no activity since it started."]
  }

  /// The new errors that a worker logs after the repair; their further lines do not count as successes.
  private func newErrors(in now: FixDiagnosis, since change: Timestamp) -> [Item] {
    let tasks = failed.filter { item in item.error != nil }
    return silentWorkers.union(tasks.map(\.service)).flatMap { service -> [Item] in
      let errors = (now.activities[service]?.errors.all ?? []).filter { error in
        let seconds: Double = error.last.time?.seconds(since: change) ?? 0
        return !error.key.isWarning
          && seconds > (error.error.requestPath == nil ? Self.startSeconds : 0)
      }
      return errors.map { error in
        Item(service: service, error: error, path: error.error.requestPath)
      }
    }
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

  mutating func redact(by redactor: inout Redactor) {
    failed = failed.map { item in item.redacted(by: &redactor) }
    refused = refused.map { item in item.redacted(by: &redactor) }
  }
}
