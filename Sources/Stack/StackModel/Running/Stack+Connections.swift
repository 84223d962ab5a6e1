package import Findings

extension Stack {
  /// Compares the connection errors in logs with the engine's records.
  ///
  /// It reads these values of log findings: `refused` (an endpoint), or `refused-host` and
  /// `refused-port`; `unreachable` likewise (time-outs, no route); `unresolved` (a host name);
  /// `listening` (an endpoint that this service listens on).
  ///
  /// | id (`container/…`) | subject | meaning |
  /// |---|---|---|
  /// | `peer-is-self` | the client | it connects to its own container (localhost) |
  /// | `peer-not-as-set` | the client | it connects to localhost, though its settings name a service |
  /// | `peer-unknown-host` | the client | the name is no service, container or alias |
  /// | `peer-host-gateway` | the client | the name is `host.docker.internal`, and the engine defines none |
  /// | `peer-no-shared-network` | the client | the service exists, on other networks |
  /// | `peer-not-running` | the client | the service exists and is down, or ends again and again |
  /// | `peer-listens-elsewhere` | the client | the service runs and listens on another port |
  /// | `peer-listens-on-loopback` | the client | the service listens on localhost only |
  /// | `peer-address-changed` | the client | the address is unassigned or has moved |
  /// | `peer-replaced-since` | the client | no error since the service was recreated |
  /// | `peer-came-up` | the client | refused only until the service listened |
  /// | `gave-up-before-peer` | the client | the same, and the client has ended for good |
  /// | `gave-up-early` | the client | it ended soon after a peer without a ready line began |
  /// | `peer-port-not-exposed` | the client | the service has long been up, its image has other ports |
  /// | `peer-refuses` | the client | the service has long been up |
  /// | `published-port-on-loopback` | the service | the host publishes what only its loopback serves |
  /// | `healthcheck-asks-other-port` | the service | its check probes a closed port |
  ///
  /// Where a proxy is the client, `upstream-listens-elsewhere` and `upstream-address-changed` stand
  /// for the two that begin with `peer-`.
  ///
  /// - Parameter findings: Findings of the logs, subjects being services.
  /// - Returns: One finding per id and client.
  package func connectionFindings(for findings: [Finding]) -> [Finding] {
    let survey = ConnectionSurvey(self, findings: findings)
    var list =
      findings.flatMap(survey.explain) + survey.wrongPortProbes() + survey.loopbackPublishers()
    // If one client gave up, the start order is wrong even though another succeeded.
    if list.contains(where: { $0.id == "container/gave-up-before-peer" }) {
      list.removeAll { $0.id == "container/peer-came-up" }
    }
    return FindingSet(list).all
  }
}
