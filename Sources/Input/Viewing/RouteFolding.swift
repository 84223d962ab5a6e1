import Findings

/// Holds the first requests of a log back until the parameters of their paths are known.
///
/// Rows that are filled cannot be joined, since the periods of each depend on the order of all.
struct RouteFolding {
  struct Route: Hashable {
    let service: String
    let name: String
    let category: WorkCategory
  }

  struct Request {
    let status: Int
    let seconds: Double?
    let time: Timestamp?
  }

  private var indices: [Route: Int] = [:]
  private var routes: [(route: Route, usage: RouteParameters.Usage)] = []
  private var held: [(route: Int, request: Request)] = []
  /// By service; nil while requests are held.
  private var parameters: [String: RouteParameters]?
  /// The rows of recent routes, since folding a name is slow.
  private var known: [Route: Route] = [:]

  private static let maxHeld = 200_000
  private static let maxRoutes = 20_000

  mutating func add(_ request: Request, to route: Route, in table: inout WorkTable) {
    guard parameters == nil else { return table.add(request, to: row(of: route)) }
    let index = indices[route] ?? routes.count
    if index == routes.count {
      indices[route] = index
      routes.append((route, .init()))
    }
    let outcome = WorkOutcome(status: request.status)
    let isTroubled = outcome == .failed || request.seconds ?? 0 >= 1
    routes[index].usage.add(
      .init(accepted: outcome == .refused ? 0 : 1, troubled: isTroubled ? 1 : 0))
    held.append((index, request))
    if held.count == Self.maxHeld || routes.count == Self.maxRoutes { flush(into: &table) }
  }

  /// Settles the parameters, and adds the held requests to the table.
  mutating func flush(into table: inout WorkTable) {
    guard parameters == nil else { return }
    var usages: [String: [String: RouteParameters.Usage]] = [:]
    for (route, usage) in routes {
      usages[route.service, default: [:]][route.name, default: .init()].add(usage)
    }
    parameters = usages.mapValues(RouteParameters.init)
    let rows = routes.map { folded($0.route) }
    for (index, request) in held { table.add(request, to: rows[index]) }
    (indices, routes, held) = ([:], [], [])
  }

  private mutating func row(of route: Route) -> Route {
    if let row = known[route] { return row }
    if known.count == Self.maxRoutes { known.removeAll(keepingCapacity: true) }
    let row = folded(route)
    known[route] = row
    return row
  }

  private func folded(_ route: Route) -> Route {
    let name = parameters?[route.service]?.folded(route.name) ?? route.name
    return Route(service: route.service, name: name, category: route.category)
  }
}

extension WorkTable {
  mutating func add(_ request: RouteFolding.Request, to route: RouteFolding.Route) {
    addWork(
      route.name, of: route.service, category: route.category, status: request.status,
      seconds: request.seconds, at: request.time)
  }
}
