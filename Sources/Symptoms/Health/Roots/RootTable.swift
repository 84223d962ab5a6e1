import Findings

/// Decides which troubled service follows which, in the present and in each past period.
///
/// A service keeps the link of the first row that gives it one, and a root is what has none. The
/// comment above each row gives a case that it is for.
enum RootTable {
  enum Row: Sendable {
    /// Links services by what they say and need.
    case services(@Sendable (inout RootSearch) -> Void)
    /// Links those whose work suffers in a period to the service that it returns.
    case period(Incident.Basis, @Sendable (OutageOnset) -> String?)
  }

  static let rows: [Row] = [
    // A node is restarted, and its peers log `failed to heartbeat` meanwhile.
    .period(.named) { $0.absentNode },
    // The nodes of a cluster fail, or several services were stopped.
    .services { $0.linkMembers(by: \.group, within: .infinity) },
    // The engine refuses several starts in the same words.
    .services { $0.linkMembers(by: \.refusal, within: HealthPolicy.minQuiet) },
    // PostgreSQL logs `relation "items" does not exist`, and its one client repeats that or answers 500.
    .services { $0.linkMissingTables() },
    // PostgreSQL logs `too many clients already`, and its client repeats that.
    .services { $0.linkSameMessages() },
    // The application is deployed, and then raises `KeyError` at each request.
    .period(.logged) { $0.endedServer.flatMap($0.raisingExceptions) },
    // Redis is killed for its memory again and again.
    .period(.ended) { $0.endedServer },
    // A proxy and its application both answer 429 to a route that they served before.
    .period(.failedRequests) {
      $0.outage.consistsOfRefusals
        ? $0.innermost(of: $0.outage.services.sorted()) ?? $0.outage.front : nil
    },
    // The application logs `cache:6379: OOM command not allowed`.
    .period(.named) { $0.namedPeer { !$0.service.isProxy } },
    // The checkout is slow, and so are the quotes that it asks for, or the queries of its database.
    .period(.waited) { $0.innermostWaiting },
    // The application gets `503 Service Unavailable`, and one of its servers logs failed requests.
    .period(.failedRequests) { $0.failingUpstream },
    // PostgreSQL begins to log `No space left on device`.
    .period(.logged) { $0.deepestOwnError?.name },
    // The application times out without saying where, and the proxy misses one of its servers too.
    .period(.named) { $0.serverMissedByProxyAndClient },
    // The application was deployed, failed, and was deployed again; its log went with it.
    .period(.restarted) { $0.outage.restarted.first(where: $0.isBehindFront) },
    // The application answers 500 without a word, and the proxy passes that on.
    .period(.failedRequests) { $0.failingBehindFront },
    // PostgreSQL logs `column "stock" does not exist`, and nothing shows which client sent that.
    .period(.logged) { $0.lines.first(where: \.blamesClient)?.name },
    // nginx logs `connect() failed` with the address of its upstream.
    .period(.named) { $0.namedPeer(by: \.service.isProxy) },
    // The application fails the same requests as the proxy, and times out without saying where.
    .period(.logged) { $0.serverWithUnnamedPeer },
    // A client logs the requests that the proxy fails.
    .period(.unknown) { $0.outage.front },
    // `Could not connect to Redis at queue:6379` follows the crash of `queue`.
    .services { $0.linkDependencies() },
    // MySQL logs `Aborted connection` or `Access denied` about a failing client.
    .services { $0.linkServersOfFailingClients() },
    // In logs alone, a server refuses logins since a client with failing requests has started.
    .services { $0.linkRefusedLogins() },
    // In logs alone: `dial tcp 172.25.0.3:8000: connect: connection refused`.
    .services { $0.linkUnmappedAddresses() },
    // The host's disk is full, or two clients miss one server outside of the stack.
    .services { $0.linkMembers(by: \.sharedReason, within: HealthPolicy.minQuiet) },
    // Two clients are turned away by one server that shows no trouble itself.
    .services { $0.linkClientsOfOneServer() },
  ]
}
