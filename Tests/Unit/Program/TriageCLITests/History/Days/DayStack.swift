import TestSupport

/// The services of a generated day, and how each writes its log.
///
/// `api` needs `db`. It may have a proxy in front, a second service `rates` behind, and a worker beside it.
struct DayStack {
  enum Proxy: CaseIterable { case nginx, caddy, haproxy }
  enum Format: CaseIterable { case json, text, logfmt }

  let proxy: Proxy?
  let proxyName: String
  let hasRates: Bool
  let hasWorker: Bool
  private let formats: [String: Format]

  init(_ dice: inout SeededGenerator) {
    proxy = dice.below(5) == 0 ? nil : Proxy.allCases[dice.below(3)]
    proxyName = ["proxy", "edge", "lb"][dice.below(3)]
    (hasRates, hasWorker) = (dice.below(2) == 0, dice.below(2) == 0)
    formats = ["api", "rates", "worker"].reduce(into: [:]) { formats, service in
      formats[service] = Format.allCases[dice.below(3)]
    }
  }

  var services: [String] {
    ["db", "api"] + (proxy == nil ? [] : [proxyName]) + (hasRates ? ["rates"] : [])
      + (hasWorker ? ["worker"] : [])
  }

  func image(of service: String) -> String {
    guard let proxy, service == proxyName else { return service == "db" ? "postgres:16" : service }
    return "\(proxy)"
  }

  /// `10:02:07`, for a number of seconds after the start of the day.
  static func clock(_ second: Int) -> String {
    [10 + second / 3600, second / 60 % 60, second % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
      .joined(separator: ":")
  }

  // MARK: Applications

  func line(of service: String, _ level: String, _ text: String, at second: Int) -> String {
    switch formats[service] {
    case .json: #"{"level":"\#(level)","msg":"\#(text.replacing("\"", with: "\\\""))"}"#
    case .logfmt: "level=\(level.uppercased()) msg=\"\(text.replacing("\"", with: "\\\""))\""
    default: "2026-03-09 \(Self.clock(second)),120 \(level.uppercased()) shop.main: \(text)"
    }
  }

  func access(of service: String, _ route: String, _ status: Int) -> String {
    let parts = route.split(separator: " ")
    return switch formats[service] {
    case .json:
      #"{"level":"info","msg":"request","method":"\#(parts[0])","path":"\#(parts[1])","status":\#(status)}"#
    case .logfmt: "level=INFO msg=request method=\(parts[0]) path=\(parts[1]) status=\(status)"
    default: #"INFO:     172.18.0.9:51234 - "\#(route) HTTP/1.1" \#(status)"#
    }
  }

  func databaseLine(_ text: String, at second: Int) -> String {
    "2026-03-09 \(Self.clock(second)).100 UTC [77] \(text)"
  }

  // MARK: Proxies

  /// The lines of one request; with 502, the proxy could not connect.
  func proxyLines(_ route: String, _ status: Int, at second: Int) -> [String] {
    let (clock, parts) = (Self.clock(second), route.split(separator: " "))
    switch proxy {
    case nil:
      return []
    case .nginx:
      let refusal =
        "2026/03/09 \(clock) [error] 7#7: *\(second) connect() failed (111: Connection refused) while "
        + #"connecting to upstream, client: 10.0.0.9, server: , request: "\#(route) HTTP/1.1", "#
        + #"upstream: "http://172.18.0.3:8000\#(parts[1])", host: "shop.test""#
      let access =
        #"10.0.0.9 - - [09/Mar/2026:\#(clock) +0000] "\#(route) HTTP/1.1" \#(status) 31 "-" "app/1.2""#
      return (status == 502 ? [refusal] : []) + [access]
    case .caddy:
      let fields =
        #""request":{"remote_ip":"10.0.0.9","method":"\#(parts[0])","uri":"\#(parts[1])"},"status":\#(status)"#
      let refusal =
        #"{"level":"error","logger":"http.log.error","msg":"dial tcp 172.18.0.3:8000: connect: connection refused",\#(fields)}"#
      let access =
        #"{"level":"\#(status < 400 ? "info" : "error")","logger":"http.log.access","msg":"handled request",\#(fields)}"#
      return (status == 502 ? [refusal] : []) + [access]
    case .haproxy:
      let (code, state) = status == 502 ? (503, "SC--") : (status, "----")
      return [
        #"10.0.0.9:42460 [09/Mar/2026:\#(clock).120] web app/api 0/0/1/4/5 \#(code) 418 - - \#(state) 1/1/0/0/0 0/0 "\#(route) HTTP/1.1""#
      ]
    }
  }
}
