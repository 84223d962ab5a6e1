/// Why a request has no whole response.
package enum HTTPFailure: Equatable, Sendable {
  /// No connection was made, so the server has not seen the request.
  case notConnected(reason: String, address: String? = nil)
  /// The response is longer than the request allows.
  case tooLong
  case timedOut
  /// The connection ended early, or what came is no HTTP.
  case broken(reason: String)

  /// The failure in words.
  var text: String {
    switch self {
    case .notConnected(let reason, nil): "no connection: \(reason)"
    case .notConnected(let reason, let address?): "no connection to \(address): \(reason)"
    case .tooLong: "the answer is too long"
    case .timedOut: "no answer in time"
    case .broken(let reason): reason
    }
  }
}
