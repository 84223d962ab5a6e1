import Findings
import Health

/// The services that are searched, and how they are connected.
struct Stack {
  /// With the logs of their deleted containers.
  let services: [Service]
  /// The end of the evidence.
  let end: Timestamp?
  let read: ServiceTimeline.LineReader

  init(_ timelines: [ServiceTimeline], now: Timestamp?, read: @escaping ServiceTimeline.LineReader)
  {
    let known = timelines.prefix(OutagePolicy.maxServices)
    services = timelines.map { timeline in Service(timeline, among: known) }
    end = (timelines.map(\.log.end.time) + [now]).compactMap(\.self).max()
    self.read = read
  }

  subscript(name: String) -> Service? { services.first { service in service.name == name } }

  /// The services whose lines can be placed in a period; without times, that is only its front.
  func witnesses(of period: Outage) -> [Service] {
    let timed = period.first == nil ? [] : Array(services.prefix(OutagePolicy.maxServices))
    let lacksFront = !timed.contains { service in service.name == period.front }
    return timed + (lacksFront ? [self[period.front]].compactMap(\.self) : [])
  }

  /// All that a service needs, each with the length of the longest way to it; empty if unknown.
  func servers(behind name: String) -> [String: Int] {
    var depths: [String: Int] = [:]
    var layer: Set<String> = [name]
    // The nodes of a cluster need each other, so there may be no longest way.
    for depth in 1...Self.maxDepth {
      layer = Set(layer.flatMap { client in self[client]?.dependencies ?? [] }).subtracting([name])
      for server in layer { depths[server] = depth }
    }
    return depths
  }

  private static let maxDepth = 8

  /// False only if the connections of both are known, and lead to no common service.
  func mayBeConnected(_ one: String, _ other: String) -> Bool {
    let reaches = [one, other].map { name in Set(servers(behind: name).keys).union([name]) }
    return reaches.contains { reach in reach.count == 1 }
      || !reaches[0].isDisjoint(with: reaches[1])
  }

  /// Proxies first and workers last, callers before their servers, and then the largest.
  func nearestToClientsFirst(by size: (Activity) -> Int) -> [Service] {
    let working = services.filter { service in service.activity.requests > 0 }
    let timelines = working.map { service in
      var timeline = service.timeline
      timeline.isProxy = service.isProxy
      return timeline
    }
    let byName = Dictionary(working.map { ($0.name, $0) }) { first, _ in first }
    return timelines.nearestToClientsFirst { timeline in size(timeline.activity) }
      .compactMap { timeline in byName[timeline.name] }
  }
}
