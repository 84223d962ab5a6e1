import Platform

/// Carries `http` requests over sockets, all side by side on one thread.
///
/// HTTP/1.1, one connection per request. No proxy, no redirect, no cookie, no decoding: what a
/// node says is what is read. Each request has its own time; a slow or dead host delays no other.
struct SocketTransport: NodeTransport {
  /// Requests to one host at a time, at most.
  var perHost = 4
  var atOnce = 32

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    var responses = Array(repeating: HTTPResponse(status: 0), count: requests.count)
    let addresses = requests.map { WebAddress($0.url) }
    let hosts = Set(
      addresses.compactMap { $0 }.map { SocketAddress.Name(host: $0.host, port: $0.port) })
    let found = SocketAddress.resolve(hosts, timeout: min(4, requests.map(\.timeout).max() ?? 4))
    var waiting: [(position: Int, exchange: HTTPExchange)] = []
    for (position, request) in requests.enumerated() {
      guard let address = addresses[position], !address.isSecure else {
        responses[position].problem = "no connection: the address is no HTTP address"
        continue
      }
      let key = SocketAddress.Name(host: address.host, port: address.port)
      guard let known = found[key], !known.isEmpty else {
        responses[position].problem = "no connection: the host name cannot be resolved"
        continue
      }
      waiting.append((position, HTTPExchange(request, to: address, at: known)))
    }
    run(waiting, &responses)
    return responses
  }

  private func run(
    _ exchanges: [(position: Int, exchange: HTTPExchange)], _ responses: inout [HTTPResponse]
  ) {
    var waiting = exchanges[...]
    var running: [(position: Int, exchange: HTTPExchange)] = []
    while !waiting.isEmpty || !running.isEmpty {
      var held: [(position: Int, exchange: HTTPExchange)] = []
      for var item in waiting {
        let busy = running.count { $0.exchange.host == item.exchange.host }
        guard running.count < atOnce, busy < perHost else {
          held.append(item)
          continue
        }
        item.exchange.start()
        running.append(item)
      }
      waiting = held[...]
      wait(&running)
      for index in running.indices.reversed() {
        guard let response = running[index].exchange.response else { continue }
        responses[running[index].position] = response
        running.remove(at: index)
      }
    }
  }

  private func wait(_ running: inout [(position: Int, exchange: HTTPExchange)]) {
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
