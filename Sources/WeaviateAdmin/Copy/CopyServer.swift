import JSON
import Weaviate

/// One server of a copy, asked with patience: while it is away, it is asked again.
struct CopyServer: Sendable {
  /// How long a copy waits, and who is told.
  struct Timeouts: Sendable {
    /// Seconds for one answer.
    var answer = 120.0
    /// Seconds that a server may be away.
    var outage = 180.0
    /// Waits so many seconds, or less when ctrl-C is pressed.
    var rest: @Sendable (Double) -> Void
    var isInterrupted: @Sendable () -> Bool
    /// Is told why nothing moves.
    var tell: @Sendable (String) -> Void
  }

  /// Without a slash at its end.
  let base: String
  var bearer: String?
  let transport: any NodeTransport
  let timeouts: Timeouts

  /// Bytes of one answer that are read at most.
  static let maxResponseBytes = 64 << 20

  // MARK: Asking

  /// Leaves the key away where the server takes none and would refuse it.
  func withoutUselessKey() -> CopyServer {
    guard bearer != nil else { return self }
    let request = HTTPRequest(.get, "\(base)/v1/meta", bearer: bearer, timeout: timeouts.answer)
    guard transport.send([request]).first?.refusesAnyKey == true else { return self }
    var server = self
    server.bearer = nil
    return server
  }

  /// The first question, asked once: a wrong address is no server that is away.
  func greet(_ path: String, headers: [String] = []) throws(CopyStop) -> HTTPReply {
    let request = HTTPRequest(
      .get, base + path, headers: headers, bearer: bearer, timeout: timeouts.answer,
      maxResponseBytes: Self.maxResponseBytes)
    let reply = transport.send([request]).first ?? HTTPReply(status: 0, problem: "no answer")
    try expectAccess([reply])
    guard reply.status == 200 else {
      throw CopyStop(
        words: "\(base) does not answer as a ready Weaviate does: \(reply.message); is the address "
          + "right, and the node started?")
    }
    return reply
  }

  /// A path, and the body that is sent there.
  typealias Call = (path: String, body: String?)

  /// Sends requests that may be repeated, again and again while the server is away.
  private func exchange(_ method: HTTPRequest.Method, _ calls: [Call]) throws(CopyStop)
    -> [HTTPReply]
  {
    var replies = Array(repeating: HTTPReply(status: 0), count: calls.count)
    var waiting = Array(calls.indices)
    var wait = Wait()
    while !waiting.isEmpty {
      let requests = waiting.map { index in
        HTTPRequest(
          method, base + calls[index].path, bearer: bearer, body: calls[index].body,
          timeout: timeouts.answer, maxResponseBytes: Self.maxResponseBytes)
      }
      for (index, reply) in zip(waiting, transport.send(requests)) { replies[index] = reply }
      try expectAccess(waiting.map { replies[$0] })
      waiting = waiting.filter { Self.isAway(replies[$0]) }
      if let first = waiting.first { try pause(&wait, replies[first].message) }
    }
    return replies
  }

  func get(_ path: String) throws(CopyStop) -> HTTPReply {
    try exchange(.get, [(path, nil)])[0]
  }

  func sendUntilAnswered(_ method: HTTPRequest.Method, _ path: String, _ body: String)
    throws(CopyStop) -> HTTPReply
  {
    try exchange(method, [(path, body)])[0]
  }

  /// Reads objects until each response is 200 or 404: a guess could replace a newer version.
  func lookUp(_ paths: [String]) throws(CopyStop) -> [HTTPReply] {
    var wait = Wait()
    while true {
      let replies = try exchange(.get, paths.map { ($0, nil) })
      guard let unsure = replies.first(where: { ![200, 404].contains($0.status) }) else {
        return replies
      }
      try pause(&wait, unsure.message)
    }
  }

  /// Sends PUT requests, and a few more times those that fail because a replica is away.
  func put(_ calls: [Call]) throws(CopyStop) -> [HTTPReply] {
    var replies = try exchange(.put, calls)
    var wait = Wait()
    for _ in 0..<4 {
      let failed = replies.indices.filter {
        replies[$0].status != 200 && BatchResult.mayPass(replies[$0].message)
      }
      guard let first = failed.first else { break }
      try pause(&wait, replies[first].message)
      for (index, reply) in zip(failed, try exchange(.put, failed.map { calls[$0] })) {
        replies[index] = reply
      }
    }
    return replies
  }

  /// Asks for what an old version, a node without a leader or a restricted key does not give.
  ///
  /// Only a server that gives no response of its own is asked again, and only a few times.
  func optional(_ path: String) throws(CopyStop) -> HTTPReply {
    let request = HTTPRequest(
      .get, base + path, bearer: bearer, timeout: timeouts.answer,
      maxResponseBytes: Self.maxResponseBytes)
    var wait = Wait()
    while true {
      let reply = transport.send([request]).first ?? HTTPReply(status: 0, problem: "no answer")
      guard [0, 502, 503, 504].contains(reply.status), wait.waited < 3 else { return reply }
      try pause(&wait, reply.message)
    }
  }

  /// Sends something once: whether it may be sent again is for the sender to find out.
  func send(_ method: HTTPRequest.Method, _ path: String, _ body: String) throws(CopyStop)
    -> HTTPReply
  {
    let request = HTTPRequest(
      method, base + path, bearer: bearer, body: body, timeout: timeouts.answer,
      maxResponseBytes: Self.maxResponseBytes)
    let reply = transport.send([request]).first ?? HTTPReply(status: 0, problem: "no answer")
    try expectAccess([reply])
    return reply
  }

  /// Whether the server is not there just now, which says nothing about the request.
  static func isAway(_ reply: HTTPReply) -> Bool {
    switch reply.status {
    case 0: reply.problem != "the answer is too long"
    case 429, 502, 503, 504: true
    // 1.25 to 1.38 answer so while there is no leader.
    case 403, 500: reply.message.contains("leader not found")
    default: false
    }
  }

  /// Fails for refusals that waiting does not end: a usage limit, or a key that is not accepted.
  private func expectAccess(_ replies: [HTTPReply]) throws(CopyStop) {
    let limited = replies.first { reply in
      reply.status == 429 && JSONValue(reply.body)?["errorCode"]?.string == "USAGE_LIMIT_EXCEEDED"
    }
    if let limited {
      throw CopyStop(
        words: "\(base) is at a usage limit (\(limited.message)); raise it, and give the same "
          + "command again",
        isPartial: true)
    }
    guard let refused = replies.first(where: { [401, 403].contains($0.status) }),
      !Self.isAway(refused)
    else { return }
    let next =
      bearer == nil
      ? "give its key with WEAVIATE_API_KEY or --key-file"
      : "the key may not do this; try another (--source-key-file gives the source its own)"
    throw CopyStop(
      words: "\(base) refuses to answer (\(refused.status)): \(refused.message); \(next)")
  }

  // MARK: Waiting

  /// How long something has been waited for.
  struct Wait {
    fileprivate var waited = 0.0
    fileprivate var next = 0.5
  }

  /// Rests before the next try; ends the copy when the time is up.
  func pause(_ wait: inout Wait, _ why: String) throws(CopyStop) {
    guard !timeouts.isInterrupted() else { throw CopyStop(words: "interrupted") }
    guard wait.waited < timeouts.outage else {
      throw CopyStop(
        words: "\(base) has not worked for \(Int(wait.waited)) s: \(why); see its log, and give "
          + "the same command again when it is ready")
    }
    timeouts.tell("waiting for \(base): \(why)")
    timeouts.rest(wait.next)
    wait.waited += wait.next
    wait.next = min(wait.next * 2, 10)
  }
}
