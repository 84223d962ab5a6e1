/// Sends `http` requests over sockets, and `https` requests with `curl`, which provides TLS.
package struct WebTransport: NodeTransport {
  private let plain: SocketTransport
  private let secure: CurlTransport

  /// - Parameters:
  ///   - environment: The variables of this process; curl gets PATH and the two for authorities.
  ///   - authorityFile: A PEM file with the authorities to trust instead of the system's.
  ///   - perHost: The maximum number of concurrent requests to one host.
  package init(environment: [String: String], authorityFile: String? = nil, perHost: Int = 4) {
    plain = SocketTransport(perHost: perHost)
    secure = CurlTransport(environment: environment, authorityFile: authorityFile)
  }

  package func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    let isSecure = requests.map { WebAddress($0.url)?.isSecure == true }
    guard isSecure.contains(true) else { return plain.send(requests) }
    var responses = Array(repeating: HTTPResponse(status: 0), count: requests.count)
    for (wanted, transport) in [(false, plain), (true, secure)] as [(Bool, any NodeTransport)] {
      let indices = requests.indices.filter { isSecure[$0] == wanted }
      for (index, response) in zip(indices, transport.send(indices.map { requests[$0] })) {
        responses[index] = response
      }
    }
    return responses
  }
}
