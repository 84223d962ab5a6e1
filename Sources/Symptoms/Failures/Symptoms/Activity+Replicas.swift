package import Findings
package import Health

extension Activity {
  /// The order in which the logs of replicas are joined: the one whose trouble is still open goes last.
  ///
  /// What follows an error counts as later, so the work of another replica would seem to end it.
  package static func joiningOrder(of replicas: [Activity]) -> [Int] {
    let end = replicas.compactMap(\.lastActive).max()
    let ranks = replicas.map { replica in
      replica.endsWithCrash ? 3 : replica.openTrouble(at: end)
    }
    return replicas.indices.sorted { one, other in (ranks[one], one) < (ranks[other], other) }
  }

  /// 2 for failed work that has not succeeded since, 1 for an error that no work follows, else 0.
  ///
  /// A replica that fell silent long before the others has been replaced.
  private func openTrouble(at end: Timestamp?) -> Int {
    let silence = lastActive.flatMap { own in end?.seconds(since: own) } ?? 0
    guard silence <= HealthPolicy.repairDelay else { return 0 }
    if routes.contains(where: { route in openFailures(of: route) != nil }) { return 2 }
    let success = lastRequests.successes.last?.record ?? 0
    return errors.all.contains { group in !group.key.isWarning && group.last.record > success }
      ? 1 : 0
  }
}

extension ServiceTimeline {
  /// The routes and jobs that failed with an error, in the replica that has logged it.
  package func work(failedBy group: ErrorGroup) -> [Activity.Route] {
    guard !replicas.isEmpty else { return activity.work(failedBy: group) }
    let names = replicas.values.flatMap { replica in
      replica.errors.all.filter { own in own.key.matches(group.key) }.flatMap(
        replica.work(failedBy:))
    }.map(\.text)
    return activity.routes.filter { route in route.failures.count > 0 && names.contains(route.text)
    }
    .sorted { one, other in one.failures.count > other.failures.count }
  }
}
