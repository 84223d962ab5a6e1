import Foundation
import TestSupport

/// A day of a proxy and its application, with faults and deployments that a seed chooses.
struct SeededDay {
  struct Fault {
    let route: String
    let error: String
    let status: Int
    let period: Range<Int>
  }

  /// One container of the application, from its start to its stop.
  struct Container {
    let number: Int
    let period: Range<Int>
  }

  private(set) var faults: [Fault] = []
  private(set) var containers: [Container] = []
  /// The failed requests of each fault, and those of all deployments.
  private(set) var failures: [Int] = []
  private(set) var interrupted = 0
  private var lines: [(second: Int, service: String, text: String)] = []

  private static let midnight = Date(timeIntervalSince1970: 1_773_014_400)
  private static let routes = ["/cart", "/items", "/price"]
  private static let errors = [
    "the stock table is not loaded", "the rates are out of date", "the voucher has no owner",
    "the basket cannot be priced",
  ]

  var end: Int { containers.last?.period.upperBound ?? 0 }

  init(seed: Int) {
    var dice = SeededGenerator(seed: seed)
    var (now, started) = (40, 0)
    func deploy(_ containers: inout [Container]) {
      containers.append(Container(number: containers.count, period: started..<now))
      now += 6 + dice.below(5)
      started = now
    }
    for error in Self.errors {
      if dice.below(2) == 0 { deploy(&containers) }
      let period = now..<now + 36 + dice.below(20)
      faults.append(
        Fault(route: Self.routes[dice.below(3)], error: error, status: 500, period: period))
      now = period.upperBound
      if dice.below(3) > 0 { deploy(&containers) }
      now += 20 + dice.below(30)
    }
    containers.append(Container(number: containers.count, period: started..<now + 60))
    failures = faults.map { _ in 0 }
    for second in 0..<end { request(at: second) }
  }

  /// Faults of one route, and one deployment that fails no request.
  init(faults: [(error: String, period: Range<Int>)], deployedAt deployment: Int) {
    self.faults = faults.map { error, period in
      Fault(route: Self.routes[0], error: error, status: 500, period: period)
    }
    let last = (faults.last?.period.upperBound ?? deployment) + 60
    containers = [
      Container(number: 0, period: 0..<deployment), Container(number: 1, period: deployment..<last),
    ]
    failures = faults.map { _ in 0 }
    for second in 0..<end { request(at: second) }
  }

  /// A bad deployment and its rollback, each of which interrupts the service for two seconds.
  init(rolledBack error: String, after seconds: Int) {
    let bad = 62..<62 + seconds
    faults = [Fault(route: Self.routes[0], error: error, status: 500, period: bad)]
    let periods = [0..<60, bad, bad.upperBound + 2..<bad.upperBound + 90]
    containers = periods.enumerated().map(Container.init)
    failures = [0]
    for second in 0..<end { request(at: second) }
  }

  private mutating func request(at second: Int) {
    let route = Self.routes[second % Self.routes.count]
    func access(_ status: Int) -> String { #"10.0.0.1 - - "GET \#(route) HTTP/1.1" \#(status) 15"# }
    guard let container = containers.first(where: { own in own.period.contains(second) }) else {
      let refusal =
        "[error] 7#7: *1 connect() failed (111: Connection refused) while connecting to upstream"
      lines += [(second, "proxy", refusal), (second, "proxy", access(502))]
      interrupted += 1
      return
    }
    if container.period.first == second { lines.append((second, "api", "listening on :8000")) }
    var status = 200
    for (index, fault) in faults.enumerated()
    where fault.route == route && fault.period.contains(second) {
      lines.append((second, "api", "ERROR " + fault.error))
      status = fault.status
      failures[index] += 1
    }
    lines += [(second, "api", access(status)), (second, "proxy", access(status))]
  }

  private static func time(_ second: Int) -> String {
    (midnight + Double(second)).ISO8601Format().replacing("Z", with: ".000000000Z")
  }

  func log(of service: String, in period: Range<Int>) -> [UInt8] {
    let own = lines.filter { line in line.service == service && period.contains(line.second) }
    return own.flatMap { line in "\(Self.time(line.second)) \(line.text)\n".utf8 }
  }

  /// The output of `docker inspect` while one container of the application runs.
  func inspection(with api: Container) -> [UInt8] {
    func describe(_ service: String, id: Int, since second: Int) -> String {
      """
      {"Id":"\(service)\(id)","Name":"/shop-\(service)-1","Created":"\(Self.time(second))",
       "State":{"Status":"running","Running":true,"StartedAt":"\(Self.time(second))"},
       "Config":{"Image":"\(service)","Labels":{"com.docker.compose.project":"shop","com.docker.compose.service":"\(service)"}}}
      """
    }
    let both = [
      describe("proxy", id: 0, since: 0),
      describe("api", id: api.number, since: api.period.lowerBound),
    ]
    return Array("[\(both.joined(separator: ","))]".utf8)
  }
}
