import Findings

extension [ServiceTimeline] {
  /// Proxies first and workers last, callers before their servers, and then the largest.
  package func nearestToClientsFirst(by size: (ServiceTimeline) -> Int) -> [ServiceTimeline] {
    let needed = Set(flatMap(\.dependencies))
    func rank(_ service: ServiceTimeline) -> (Int, Int, Int) {
      let nearness = service.isProxy ? 2 : service.activity.unit == .job ? 0 : 1
      return (nearness, needed.contains(service.name) ? 0 : 1, size(service))
    }
    return sorted { rank($0) > rank($1) }
  }
}

extension ServiceTimeline {
  /// Whether nine of ten requests of another service, without its probes, stand in this log too.
  ///
  /// Two sites may have the same routes, so it must be a proxy or a caller, or have as many requests.
  package func passesRequests(to server: ServiceTimeline) -> Bool {
    var (own, others) = (requestsByRoute, server.requestsByRoute)
    // A proxy may pass `GET /api/items` on as `GET /items`.
    for (route, count) in own where isProxy {
      let parts = route.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false)
      if parts.count == 3 { own["\(parts[0])/\(parts[2])", default: 0] += count }
    }
    let shared = others.map { route, count in min(count, own[route] ?? 0) }.reduce(0, +)
    return (isProxy || dependencies.contains(server.name) || own == others)
      && 10 * shared > 9 * others.values.reduce(0, +)
  }

  private var requestsByRoute: [String: Int] {
    let routes = activity.routes.filter { $0.text.contains("/") && !probeRoutes.contains($0.text) }
    return routes.reduce(into: [:]) { $0[$1.text] = $1.successes + $1.failures.count }
  }
}
