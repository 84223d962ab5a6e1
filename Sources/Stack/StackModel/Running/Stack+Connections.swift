import Basics
import ComposeFile
package import Findings

extension Stack {
  /// Compares the connection errors in logs with the engine's records.
  ///
  /// It reads these values of log findings: `refused` (an endpoint), or `refused-host` and
  /// `refused-port`; `unreachable` likewise (time-outs, no route); `unresolved` (a host name);
  /// `listening` (an endpoint that this service listens on).
  ///
  /// `Patterns/tables/container-findings.yaml` says what each of its findings means.
  ///
  /// - Parameter findings: Findings of the logs, subjects being services.
  /// - Returns: One finding per id and client.
  package func connectionFindings(for findings: [Finding]) -> [Finding] {
    let signatures = findings.filter { finding in finding.family != "failure" }
    let survey = ConnectionSurvey(self, findings: findings)
    var list = signatures.flatMap(survey.explain)
    let explained = Set(list.compactMap(\.subject?.name))
    list += findings.filter { finding in !explained.contains(finding.subject?.name ?? "") }
      .compactMap(withRefusedServer).flatMap(survey.explain)
    list += survey.wrongPortProbes() + survey.loopbackPublishers()
    // If one client gave up, the start order is wrong even though another succeeded.
    if list.contains(where: { $0.id == "container/gave-up-before-peer" }) {
      list.removeAll { $0.id == "container/peer-came-up" }
    }
    return FindingSet(list).all
  }

  /// Adds the server to a refused connection for whose message no signature captures an address.
  ///
  /// Nil unless the message has the host and the port of a connection in the client's settings.
  private func withRefusedServer(_ finding: Finding) -> Finding? {
    guard finding.family == "failure",
      finding.id.hasSuffix(FailureClass.connectionRefused.rawValue),
      let client = (finding.subject?.name).flatMap(service(named:)),
      // The nodes of a cluster have their own causes, whose repairs keep an order.
      WeaviateNode(client) == nil, let message = finding.samples.first?.text
    else { return nil }
    let words = message.split { character in !character.isAlphanumeric(or: "_-") }.map(String.init)
    let servers = connections(of: client).compactMap { connection -> String? in
      guard server(of: connection) != nil, let port = connection.requestedPort,
        let portIndex = words.firstIndex(of: String(port)),
        words[..<portIndex].suffix(2).contains(connection.endpoint.host)
      else { return nil }
      return "\(connection.endpoint.host):\(port)"
    }
    guard !servers.isEmpty else { return nil }
    var located = finding
    located.values["refused"] = servers
    return located
  }
}
