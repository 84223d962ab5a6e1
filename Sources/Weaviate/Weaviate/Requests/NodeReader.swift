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
  /// The node's QUERY_MAXIMUM_RESULTS; it refuses a higher limit, and logs that as an error.
  package var maxResults: Int = NodeReader.maxResults(setting: nil)

  private static let maxResponseSeconds = 300.0
  private static let overtimeSeconds = 15.0

  /// The limit that a value of QUERY_MAXIMUM_RESULTS stands for.
  package static func maxResults(setting: String?) -> Int {
    guard let limit = setting.flatMap({ Int($0) }), limit > 0 else { return 10_000 }
    return limit
  }

  /// `seconds` is the time for all requests, and may be infinite.
  package init(base: String, bearer: String?, transport: any NodeTransport, seconds: Double) {
    (self.base, self.bearer, self.transport, self.seconds) = (base, bearer, transport, seconds)
  }

  var secondsLeft: Double { isInterrupted() ? 0 : seconds - (.now - start) / .seconds(1) }

  /// The response without the properties of objects; null for an object that does not exist.
  func get(_ path: String, graphQL: String? = nil) throws(TestResult.Reason) -> JSONValue {
    let response: HTTPResponse = try response(to: path, graphQL: graphQL)
    if response.status == 404, path.hasPrefix("/v1/objects/") { return .null }
    return try Self.value(of: response)
  }

  func response(to path: String, graphQL: String? = nil) throws(TestResult.Reason) -> HTTPResponse {
    guard secondsLeft > 0 else { throw .tooSlow }
    // A server logs an error if its client hangs up, so the last request may outlast the test.
    var request = HTTPRequest(
      graphQL == nil ? .get : .post, base + path, bearer: bearer,
      body: graphQL.map(HTTPRequest.graphQLBody),
      timeout: min(secondsLeft + Self.overtimeSeconds, Self.maxResponseSeconds))
    request.isOfDataTest = true
    return transport.response(to: request)
  }

  static func value(of response: HTTPResponse, keepsProperties: Bool = false)
    throws(TestResult.Reason) -> JSONValue
  {
    if !response.isSuccess, response.message.contains("api is disabled") { throw .graphQLOff }
    let skipped: Set<String> = keepsProperties ? [] : ["properties"]
    guard response.status == 200, let value = JSONValue(response.body, leavingOut: skipped) else {
      throw response.isDenied ? .hidden : response.failure == .timedOut ? .tooSlow : .noAnswer
    }
    return value
  }
}
