import Platform

/// Sends `http` requests concurrently over sockets, on one thread.
///
/// It uses HTTP/1.1 with one connection per request, and no proxies, redirects or cookies. Each
/// request has its own timeout, so a slow or dead host delays no other.
struct SocketTransport: NodeTransport {
  private typealias Job = (index: Int, exchange: HTTPExchange)

  /// The maximum number of concurrent requests to one host.
  let perHost: Int
  private static let maxConcurrent = 32

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    var responses = Array(repeating: HTTPResponse(status: 0), count: requests.count)
    let addresses = requests.map { WebAddress($0.url) }
    let hosts = Set(
      addresses.compactMap { $0 }.map { SocketAddress.Name(host: $0.host, port: $0.port) })
    let found = SocketAddress.resolve(hosts, timeout: min(4, requests.map(\.timeout).max() ?? 4))
    var waiting: [Job] = []
    for (index, request) in requests.enumerated() {
      guard let address = addresses[index], !address.isSecure else {
        responses[index].failure = .notConnected(reason: "the address is not an HTTP URL")
        continue
      }
      let key = SocketAddress.Name(host: address.host, port: address.port)
      guard let known = found[key], !known.isEmpty else {
        responses[index].failure = .notConnected(reason: "the host name cannot be resolved")
        continue
      }
      waiting.append((index, HTTPExchange(request, to: address, at: known)))
    }
    run(waiting, &responses)
    return responses
  }

  private func run(_ exchanges: [Job], _ responses: inout [HTTPResponse]) {
    var waiting = exchanges
    var running: [Job] = []
    while !waiting.isEmpty || !running.isEmpty {
      var deferred: [Job] = []
      for var job in waiting {
        let busy = running.count { $0.exchange.host == job.exchange.host }
        guard running.count < Self.maxConcurrent, busy < perHost else {
          deferred.append(job)
          continue
        }
        job.exchange.start()
        running.append(job)
      }
      waiting = deferred
      wait(&running)
      for index in running.indices.reversed() {
        guard let response = running[index].exchange.response else { continue }
        responses[running[index].index] = response
        running.remove(at: index)
      }
    }
  }

  private func wait(_ running: inout [Job]) {
    guard running.allSatisfy({ $0.exchange.response == nil }),
      let next = running.map(\.exchange.deadline).min()
    else { return }
    let ready = Poller.wait(
      reading: running.filter(\.exchange.isReading).compactMap(\.exchange.socket?.descriptor),
      writing: running.filter { !$0.exchange.isReading }.compactMap(\.exchange.socket?.descriptor),
      timeout: next - .now)
    for index in running.indices {
      let descriptor = running[index].exchange.socket?.descriptor
      running[index].exchange.advance(isReady: descriptor.map(ready.contains) ?? false)
    }
  }
}
