/// One server of a copy, asked with patience: while it is away, it is asked again.
struct CopyServer: Sendable {
  /// How long a copy waits, and who is told.
  struct Patience: Sendable {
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
  let patience: Patience

  /// Bytes of one answer that are read at most.
  static let longestAnswer = 64 << 20

  // MARK: Asking

  /// Leaves the key away where the server takes none and would refuse it.
  func withoutUselessKey() -> CopyServer {
    guard bearer != nil else { return self }
    let request = HTTPRequest(.get, "\(base)/v1/meta", bearer: bearer, timeout: patience.answer)
    guard transport.send([request]).first?.refusesAnyKey == true else { return self }
    var server = self
    server.bearer = nil
    return server
  }

  /// The first question, asked once: a wrong address is no server that is away.
  func greet(_ path: String, headers: [String] = []) throws(CopyStop) -> HTTPReply {
    let request = HTTPRequest(
      .get, base + path, headers: headers, bearer: bearer, timeout: patience.answer,
      longestAnswer: Self.longestAnswer)
    let reply = transport.send([request]).first ?? HTTPReply(status: 0, problem: "no answer")
    try refuseStranger([reply])
    guard reply.status == 200 else {
      throw CopyStop(
        words: "\(base) does not answer as a ready Weaviate does: \(reply.message); is the address "
          + "right, and the node started?")
    }
    return reply
  }

  /// Asks all paths, again and again while the server is away.
  func get(_ paths: [String], headers: [String] = []) throws(CopyStop) -> [HTTPReply] {
    var replies = Array(repeating: HTTPReply(status: 0), count: paths.count)
    var waiting = Array(paths.indices)
    var wait = Wait()
    while true {
      let requests = waiting.map { place in
        HTTPRequest(
          .get, base + paths[place], headers: headers, bearer: bearer, timeout: patience.answer,
          longestAnswer: Self.longestAnswer)
      }
      for (place, reply) in zip(waiting, transport.send(requests)) { replies[place] = reply }
      try refuseStranger(waiting.map { replies[$0] })
      waiting = waiting.filter { Self.isAway(replies[$0]) }
      guard let first = waiting.first else { return replies }
      try pause(&wait, replies[first].message)
    }
  }

  func get(_ path: String, headers: [String] = []) throws(CopyStop) -> HTTPReply {
    try get([path], headers: headers)[0]
  }

  /// Asks once for something that an old version, or a key with few permissions, does not give.
  func optional(_ path: String) throws(CopyStop) -> HTTPReply {
    let request = HTTPRequest(
      .get, base + path, bearer: bearer, timeout: patience.answer,
      longestAnswer: Self.longestAnswer)
    return transport.send([request]).first ?? HTTPReply(status: 0, problem: "no answer")
  }

  /// Sends something once: whether it may be sent again is for the sender to find out.
  func send(_ method: HTTPRequest.Method, _ path: String, _ body: String) throws(CopyStop)
    -> HTTPReply
  {
    let request = HTTPRequest(
      method, base + path, bearer: bearer, body: body, timeout: patience.answer,
      longestAnswer: Self.longestAnswer)
    let reply = transport.send([request]).first ?? HTTPReply(status: 0, problem: "no answer")
    try refuseStranger([reply])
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

  private func refuseStranger(_ replies: [HTTPReply]) throws(CopyStop) {
    guard let refused = replies.first(where: { [401, 403].contains($0.status) }),
      !Self.isAway(refused)
    else { return }
    let next =
      bearer == nil
      ? "give its key with WEAVIATE_API_KEY or --key-file" : "the key may not do this; try another"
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
    guard !patience.isInterrupted() else { throw CopyStop(words: "interrupted") }
    guard wait.waited < patience.outage else {
      throw CopyStop(
        words: "\(base) has not worked for \(Int(wait.waited)) s: \(why); see its log, and give "
          + "the same command again when it is ready")
    }
    patience.tell("waiting for \(base): \(why)")
    patience.rest(wait.next)
    wait.waited += wait.next
    wait.next = min(wait.next * 2, 10)
  }
}
