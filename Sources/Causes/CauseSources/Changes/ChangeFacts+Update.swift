import Basics
import Diagnosis
import Docker
import Findings
import Health
import Intake
import StackModel

/// The conditions of the change table for an update.
extension ChangeFacts {
  /// Nil where the root was stopped, or only logs errors that may be routine.
  init?(_ update: Update, beside error: IncidentError, in stack: ObservedStack) {
    let root = error.root
    // A proxy that refuses one of its routes keeps running, and only logs that.
    let refusesSetting = error.failureClass == .settingInvalid && update.image?.from != nil
    let isWatched = stack.evidence.engine.timelines[root] != nil
    guard
      var failure = isWatched ? FailureContext(of: root, in: stack) : .ofLog(of: root, in: stack),
      stack.failing.contains(root) || failure.isDeviation || refusesSetting
    else { return nil }
    failure.failureClass = error.failureClass
    failure.hasDownServer = stack.model.dependencies(of: root).contains { server in
      server != update.service && stack.isDown(server)
    }
    failure.hasFailedBeforeUpdate = stack.hasFailed(root, before: update)
    // A good state knows more of the time before.
    let known = stack.difference.changes.first { change in
      change.shown.service == update.service && change.shown.changesImage
        && change.shown.workedUntil != nil
    }
    var change = known ?? Self.change(for: update, at: update.since ?? failure.onset)
    if change.succeeded?[root] == nil, stack.workspace?.services[root]?.hasSucceeded == true {
      change.succeeded = [root: true]
    }
    self.init(change, failure, update: update)
  }

  /// The facts for a build that fails; the builder's history shows that the one before it succeeded.
  init(ofBuild update: Update, failureClass: FailureClass?) {
    var failure = FailureContext(root: update.service)
    failure.failureClass = failureClass
    self.init(Self.change(for: update, at: update.arrived), failure, update: update)
  }

  private static func change(for update: Update, at known: Timestamp?) -> Difference.Change {
    let time = known ?? Timestamp(nanoseconds: 0)
    let shown = RecentChange(
      service: update.service, kind: .image, name: update.service, time: time)
    return Difference.Change(shown, effective: time)
  }

  var hasCrashed: Bool { !failure.isServing }

  /// What a headline says of the service, before `since`.
  var state: String { hasCrashed ? "has crashed" : "has been failing" }

  /// Whether a good state shows that the start or the route that fails now has worked before.
  var hasFailingWorkWorked: Bool {
    wasFormerGood && (hasCrashed || failure.isDeviation || change.succeeded?[failure.root] == false)
  }

  /// Whether another version may fail in this way, with the same settings and data.
  var mayFollowFromUpdate: Bool {
    guard let known = failure.failureClass else { return true }
    let others: [FailureClass] = [
      .settingInvalid, .settingMissing, .dataVersion, .wrongPlatform, .protocolMismatch,
    ]
    return known.mayLieInSource || others.contains(known)
  }

  /// Whether the service had the same trouble with the former version.
  var isErrorOlderThanUpdate: Bool {
    let first = [update?.arrived, update?.since].compactMap(\.self).min()
    let lead = first.flatMap { first in failure.onset.map(first.seconds) } ?? 0
    return lead > ChangePolicy.clockSlack || failure.isErrorUsual || failure.hasFailedBeforeUpdate
      || change.failedBefore?.contains(failure.root) == true
  }

  /// Whether the new version has done the failing work, or has run for long before a failure.
  ///
  /// A route may be used for the first time much later, so time does not clear a package that its error names.
  var hasWorkedWithUpdate: Bool {
    let delay = update?.since.flatMap { since in failure.onset?.seconds(since: since) } ?? 0
    let isLateRoute = update?.suspects.areNamed == true && !hasCrashed
    return change.succeeded?[failure.root] == true || delay > ChangePolicy.maxDelay && !isLateRoute
  }
}

extension FailureContext {
  /// What a log alone shows.
  fileprivate static func ofLog(of root: String, in stack: ObservedStack) -> FailureContext {
    var failure = FailureContext(root: root)
    failure.decisive = stack.decisive[root]
    failure.error = failure.decisive?.evidence.text ?? ""
    failure.onset = stack.incidents.first { incident in incident.root == root }?.since
    failure.hasWorked = false
    return failure
  }
}

extension ObservedStack {
  /// Whether a server fails, was stopped or paused; a job that has completed is not down.
  fileprivate func isDown(_ server: String) -> Bool {
    let timeline = evidence.engine.timelines[server]
    return failing.contains(server) || timeline?.wasStopped == true || timeline?.phase == .paused
  }

  /// Whether a container from before an update crashed, or logged the present error.
  fileprivate func hasFailed(_ root: String, before update: Update) -> Bool {
    guard let arrival = update.arrived ?? update.since else { return false }
    let lastRun = evidence.engine.timelines[root]?.earlierRuns.last { run in
      run.start ?? run.end ?? arrival < arrival
    }
    if let lastRun, !lastRun.isStopRequested, lastRun.exitCode ?? 0 != 0 { return true }
    let error = decisive[root]?.evidence.text ?? ""
    return evidence.history.logs.contains { log in
      log.service == root && log.id != container(of: root)?.id && log.start < arrival
        && log.activity.errors.all.contains { group in
          !group.error.message.isEmpty && error.contains(group.error.message)
        }
    }
  }
}
