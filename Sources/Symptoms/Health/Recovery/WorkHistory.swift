package import Findings

/// The answer to "does it work again?".
package enum Recovery: Sendable {
  /// The last attempt failed, or the work keeps failing for a share of its attempts.
  case failing
  /// Since a restart or a repair, the work has not failed, and has succeeded too seldom or never.
  case untried
  /// The successes of the work since it last failed are too many for chance.
  case recovered
}

/// Work that has failed, in a form that also finds it in the log of a later container.
package enum InterruptedWork: Equatable, Sendable {
  /// A route such as `POST /orders/*`, or a job.
  case named(String)
  /// A task without a name, known by its error.
  case task(ErrorGroup)
  /// Any task without a name, where the error is of another log or does not tell the task.
  case anyTask
}

/// How some work failed, for judging the log of a later container; it holds no text of the log.
package struct FormerFailures: Equatable, Sendable, Codable {
  package var rate: FailureRate = .always
  /// The ids of the series of lines that went on beside the errors.
  var otherWork: [UInt64] = []
  /// The ids of those that errors had replaced in the end; nil if unknown.
  var replacedWork: [UInt64]?

  /// Work of which only the failure is known.
  package init() {}
}

/// The successes and failures of each kind of work in the whole log of one service.
package struct WorkHistory: Sendable {
  private let activity: Activity
  private let taskLines: TaskLines

  package init(_ activity: Activity) {
    self.activity = activity
    taskLines = TaskLines(activity)
  }

  /// The routes and jobs that failed with an error, or else its own task.
  package func work(interruptedBy error: ErrorGroup) -> [InterruptedWork] {
    let names = activity.work(failedBy: error).map(\.text)
    return names.isEmpty ? [.task(error)] : names.map(InterruptedWork.named)
  }

  /// How some work fails in this log; take it before a repair replaces the container.
  package func failures(of work: InterruptedWork) -> FormerFailures {
    var former = FormerFailures()
    if let task = unnamedTask(of: work), let errors = task.errors {
      former.rate = rate(of: task)
      former.otherWork = taskLines.series.filter { lines in lines.ran(beside: errors) }.map(\.id)
      former.replacedWork = taskLines.series.filter(\.isReplacedByErrors).map(\.id)
    } else if case .named(let name) = work {
      former.rate = histories(named: name).first?.rate ?? .always
    }
    return former
  }

  /// Whether some work fails, has recovered, or has not been tried.
  ///
  /// - Parameters:
  ///   - work: Work of this log, or of an earlier container of the service.
  ///   - restart: The time of a restart or a repair. Attempts before it prove nothing.
  ///   - former: How the work failed in that earlier container.
  /// - Returns: What the attempts since the last failure show.
  package func recovery(
    of work: InterruptedWork, since restart: Timestamp? = nil,
    after former: FormerFailures = FormerFailures()
  ) -> Recovery {
    if let task = unnamedTask(of: work) { return recovery(of: task, since: restart, after: former) }
    guard case .named(let name) = work else {
      return Attempts(lastSuccess: lastWorkLine(after: 0)).recovery(since: restart)
    }
    return attempts(named: name, after: former).recovery(since: restart)
  }

  /// The routes and jobs that have failed since a time, and have not recovered.
  ///
  /// Refusals such as 409 are often routine, so they count only if no route has server errors.
  package func failingRoutes(since start: Timestamp) -> [RouteHistory] {
    let names = Set(activity.routes.map(\.text)).sorted()
    let failing = names.filter { name in recovery(of: .named(name), since: start) == .failing }
    let routes = failing.compactMap { name in histories(named: name).first }
    let withServerErrors = routes.filter { route in route.unresolvedFailures != nil }
    return withServerErrors.isEmpty ? routes : withServerErrors
  }

  /// Whether a route has failed or been refused since a time, and has not succeeded once.
  package func hasOnlyFailed(route name: String, since start: Timestamp) -> Bool {
    let histories = histories(named: name)
    let open = histories.flatMap { history in
      [history.unresolvedFailures, history.unresolvedRefusals]
    }
    return open.contains { run in run?.last.time ?? start > start }
      && histories.compactMap(\.timeOfLastSuccess).allSatisfy { time in time < start }
  }

  /// How many more successes in a row a route or job needs, where it failed only in part.
  package func missingSuccesses(of name: String, after former: FormerFailures = FormerFailures())
    -> Int
  {
    attempts(named: name, after: former).missingSuccesses
  }

  /// The last line of any task that has run repeatedly after a record.
  package func lastTaskLine(after record: Int) -> Moment? {
    taskLines.series.first { lines in lines.count(after: record) > 1 }?.last
  }

  /// The same without the lines in which a program only measures itself.
  func lastWorkLine(after record: Int) -> Moment? {
    taskLines.series.first { lines in !lines.isGauge && lines.count(after: record) > 1 }?.last
  }

  /// The times of its last lines, if a long series of results has followed its last error.
  var timesOfLastResults: [Timestamp] {
    let errors = activity.errors.all.filter { group in !group.key.isWarning }
    let lastError = errors.map(\.last.record).max() ?? 0
    let results = taskLines.series.first { lines in
      lines.reportsResult && !lines.isGauge
        && lines.count(after: lastError) >= HealthPolicy.longSeries
    }
    guard let end = results?.last.record else { return [] }
    return activity.lines.tail.filter { line in line.place.record <= end }.compactMap(\.place.time)
  }

  /// The last failure of some work, and the successes that have followed it.
  private struct Attempts {
    var lastFailure: Occurrence?
    var lastSuccess: Moment?
    var missingSuccesses = 0

    func recovery(since restart: Timestamp?) -> Recovery {
      func isOutdated(_ time: Timestamp?) -> Bool {
        guard let time, let restart else { return false }
        return time < restart
      }
      if let lastSuccess, missingSuccesses == 0 {
        return isOutdated(lastSuccess.time) ? .untried : .recovered
      }
      guard let lastFailure, !isOutdated(lastFailure.time) else { return .untried }
      return .failing
    }
  }

  // MARK: Routes and jobs

  /// The responses of 404 have a second entry, which no success interrupts.
  private func histories(named name: String) -> [RouteHistory] {
    let entries = activity.routes.filter { route in route.text == name }
    return entries.map { route in RouteHistory(of: route, in: activity) }
  }

  /// A refusal counts as a failure unless the route has had a server error.
  private func attempts(named name: String, after former: FormerFailures) -> Attempts {
    let histories = histories(named: name)
    guard let history = histories.first else {
      return Attempts(missingSuccesses: former.rate.successesNeeded)
    }
    let route = history.route
    let lastFailure = route.failures.kept.last?.last
    if let usual = activity.resumedRefusals(of: route) {
      return Attempts(lastFailure: lastFailure, lastSuccess: Moment(usual.last))
    }
    let needed = max(history.partialFailure?.successesNeeded ?? 1, former.rate.successesNeeded)
    let missing = max(0, needed - history.successesInRow)
    let recordOfSuccess = route.lastSuccess?.record ?? 0
    let refusals = histories.compactMap(\.unresolvedRefusals).first
    if lastFailure == nil, let refusals {
      return Attempts(lastFailure: refusals.last, missingSuccesses: max(1, missing))
    }
    let lastSuccess = Moment(record: recordOfSuccess, time: history.timeOfLastSuccess)
    return Attempts(lastFailure: lastFailure, lastSuccess: lastSuccess, missingSuccesses: missing)
  }

  // MARK: Tasks without a name

  func recovery(
    of task: FailedTask, since restart: Timestamp?, after former: FormerFailures = FormerFailures()
  ) -> Recovery {
    let neededByRate = max(rate(of: task).successesNeeded, former.rate.successesNeeded)
    // A bug stays until a restart, however well the other tasks run.
    let neededRepeats = task.isBug && restart == nil ? HealthPolicy.longSeries : 2
    let proof = taskLines.series.first { lines in
      let secondsIntoRun = restart.flatMap { start in lines.last.time?.seconds(since: start) }
      guard secondsIntoRun ?? .infinity > HealthPolicy.minQuiet else { return false }
      let count = lines.count(after: task.errors?.last.record ?? 0)
      let isNew = lines.count(after: 0) == count
      switch evidence(of: lines, for: task, isRestarted: restart != nil, after: former) {
      case .otherWork: return false
      case .ownLines: return count >= max(neededByRate, isNew ? 1 : 2)
      case .replacement: return count >= max(neededByRate, neededRepeats)
      case .mixedResults:
        let mixed = task.errors.map { errors in lines.rate(of: errors) } ?? .always
        return count >= max(mixed.successesNeeded, HealthPolicy.longSeries)
      }
    }
    return Attempts(lastFailure: task.errors?.last, lastSuccess: proof?.last).recovery(
      since: restart)
  }

  /// The task of an error, or of a client such as `curl --fail`, which logs no route and no success.
  private func unnamedTask(of work: InterruptedWork) -> FailedTask? {
    if case .task(let error) = work { return task(with: error) }
    guard case .named("") = work, activity.unit == .request,
      activity.lastRequests.successes.isEmpty,
      let failures = histories(named: "").first?.route.failures.kept.last
    else { return nil }
    return FailedTask(message: "", isBug: false, errors: failures)
  }

  func task(with error: ErrorGroup, isOneOfMany: Bool = false) -> FailedTask {
    let logged = activity.errors.all.filter { group in group.key.matches(error.key) }
      .max { left, right in left.last.record < right.last.record }
    // The message around the exception of a request has its path, which a job's name may equal.
    let names = error.error.outer.filter { message in
      WorkSign.job.isIn(message) || !WorkSign.request.isIn(message) && !message.contains(" /")
    }
    return FailedTask(
      message: error.error.message, isBug: error.error.frame != nil, errors: logged?.lastSeries,
      isOneOfMany: isOneOfMany, names: names)
  }

  private func evidence(
    of lines: TaskLines.Series, for task: FailedTask, isRestarted: Bool = false,
    after former: FormerFailures = FormerFailures()
  ) -> FailedTask.Evidence {
    // The same error at start-up and in a later outage encloses the successes of its own task.
    let ranBeside =
      former.replacedWork?.contains(lines.id) != true
      && (task.errors.map(lines.ran) == true || former.otherWork.contains(lines.id))
    return task.evidence(of: lines, isRestarted: isRestarted, ranBesideErrors: ranBeside)
  }

  /// Whether the errors of a group are rare among the results of their own task.
  func isStray(_ error: ErrorGroup, ofServer isFromServer: Bool) -> Bool {
    observedRate(of: task(with: error, isOneOfMany: isFromServer))?.isStray == true
  }

  private func rate(of task: FailedTask) -> FailureRate {
    guard let rate = observedRate(of: task), !rate.isStray else { return .always }
    return rate
  }

  /// The errors of a task against its own results between them.
  private func observedRate(of task: FailedTask) -> FailureRate? {
    guard let errors = task.errors else { return nil }
    let results = taskLines.series.first { lines in
      lines.reportsResult && lines.ran(beside: errors)
        && evidence(of: lines, for: task) == .ownLines
    }
    return results?.rate(of: errors)
  }
}

extension ErrorGroup {
  /// Its last burst, or all its errors if they come too seldom to form one.
  var lastSeries: Burst? {
    guard let burst = bursts.kept.last else { return nil }
    let hasDenseSeries = bursts.kept.contains { kept in kept.count >= HealthPolicy.minRepeats }
    return hasDenseSeries ? burst : Burst(first: first, last: last, count: count)
  }
}
