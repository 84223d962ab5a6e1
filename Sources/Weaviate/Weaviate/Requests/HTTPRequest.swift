/// One HTTP request to a node.
package struct HTTPRequest: Equatable, Sendable {
  package enum Method: String, Sendable {
    case get = "GET"
    case post = "POST"
    case put = "PUT"
    case delete = "DELETE"
  }

  var method: Method
  /// The whole address, `http` or `https`.
  var url: String
  /// Header lines (`consistency: false`), without secrets.
  package var headers: [String]
  /// What follows `Authorization: Bearer `; never part of a program's arguments.
  package var bearer: String?
  /// `USER:PASSWORD` for basic authentication, which only `http` addresses get.
  package var basicCredentials: String?
  /// A JSON text; nil for none.
  package var body: String?
  /// The timeout in seconds.
  package var timeout: Double
  package var maxResponseBytes: Int
  /// Whether only a test sends it, so that its refusal says nothing about the requests of clients.
  var isOfDataTest: Bool = false

  package init(
    _ method: Method = .get, _ url: String, headers: [String] = [], bearer: String? = nil,
    body: String? = nil, timeout: Double = 15, maxResponseBytes: Int = 32 << 20
  ) {
    self.method = method
    self.url = url
    self.headers = headers
    self.bearer = bearer
    self.body = body
    self.timeout = timeout
    self.maxResponseBytes = maxResponseBytes
  }
}

/// The response to a request, or the reason why there is none.
package struct HTTPResponse: Equatable, Sendable {
  /// The HTTP status; 0 when no whole response came.
  package var status: Int
  package var body: [UInt8]
  /// From the first byte sent to the last one received.
  package var seconds: Double
  /// Why there is no whole response; nil when there is one.
  package var failure: HTTPFailure?

  package init(status: Int, body: [UInt8] = [], seconds: Double = 0, failure: HTTPFailure? = nil) {
    self.status = status
    self.body = body
    self.seconds = seconds
    self.failure = failure
  }

  /// The failure in words; empty when there is a response.
  package var problem: String { failure?.text ?? "" }

  package var isSuccess: Bool { (200..<300).contains(status) }

  /// Whether the status is 401 or 403.
  package var isDenied: Bool { status == 401 || status == 403 }

  /// Whether the request may have reached the server although no response came.
  package var mayHaveArrived: Bool {
    if case .notConnected? = failure { false } else { status == 0 }
  }

  /// Whether the request was refused because it carries a key at all.
  ///
  /// A server with anonymous access only returns 401 and `no authentication scheme is configured`
  /// (`weaviate/weaviate usecases/auth/authentication/composer @v1.32.0`).
  package var refusesAnyKey: Bool {
    status == 401
      && (message.contains("no authentication scheme is configured")
        || message.contains("oidc auth is not configured"))
  }

  /// Whether the request was refused for a limit above QUERY_MAXIMUM_RESULTS.
  package var exceedsMaxResults: Bool {
    !isSuccess && message.contains("query maximum results exceeded")
  }

  /// The server's error message, or the beginning of the body.
  package var message: String {
    if status == 0 { return problem }
    return NodeView.message(body)
      ?? String(String(decoding: body.prefix(200), as: UTF8.self).prefix(120))
  }
}

/// Sends requests to nodes concurrently.
package protocol NodeTransport: Sendable {
  /// Sends all requests and returns one response for each, in their order.
  func send(_ requests: [HTTPRequest]) -> [HTTPResponse]
}

extension NodeTransport {
  /// Sends one request.
  package func response(to request: HTTPRequest) -> HTTPResponse {
    send([request]).first ?? HTTPResponse(status: 0, failure: .broken(reason: "no answer"))
  }
}
