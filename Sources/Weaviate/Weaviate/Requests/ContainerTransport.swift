import Platform

/// Sends requests from inside a node's container, where this machine has no route to the node.
///
/// Other addresses go to the wrapped transport. A request passes through standard input, so no key
/// is in a process list.
package struct ContainerTransport: NodeTransport {
  private let direct: any NodeTransport
  private let engine: String
  private let environment: [String: String]

  /// No resolver knows this domain (RFC 2606).
  private static let domain = ".container.invalid"

  /// Weaviate's image has busybox, whose `wget` can neither PUT nor print the body of an error.
  ///
  /// Plain `nc` would close its sending half after the request, which makes a Go server cancel it.
  private static let relay = #"exec nc 127.0.0.1 "$1" -e sh -c 'cat <&7; cat >&8' 7<&0 8>&1"#

  /// `engine` is the name of the engine's client program.
  package init(_ direct: any NodeTransport, engine: String, environment: [String: String]) {
    (self.direct, self.engine, self.environment) = (direct, engine, environment)
  }

  /// The base URL of a port inside a container; without an id, no connection is made.
  package static func base(container id: String, port: Int) -> String {
    "http://\(id.prefix(12))\(domain):\(port)"
  }

  /// Whether only this transport understands a URL.
  package static func handles(_ url: String) -> Bool {
    WebAddress(url)?.host.hasSuffix(domain) == true
  }

  package func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    let absent = HTTPResponse(status: 0, failure: .notConnected(reason: "no container runs"))
    var responses = Array(repeating: absent, count: requests.count)
    let outside: [Int] = requests.indices.filter { !Self.handles(requests[$0].url) }
    for (index, response) in zip(outside, direct.send(outside.map { requests[$0] })) {
      responses[index] = response
    }
    let jobs = requests.indices.compactMap { index in job(requests[index]).map { (index, $0) } }
    let results = ProcessBatch(environment: environment, maxPerGroup: 8).run(jobs.map(\.1))
    for (index, result) in zip(jobs.map(\.0), results) {
      responses[index] = Self.response(result, maxBytes: requests[index].maxResponseBytes)
    }
    return responses
  }

  private func job(_ request: HTTPRequest) -> ProcessBatch.Job? {
    guard Self.handles(request.url), let address = WebAddress(request.url),
      case let id = String(address.host.dropLast(Self.domain.count)), !id.isEmpty
    else { return nil }
    return ProcessBatch.Job(
      [engine, "exec", "-i", id, "sh", "-c", Self.relay, "sh", "\(address.port)"],
      input: .bytes(HTTPExchange.bytes(of: request, to: address)), errors: .kept,
      timeout: request.timeout + 2, maxOutputBytes: request.maxResponseBytes + 1 << 20, group: id)
  }

  private static func response(_ result: ProcessBatch.Result, maxBytes: Int) -> HTTPResponse {
    if result.end == .timedOut { return HTTPResponse(status: 0, failure: .timedOut) }
    if result.end == .tooLong { return HTTPResponse(status: 0, failure: .tooLong) }
    var reader = HTTPResponseReader(maxBodyBytes: maxBytes)
    let progress = reader.append(result.output)
    guard case .failed(let failure) = progress == .incomplete ? reader.end() : progress else {
      return HTTPResponse(status: reader.status, body: reader.body)
    }
    let error = String(decoding: result.errors.prefix(200).prefix { $0 != 10 }, as: UTF8.self)
    return HTTPResponse(status: 0, failure: error.isEmpty ? failure : .broken(reason: error))
  }
}
