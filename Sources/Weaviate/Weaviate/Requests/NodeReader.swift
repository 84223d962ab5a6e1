import JSON

/// Reads from one node for a test of data; each failure is the reason why its result is unknown.
package struct NodeReader {
  private let base: String
  let bearer: String?
  private let transport: any NodeTransport
  private let seconds: Double
  private let start = ContinuousClock.now
  /// Tells that a signal has come, which ends the test as its time does.
  package var isInterrupted: () -> Bool = { false }

  private static let maxResponseSeconds = 300.0

  /// `seconds` is the time for all requests, and may be infinite.
  package init(base: String, bearer: String?, transport: any NodeTransport, seconds: Double) {
    (self.base, self.bearer, self.transport, self.seconds) = (base, bearer, transport, seconds)
  }

  var secondsLeft: Double { isInterrupted() ? 0 : seconds - (.now - start) / .seconds(1) }

  /// The response without the properties of objects; null for an object that does not exist.
  func get(_ path: String, graphQL: String? = nil) throws(TestResult.Reason) -> JSONValue {
    guard secondsLeft > 0 else { throw .tooSlow }
    // A server logs an error if its client hangs up, so the last request may outlast the test.
    let request = HTTPRequest(
      graphQL == nil ? .get : .post, base + path, bearer: bearer,
      body: graphQL.map(HTTPRequest.graphQLBody),
      timeout: min(secondsLeft + 5, Self.maxResponseSeconds))
    let response: HTTPResponse = transport.response(to: request)
    if response.status == 404, path.hasPrefix("/v1/objects/") { return .null }
    guard response.status == 200, let value = JSONValue(response.body, leavingOut: ["properties"])
    else {
      throw response.isDenied ? .hidden : response.failure == .timedOut ? .tooSlow : .noAnswer
    }
    return value
  }
}
