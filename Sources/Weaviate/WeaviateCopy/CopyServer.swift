import JSON
import Weaviate

/// One server of a copy; requests are retried while it is unavailable.
struct CopyServer: Sendable {
  /// Without a slash at its end.
  let base: String
  var bearer: String?
  let copy: ClusterCopy
  /// Receives the reason for a wait.
  let notify: @Sendable (ClusterCopy.Event) -> Void

  private static let maxResponseBytes = 64 << 20
  /// The maximum seconds that a server may be unavailable before the copy ends.
  private static let maxOutage = 180.0

  /// Drops the key if the server refuses any key.
  init(
    _ base: String, of copy: ClusterCopy, notify: @escaping @Sendable (ClusterCopy.Event) -> Void
  ) {
    (self.base, self.copy, self.notify) = (base, copy, notify)
    bearer = copy.ownBearers[base] ?? copy.bearer
    if bearer != nil, getOnce(["/v1/meta"]).contains(where: \.refusesAnyKey) { bearer = nil }
  }

  // MARK: Sending

  private func request(_ method: HTTPRequest.Method, _ path: String, _ body: String? = nil)
    -> HTTPRequest
  {
    HTTPRequest(
      method, base + path, bearer: bearer, body: body, timeout: copy.responseTimeout,
      maxResponseBytes: Self.maxResponseBytes)
  }

  /// Sends the first request without retries, so that a wrong address fails at once.
  func firstResponse(_ path: String, headers: [String] = []) throws(CopyError) -> HTTPResponse {
    var request = request(.get, path)
    request.headers = headers
    let response = copy.transport.response(to: request)
    try expectAccess([response])
    guard response.status == 200 else {
      throw CopyError(
        message:
          "\(base) does not respond like a ready Weaviate server: \(response.message); is "
          + "the address "
          + "right, and the node started?")
    }
    return response
  }

  /// A path, and the body that is sent there.
  typealias Call = (path: String, body: String?)

  /// Sends idempotent requests, and retries while the server is unavailable.
  private func exchange(_ method: HTTPRequest.Method, _ calls: [Call]) throws(CopyError)
    -> [HTTPResponse]
  {
    var responses = Array(repeating: HTTPResponse(status: 0), count: calls.count)
    var waiting = Array(calls.indices)
    var backoff = Backoff()
    while !waiting.isEmpty {
      let requests = waiting.map { request(method, calls[$0].path, calls[$0].body) }
      for (index, response) in zip(waiting, copy.transport.send(requests)) {
        responses[index] = response
      }
      try expectAccess(waiting.map { responses[$0] })
      waiting = waiting.filter { responses[$0].isUnavailable }
      if let first = waiting.first { try pause(&backoff, responses[first].message) }
    }
    return responses
  }

  func get(_ path: String) throws(CopyError) -> HTTPResponse {
    try exchange(.get, [(path, nil)])[0]
  }

  func sendWithRetries(_ method: HTTPRequest.Method, _ path: String, _ body: String)
    throws(CopyError) -> HTTPResponse
  {
    try exchange(method, [(path, body)])[0]
  }

  /// Reads objects from one replica, until each response is 200 or 404; nil stands for the latter.
  ///
  /// A guess could replace a newer version.
  func objects(_ ids: [String], in partition: CopyPartition, on node: String? = nil)
    throws(CopyError) -> [StoredObject?]
  {
    let calls: [Call] = ids.map { (partition.objectPath($0, on: node), nil) }
    var backoff = Backoff()
    var responses: [HTTPResponse] = try exchange(.get, calls)
    while let unsure = responses.first(where: { ![200, 404].contains($0.status) }) {
      try pause(&backoff, unsure.message)
      responses = try exchange(.get, calls)
    }
    var objects: [StoredObject?] = []
    for response in responses {
      let object: StoredObject? =
        response.status == 200 ? StoredObject(JSONPieces(response.body), in: partition) : nil
      guard response.status == 404 || object != nil else {
        throw CopyError(message: "\(base) does not respond like a Weaviate server")
      }
      objects.append(object)
    }
    return objects
  }

  /// Sends PUT requests, and a few more times those that fail with a transient error.
  func put(_ calls: [Call]) throws(CopyError) -> [HTTPResponse] {
    var responses = try exchange(.put, calls)
    var backoff = Backoff()
    for _ in 0..<4 {
      let failed = responses.indices.filter {
        responses[$0].status != 200 && BatchResult.isTransient(responses[$0].message)
      }
      guard let first = failed.first else { break }
      try pause(&backoff, responses[first].message)
      for (index, response) in zip(failed, try exchange(.put, failed.map { calls[$0] })) {
        responses[index] = response
      }
    }
    return responses
  }

  /// Requests something that an old version, a leaderless node or a restricted key may refuse.
  ///
  /// Only a server that gives no response of its own is queried again, and only a few times.
  func optional(_ path: String) throws(CopyError) -> HTTPResponse {
    var backoff = Backoff()
    while true {
      let response = copy.transport.response(to: request(.get, path))
      guard [0, 502, 503, 504].contains(response.status), backoff.waited < 3 else {
        return response
      }
      try pause(&backoff, response.message)
    }
  }

  /// Posts each body once, concurrently; the caller decides whether one may be retried.
  func post(_ bodies: [String], to path: String) throws(CopyError) -> [HTTPResponse] {
    let responses = copy.transport.send(bodies.map { request(.post, path, $0) })
    try expectAccess(responses)
    return responses
  }

  /// Reads each path once, concurrently, whatever the responses are.
  func getOnce(_ paths: [String]) -> [HTTPResponse] {
    copy.transport.send(paths.map { request(.get, $0) })
  }

  /// Fails for errors that waiting does not end: a usage limit, or a key that is not accepted.
  private func expectAccess(_ responses: [HTTPResponse]) throws(CopyError) {
    let limited = responses.first { response in
      response.status == 429
        && JSONValue(response.body)?["errorCode"]?.string == "USAGE_LIMIT_EXCEEDED"
    }
    if let limited {
      throw CopyError(
        message: "\(base) is at a usage limit (\(limited.message)); raise it, and run the same "
          + "command again",
        isPartial: true)
    }
    guard let refused = responses.first(where: \.isDenied), !refused.isUnavailable else { return }
    let next =
      bearer == nil
      ? "give its key with WEAVIATE_API_KEY or --key-file"
      : "the key may not do this; try another (--source-key-file gives the source its own)"
    throw CopyError(
      message: "\(base) refuses to answer (\(refused.status)): \(refused.message); \(next)",
      isDenied: true)
  }

  // MARK: Waiting

  /// The state of a retry backoff.
  struct Backoff {
    fileprivate var waited = 0.0
    fileprivate var next = 0.5
  }

  /// Sleeps before the next try; ends the copy when the timeout expires.
  func pause(_ backoff: inout Backoff, _ reason: String) throws(CopyError) {
    guard !copy.isInterrupted() else { throw CopyError(message: "interrupted") }
    guard backoff.waited < Self.maxOutage else {
      throw CopyError(
        message:
          "\(base) has not worked for \(Int(backoff.waited)) s: \(reason); see its log, and run "
          + "the same command again when it is ready")
    }
    notify(.waiting("waiting for \(base): \(reason)"))
    copy.sleep(backoff.next)
    backoff.waited += backoff.next
    backoff.next = min(backoff.next * 2, 10)
  }
}

extension HTTPResponse {
  /// Whether one replica has deleted the object and another has not heard of that.
  var isDeleteConflict: Bool {
    [422, 500].contains(status) && message.contains("deleted on another replica")
  }

  /// Whether the server is temporarily unavailable, whatever the request was.
  package var isUnavailable: Bool {
    switch status {
    case 0: failure != .tooLong
    case 429, 502, 503, 504: true
    // 1.25 to 1.38 respond like this while there is no leader.
    case 403, 500: message.contains("leader not found")
    default: false
    }
  }
}
