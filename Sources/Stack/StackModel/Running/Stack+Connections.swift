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
