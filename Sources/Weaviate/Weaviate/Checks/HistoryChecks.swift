package import Findings

/// Runs the checks that need both the nodes' responses and their whole logs.
package enum HistoryChecks {
  /// Returns `found` with what follows from both, and without what the responses refute.
  ///
  /// `unmounted` are the services whose data no mount can have.
  package static func applied(
    to found: FindingSet, _ cluster: ClusterView, _ placement: Placement, logs: [ServiceLog],
    unmounted: Set<String> = []
  ) -> FindingSet {
    let swap = RejoinChecks.inCycle(found, NodeLogs(found, logs))
    // Without a cycle, a node that has no leader is kept out by something else.
    let isKeptOut = swap.isEmpty && !found.all("weaviate/api/no-leader").isEmpty
    let isNoSwap: Bool = isKeptOut || AddressCheck.areAllAsStored(cluster)
    return FindingSet(
      found.all.filter { !isNoSwap || $0.id != RejoinChecks.severalID } + swap
        + LossChecks.emptied(cluster, placement, found, unmounted: unmounted)
        + RestoreChecks.findings(cluster, NodeLogs(found, logs)))
  }
}
