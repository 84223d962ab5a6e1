/// The result of any test of stored data; only `passed` ends damage that was seen earlier.
package enum TestResult: Equatable, Sendable {
  case passed
  case failed
  case unknown(Reason)

  /// Why a test could not decide; bundles store the raw value.
  package enum Reason: String, Error, Sendable {
    case tooSlow = "the test timed out"
    case noAnswer = "the node did not answer"
    case inactive = "its tenant is inactive"
    case hidden = "this key may not read it"
    case unreadable = "this account cannot read it"
    case queued = "objects still wait to be indexed"
    case unsupported = "the test cannot decide with these settings or ids"
    case olderRelease = "an older release of logtriage could not decide"

    /// What lets `cluster verify` decide, as the start of a sentence that ends with that command.
    package var advice: String {
      switch self {
      case .inactive: "Activate the tenant, and run"
      case .hidden: "Put an administrator's key into WEAVIATE_API_KEY, and run"
      case .queued: "Pause the programs that write, and run"
      default: "To test everything, run"
      }
    }
  }

  /// Nil unless the result is unknown.
  package var reason: Reason? { if case .unknown(let reason) = self { reason } else { nil } }
}
