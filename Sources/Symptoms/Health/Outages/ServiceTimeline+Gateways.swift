import Findings

extension [ServiceTimeline] {
  /// Marks the proxies that neither a name nor a product shows.
  ///
  /// Such a service logs the requests of another one, and answers with gateway errors in its place.
  var withProxiesByTraffic: [ServiceTimeline] {
    let known = prefix(OutagePolicy.maxServices)
    let gatewayErrors = known.map(\.gatewayErrors)
    var result = self
    for index in known.indices where !self[index].isProxy && gatewayErrors[index] > 0 {
      var proxy = self[index]
      proxy.isProxy = true
      let isApplication = proxy.activity.errors.all.contains { group in group.error.frame != nil }
      let hasServer = zip(known, gatewayErrors).contains { server, own in
        own == 0 && server.activity.requests >= HealthPolicy.longSeries
          && proxy.passesRequests(to: server)
      }
      if hasServer, !isApplication { result[index] = proxy }
    }
    return result
  }
}

extension ServiceTimeline {
  private static let noServerStatuses: Set<Int> = [502, 503]

  /// An application may answer 503 by itself.
  fileprivate var gatewayErrors: Int {
    (activity.failureCells?.all ?? []).count { cell in [502, 504].contains(cell.status) }
  }

  /// Whether it is a proxy that found no server for any request of an outage.
  func foundNoServer(in outage: Outage) -> Bool {
    let cells = (activity.failureCells?.all ?? []).filter { cell in
      outage.overlaps(cell.failures.first.time, cell.failures.last.time, within: 0)
    }
    return isProxy && !cells.isEmpty
      && cells.allSatisfy { cell in Self.noServerStatuses.contains(cell.status) }
  }
}
