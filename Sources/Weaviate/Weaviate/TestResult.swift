/// The result of any test of stored data; only `passed` ends damage that was seen earlier.
package enum TestResult: Equatable, Sendable {
  case passed
  case failed
  case unknown(Reason)

  /// Why a test could not decide; bundles store the raw value.
  package enum Reason: String, CaseIterable, Error, Sendable {
    case tooSlow = "the test timed out"
    case noAnswer = "the node did not answer"
    case inactive = "its tenant is inactive"
    case hidden = "this key may not read it"
    case unreadable = "this account cannot read it"
    case queued = "objects still wait to be indexed"
    case unsupported = "the test cannot decide with these settings or ids"
    case olderRelease = "an older release of logtriage could not decide"
    case refused = "the node refuses the test's query"
    case graphQLOff = "the node has DISABLE_GRAPHQL"
    case notLoaded = "its shard is not loaded"
    case unprovenKind = "no test is proven for this kind of index"
    case unfiltered = "a filter misses stored objects"
    /// This reason and the next occur only in saved results of a test by counts.
    case incomplete = "its slices do not add up to all objects"
    case miscounted = "a filter does not count the stored objects"
    case sharedCodes = "this release mixes up compressed vectors"
    case overwrittenCodes = "an earlier release has mixed up its compressed vectors"
  }

  /// Whether a report keeps it until the node starts again; a repeat would only burden the node.
  var holdsForRun: Bool {
    self == .passed || [.refused, .unsupported].contains(reason)
  }

  /// Nil unless the result is unknown.
  package var reason: Reason? { if case .unknown(let reason) = self { reason } else { nil } }
}
